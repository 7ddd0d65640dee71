#!/bin/sh
# Installs conda-forge's Gitea into the cache, unless it is there, and prints the program's path.
set -eu
version=1.25.5
folder="${XDG_CACHE_HOME:-${HOME:-/tmp}/.cache}/signalman/gitea-$version"
[ -x "$folder/bin/gitea" ] || micromamba create -y -q -p "$folder" -c conda-forge "gitea=$version" >&2
echo "$folder/bin/gitea"
