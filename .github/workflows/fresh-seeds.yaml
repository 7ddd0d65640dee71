# Random worlds, histories and inputs that no run has tried. The other checks have fixed seeds.
name: Fresh seeds
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  fresh:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        command:
          - npm run simulate -- --runs 20000 --jobs 4 --seed "$PROPERTY_SEED"
          - npm run judge -- --runs 300 --host github --seed "$PROPERTY_SEED"
          - npm run judge -- --runs 300 --host gitlab --seed "$PROPERTY_SEED"
          - npx vitest run --project unit --project histories
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: npm ci
      - name: Draw a seed
        run: echo "PROPERTY_SEED=$((GITHUB_RUN_NUMBER * 100000))" | tee -a "$GITHUB_ENV"
      - run: ${{ matrix.command }}
