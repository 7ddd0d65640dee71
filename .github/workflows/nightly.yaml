# The long checks, and random worlds, histories and inputs from new seeds. A red job of those means a finding that no known fault
# explains. test/stories/README.md says what to do with it.
name: Nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  long:
    uses: ./.github/workflows/on-debian.yaml
    with: { script: .ci/long }
  simulation:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: npm ci
      - run: npm run simulate -- --known --runs 20000 --jobs 4 --seed "$((GITHUB_RUN_NUMBER * 100000))"
  properties:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: npm ci
      - name: Draw a seed
        run: echo "PROPERTY_SEED=$((GITHUB_RUN_NUMBER * 100000))" | tee -a "$GITHUB_ENV"
      - run: npm run night
  judge:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        host: [github, gitlab]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: npm ci
      - run: npm run judge -- --known --host ${{ matrix.host }} --runs 200 --seed "$((GITHUB_RUN_NUMBER * 100000))"
  stories:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        kind: [alerts, apps, bundles, clusters, edits, mishaps, promotions, siblings]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: npm ci
      - run: npm run judge -- --known --kind ${{ matrix.kind }} --runs 300 --seed "$((GITHUB_RUN_NUMBER * 100000))"
