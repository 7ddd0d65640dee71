#!/usr/bin/env bash
# run.sh [FLAGS OF VITEST…]: the whole suite. Installs what it needs, builds the images of two earlier releases and a release of
# this clone, starts a fresh one-node Kubernetes, runs the tests, and stops it again. Root, on Debian 12.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
cluster=test/node/cluster
source $cluster/settings.sh

$cluster/install.sh
$cluster/down.sh --wipe
trap '$cluster/down.sh' EXIT

images=$(test/node/build-images.sh)
npm run --silent release -- "$registry/acme/signalman" >/dev/null
$cluster/up.sh
for image in $images; do $cluster/load.sh "$image"; done
$cluster/inside.sh npx vitest run --project node "$@"
