#!/usr/bin/env bash
# action.sh VERB…: runs Signalman for an action of this repository. A runner has the repository but not its packages, which
# include Node. The first action of a job installs them.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

if [ ! -x "$root/node_modules/.bin/node" ]; then
  if ! command -v npm >/dev/null; then
    echo "::error title=Signalman::This runner has no npm. Use actions/setup-node before this step."
    exit 2
  fi
  echo "::group::Install Signalman"
  (cd "$root" && npm ci --include=dev --no-audit --no-fund)
  echo "::endgroup::"
fi
exec "$root/bin/signalman" "$@"
