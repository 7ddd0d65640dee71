#!/usr/bin/env bash
# Builds the images of this clone and of two releases, and prints their names. A second run reuses the layers of the first.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
# The releases that releases.ts names.
releases=(de42d83 53494d81)

build() {
  test/node/cluster/build.sh "$1" "$2" >&2
  echo "$2"
}

# The manifests and the documents use this name.
build . docker.io/library/signalman:0.6.0
for release in "${releases[@]}"; do
  git cat-file -e "$release^{commit}" 2>/dev/null || continue
  context=$(mktemp -d)
  git archive "$release" | tar --extract --directory="$context"
  # The first release's own build fails: this file was left out.
  echo '!app.yml' >>"$context/.dockerignore"
  build "$context" "registry.example.com/signalman:release-$release"
  rm -rf "$context"
done
