#!/usr/bin/env bash
# Installs once what the node and its images are made of: Debian's containerd, runc, buildah, registry and network tools, and Kubernetes and
# Helm of conda-forge.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/settings.sh"

kubernetes_version=1.34
packages=(containerd runc containernetworking-plugins buildah debootstrap dnsmasq-base conntrack iptables iproute2 etcd-server
  etcd-client openssl gcc libc6-dev)

if [ "$(id -u)" -ne 0 ]; then
  echo "node: needs root, for containers and a network of their own; run it as root on Debian 12" >&2
  exit 1
fi
if [ ! -x "$programs/kubelet" ] && ! command -v micromamba >/dev/null; then
  echo "node: needs micromamba on the PATH, to install Kubernetes $kubernetes_version and Helm of conda-forge" >&2
  exit 1
fi
if ! dpkg --status "${packages[@]}" >/dev/null 2>&1; then
  # Debian starts what it installs unless this file refuses it; etcd and containerd are started here with settings of their own.
  policy=/usr/sbin/policy-rc.d
  if [ ! -e $policy ]; then
    trap 'rm -f $policy' EXIT
    printf '#!/bin/sh\nexit 101\n' >$policy && chmod +x $policy
  fi
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${packages[@]}" >/dev/null
fi
if [ ! -x "$programs/kubelet" ]; then
  micromamba create --yes --quiet --prefix "$folder/kubernetes" --channel conda-forge \
    "kubernetes-server=$kubernetes_version" "kubernetes-node=$kubernetes_version" "kubernetes-client=$kubernetes_version" kubernetes-helm
fi
if [ ! -x "$programs/docker-registry" ]; then
  # It is extracted from Debian's package, because installing the package would set up a service.
  (cd "$folder" && apt-get update -qq && apt-get download -qq docker-registry &&
    dpkg-deb --fsys-tarfile docker-registry_*.deb | tar -xC "$programs" --strip-components=3 ./usr/bin/docker-registry &&
    rm docker-registry_*.deb)
fi
# The end-to-end tests look for both in one folder.
ln -sf /usr/bin/etcd "$programs/etcd"
