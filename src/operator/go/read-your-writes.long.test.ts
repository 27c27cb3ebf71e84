// The switch goes into a client of the shape that controller-runtime 0.25 has, and the Go of this machine runs it.
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { environmentFor, settingIn, withSwitch } from './read-your-writes.ts'

const CLIENT = `package client

import "example.com/m/rest"

type Options struct{ Cache *CacheOptions }

type CacheOptions struct {
	Reader any
	EnableReadYourWritesConsistency *bool
}

func New(config *rest.Config, options Options) (bool, error) {
	return options.Cache != nil && options.Cache.EnableReadYourWritesConsistency != nil && *options.Cache.EnableReadYourWritesConsistency, nil
}
`
const MAIN = `package main

import (
	"os"
	"example.com/m/client"
)

func main() {
	own := os.Args[1] == "on"
	client.New(nil, client.Options{})
	isOn, _ := client.New(nil, client.Options{Cache: &client.CacheOptions{Reader: 1, EnableReadYourWritesConsistency: &own}})
	if isOn {
		os.Stdout.WriteString("on")
	} else {
		os.Stdout.WriteString("off")
	}
}
`

test('an older release stays as it is, and a newer one keeps the numbers of its lines', () => {
  expect(withSwitch(CLIENT.replace(/^\tEnableRead.*\n/m, ''))).toBeUndefined()
  const lineOfReturn = (text = '') => text.split('\n').findIndex((line) => line.startsWith('\treturn options'))
  expect(lineOfReturn(withSwitch(CLIENT))).toBe(lineOfReturn(CLIENT))
  expect(settingIn('starting manager')).toBeUndefined()
})

const hasGo = spawnSync('go', ['version']).status === 0

test.skipIf(!hasGo)(
  `the environment overrides the setting, and the output has the own one${hasGo ? '' : ' (left out: there is no Go)'}`,
  () => {
    const folder = mkdtempSync(join(tmpdir(), 'read-your-writes-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const files = {
      ...{
        'go.mod': 'module example.com/m\n\ngo 1.18\n',
        'main.go': MAIN,
        'client/client.go': withSwitch(CLIENT) ?? '',
      },
      'rest/rest.go': 'package rest\n\ntype Config struct{}\n',
    }
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, name)), { recursive: true })
      writeFileSync(join(folder, name), text)
    }
    const program = join(folder, 'program.exe')
    expect(spawnSync('go', ['build', '-o', program, '.'], { cwd: folder, encoding: 'utf8' }).stderr).toBe('')
    const run = (own: string, env = {}) => {
      const { stdout, stderr } = spawnSync(program, [own], { env, encoding: 'utf8' })
      return [settingIn(stderr), stdout]
    }
    expect([run('off'), run('on'), run('off', environmentFor('on')), run('on', environmentFor('off'))]).toEqual([
      ['off', 'off'],
      ['on', 'on'],
      ['off', 'on'],
      ['on', 'off'],
    ])
  },
)
