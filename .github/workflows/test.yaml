# The checks of `.ci/run` that need neither Debian nor root.
name: Test
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
jobs:
  source:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: npm ci
      - run: npm test
      - run: npm run types
      - run: npx vitest run --project histories --project faults --project chart
      - run: npm run simulate -- --runs 1000 --jobs 2 --seed 1000
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Install actionlint
        run: |
          go install github.com/rhysd/actionlint/cmd/actionlint@v1.7.12
          echo "$(go env GOPATH)/bin" >>"$GITHUB_PATH"
      - run: npm ci
      - run: npm run release -- "ghcr.io/${GITHUB_REPOSITORY,,}"
      - run: npx vitest run --project package
      - uses: ./
        with:
          files: deploy/example-notification.yaml
      - if: github.ref_type == 'tag'
        uses: actions/upload-artifact@v4
        with:
          name: release
          path: release/
