# Runs `.ci/run` or `.ci/long` on the machine that they need.
name: Checks on Debian
on:
  workflow_call:
    inputs:
      script: { type: string, required: true }
permissions:
  contents: read
jobs:
  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # The node needs Debian 12, root, and the right to run containers. Their layers cannot lie on this container's own overlay.
    container:
      image: node:24-bookworm
      options: --privileged --init --cgroupns=host
      volumes: [/var/lib/containers, /var/lib/signalman-node, "/lib/modules:/lib/modules:ro"]
    env:
      SIGNALMAN_NODE_FOLDER: /var/lib/signalman-node
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The images of earlier releases are built from their commits.
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: ${{ inputs.script }}
