name: Seatrial
description: Fuzzes your Kubernetes manifests and invariants in a simulated cluster, and uploads what failed.
inputs:
  manifests:
    description: Files, folders, kustomizations or Helm charts, separated by spaces.
    default: k8s
  properties:
    description: Modules with your own invariants, separated by spaces. Those that seatrial.yaml names count anyway.
    default: ''
  budget:
    description: Real time for new trials.
    default: 5m
  shard:
    description: The part of the campaign, such as 2/4, in a matrix of jobs.
    default: 1/1
  args:
    description: Further flags of "seatrial fuzz".
    default: ''
runs:
  using: composite
  steps:
    - id: fuzz
      shell: bash
      env:
        MANIFESTS: ${{ inputs.manifests }}
        PROPERTIES: ${{ inputs.properties }}
        BUDGET: ${{ inputs.budget }}
        SHARD: ${{ inputs.shard }}
        ARGS: ${{ inputs.args }}
      run: |
        echo "artifact=seatrial-${SHARD/\//-of-}" >> "$GITHUB_OUTPUT"
        set -f
        flags=(--budget "$BUDGET" --shard "$SHARD" --junit seatrial.xml --sarif seatrial.sarif)
        for module in $PROPERTIES; do flags+=(--properties "$module"); done
        # A pull request gets the same trials however often its checks run. Other runs draw a new seed.
        if [ "$GITHUB_EVENT_NAME" = pull_request ]; then flags+=(--seed from-git); fi
        node "$GITHUB_ACTION_PATH/bin/seatrial.mjs" fuzz $MANIFESTS "${flags[@]}" $ARGS
    - uses: actions/upload-artifact@v7
      if: always()
      with:
        name: ${{ steps.fuzz.outputs.artifact }}
        path: |
          .seatrial
          seatrial.xml
          seatrial.sarif
        include-hidden-files: true
