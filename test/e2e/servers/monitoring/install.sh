#!/bin/sh
# Unpacks Debian's Prometheus and Alertmanager into the cache, unless they are there, and prints that folder. Installing the packages
# would start their servers.
set -eu
folder="${XDG_CACHE_HOME:-${HOME:-/tmp}/.cache}/signalman/monitoring"
mkdir -p "$folder"
cd "$folder"
for package in prometheus prometheus-alertmanager; do
  [ ! -x "usr/bin/$package" ] || continue
  { apt-get update -qq && apt-get download -qq "$package"; } >&2
  dpkg-deb --extract "$package"_*.deb .
  rm "$package"_*.deb
done
echo "$folder"
