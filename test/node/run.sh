#!/usr/bin/env bash
# run.sh [FLAGS OF VITEST…]: the whole suite. Installs what it needs, builds the images of this clone and of two releases, starts
# a fresh one-node Kubernetes, runs the tests, and stops it again. Root, on Debian 12.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
cluster=test/node/cluster
source $cluster/settings.sh
# The first release and the latest, as update.test.ts names them.
releases=(de42d83 18933d9d)

$cluster/install.sh
$cluster/down.sh --wipe
trap '$cluster/down.sh' EXIT

# As the manifests and the documents call them.
images=(docker.io/library/signalman:0.1.0)
$cluster/build.sh . "${images[0]}"
for release in "${releases[@]}"; do
  git cat-file -e "$release^{commit}" 2>/dev/null || continue
  context=$(mktemp -d)
  git archive "$release" | tar --extract --directory="$context"
  # The first release's own build fails: this file was left out.
  echo '!app.yml' >>"$context/.dockerignore"
  images+=("registry.example.com/signalman:release-$release")
  $cluster/build.sh "$context" "${images[-1]}"
  rm -rf "$context"
done

$cluster/up.sh
for image in "${images[@]}"; do $cluster/load.sh "$image"; done
$cluster/inside.sh npx vitest run --project node "$@"
