#!/usr/bin/env bash
# build.sh CONTEXT IMAGE: builds the Dockerfile in CONTEXT, as `docker build` does, where there is no Docker and no registry. The
# image that it begins with (node:VERSION-slim) is made first: Debian's smallest system with Node, from npm's package of that version, and npm.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/settings.sh"
context=$1 image=$2 processor=$(dpkg --print-architecture)

base_of() {
  echo "docker.io/library/node:$1-slim"
}

make_base() {
  local version=$1 root=$folder/debian node npm container
  if [ ! -e "$root" ]; then
    # Use a temporary name until it is complete: an interrupted build has /proc mounted and must not be removed.
    local making
    making=$(mktemp --directory "$folder/debian.XXXXXX")
    debootstrap --variant=minbase bookworm "$making" "$(sed -n 's/^URIs: *//p' /etc/apt/sources.list.d/*.sources | head -1)" >"$making.log" 2>&1 || {
      tail -n 5 "$making.log" >&2
      exit 1
    }
    chmod 755 "$making"
    mv "$making" "$root"
  fi
  node=$here/../../../node_modules/node/bin/node
  # An earlier release may pin another Node than this clone.
  if [ "$("$node" --version)" != "v$version" ]; then
    local package
    package=node-linux-$("$node" --print process.arch)
    npm install --prefix "$folder/node-$version" --prefer-offline --no-audit --no-fund --ignore-scripts "$package@$version" >&2
    node=$folder/node-$version/node_modules/$package/bin/node
  fi
  # Not `npm root --global`: that names a folder beside the Node that runs, which may be the clone's.
  npm=$(dirname "$(dirname "$(readlink --canonicalize "$(command -v npm)")")")
  container=$(buildah from scratch)
  buildah copy --quiet "$container" "$root" / >/dev/null
  buildah copy --quiet --chmod 755 "$container" "$node" /usr/local/bin/node >/dev/null
  buildah copy --quiet "$container" "$npm" /usr/local/lib/node_modules/npm >/dev/null
  buildah run "$container" ln -s ../lib/node_modules/npm/bin/npm-cli.js /usr/local/bin/npm
  buildah run "$container" ln -s ../lib/node_modules/npm/bin/npx-cli.js /usr/local/bin/npx
  buildah config --env PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$container"
  # Where npm's registry is reached through a certificate authority of the machine's own, the build has to know it too.
  if [ -n "${NODE_EXTRA_CA_CERTS:-}" ]; then
    buildah copy --quiet "$container" "$NODE_EXTRA_CA_CERTS" /etc/build-authorities.pem >/dev/null
    buildah config --env NODE_EXTRA_CA_CERTS=/etc/build-authorities.pem "$container"
  fi
  buildah commit --quiet --rm --manifest "$(base_of "$version")" "$container" >/dev/null
  # The release also builds for the other processor. No command runs in that base, so an empty one is enough.
  container=$(buildah from scratch)
  buildah config --arch "$([ "$processor" = amd64 ] && echo arm64 || echo amd64)" "$container"
  buildah commit --quiet --rm --manifest "$(base_of "$version")" "$container" >/dev/null
}

mkdir -p "$folder"
for version in $(sed -nE 's/^FROM (--platform=[^ ]+ )?node:([^ ]+)-slim.*/\2/p' "$context/Dockerfile" | sort -u); do
  buildah inspect --type image "$(base_of "$version")" >/dev/null 2>&1 || make_base "$version"
done
buildah build --layers --pull-never --platform "linux/$processor" --build-arg "BUILDPLATFORM=linux/$processor" --tag "$image" "$context"
