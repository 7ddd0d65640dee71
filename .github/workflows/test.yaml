# What CONTRIBUTING.md asks of a pull request, of a landing, and of the files of a release.
name: Test
on:
  push:
    branches: [main]
  pull_request:
  merge_group:
  workflow_call:
permissions:
  contents: read
jobs:
  check:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: npm ci
      - run: npm run check
  landing:
    if: github.event_name != 'pull_request'
    uses: ./.github/workflows/on-debian.yaml
    with: { script: .ci/run }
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
        uses: actions/upload-artifact@v6
        with:
          name: release
          path: release/
  # A branch's rules should require only this job. `landing` cannot be required: it has another name when it is skipped.
  passed:
    if: always()
    needs: [check, landing, release]
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - name: Fail if a job has failed or was cancelled
        env:
          RESULTS: ${{ join(needs.*.result, ' ') }}
        run: |
          for result in $RESULTS; do
            [ "$result" = success ] || [ "$result" = skipped ] || exit 1
          done
