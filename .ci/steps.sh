# Read by `run` and `long`: runs their checks, and adds them up.
# shellcheck shell=bash
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.." || exit 1

# Each check leaves a summary here: a line with its numbers of passes, failures and skips, then the names of the last two.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/summaries"

heading() {
  printf '\n== %s (at %d:%02d)\n' "$1" $((SECONDS / 60)) $((SECONDS % 60))
}

# step NAME COMMAND…: a check. It counts once, unless COMMAND writes its own summary into SUMMARY_FILE.
step() {
  local name=$1 summary passed failed code
  shift
  summary=$(mktemp --tmpdir="$work/summaries")
  heading "$name"
  SUMMARY_FILE=$summary "$@"
  code=$?
  [ -s "$summary" ] || echo "$((code == 0)) 0 0" >"$summary"
  read -r passed failed _ <"$summary"
  # A suite that could not start, or that ran no test, has failed, whatever it counted.
  if [ "$failed" -eq 0 ] && { [ "$code" -ne 0 ] || [ "$passed" -eq 0 ]; }; then
    printf '0 1 0\nfailed: %s (exit code %d)\n' "$name" "$code" >"$summary.failure"
  fi
}

# suite NAME COMMAND…: a run of Vitest, whose tests are counted one by one.
suite() {
  step "$@" --reporter=default --reporter="$PWD/test/summary-reporter.ts"
}

# side_by_side FIRST SECOND: runs two functions of checks at the same time. The output of SECOND is shown at the end.
side_by_side() {
  { "$2" && heading "$2 has ended"; } >"$work/second" 2>&1 &
  local second=$!
  "$1"
  step "$2, which ran meanwhile" wait "$second"
  cat "$work/second"
}

install_servers() {
  npm ci --no-audit --no-fund && test/node/cluster/install.sh && test/e2e/servers/gitea/install.sh || return 1
  PATH="$PWD/node_modules/.bin:$PATH"
  # The node's API server and etcd are reused: building newer ones from source takes 15 minutes (test/e2e/servers/control-plane/build.sh).
  KUBEBUILDER_ASSETS=$(source test/node/cluster/settings.sh && echo "$programs")
  export KUBEBUILDER_ASSETS
}

# Names what failed or was skipped, and ends with `N passed, N failed, N skipped`. Returns 1 if anything failed.
result() {
  heading "result"
  awk 'FNR == 1 { passed += $1; failed += $2; skipped += $3; next } { print }
    END { print passed " passed, " failed " failed, " skipped " skipped"; exit failed > 0 }' "$work"/summaries/*
}
