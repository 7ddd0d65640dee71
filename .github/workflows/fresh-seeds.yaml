# Random worlds, histories and inputs that the other checks do not try. A red job means a new finding.
name: Fresh seeds
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  simulation:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: npm ci
      - run: npm run simulate -- --runs 20000 --jobs 4 --seed "$((GITHUB_RUN_NUMBER * 100000))"
  properties:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: npm ci
      - name: Draw a seed
        run: echo "PROPERTY_SEED=$((GITHUB_RUN_NUMBER * 100000))" | tee -a "$GITHUB_ENV"
      - run: npx vitest run --project unit --project histories --project timed
  judge:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        include:
          - { host: github, runs: 100 }
          - { host: gitlab, runs: 50 }
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: npm ci
      - name: Histories whose findings are listed
        run: npm run judge -- --host ${{ matrix.host }} --runs ${{ matrix.runs }} --seed 100000 --known
      # The known faults also show in some new histories, where they cannot be told from new faults. So these are only for reading.
      - name: New histories
        if: ${{ !cancelled() }}
        continue-on-error: true
        run: npm run judge -- --host ${{ matrix.host }} --runs 200 --seed "$((GITHUB_RUN_NUMBER * 100000))"
