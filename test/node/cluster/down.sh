#!/usr/bin/env bash
# Stops what up.sh started, and everything that ran in Pods. `--wipe` forgets the cluster's state as well.
set -uo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/settings.sh"

stop() {
  local file=$state/pid/$1 process
  [ -e "$file" ] || return 0
  process=$(cat "$file")
  kill "$process" 2>/dev/null
  for _ in $(seq 50); do
    kill -0 "$process" 2>/dev/null || break
    sleep 0.1
  done
  kill -KILL "$process" 2>/dev/null
  rm -f "$file"
}

stop kubelet
stop kube-proxy
for task in $(ctr tasks ls --quiet 2>/dev/null); do
  ctr tasks rm --force "$task" >/dev/null 2>&1
done
for container in $(ctr containers ls --quiet 2>/dev/null); do
  ctr containers rm "$container" >/dev/null 2>&1
done
for name in dnsmasq registry kube-scheduler kube-controller-manager containerd kube-apiserver etcd; do stop $name; done
# Each Pod has a process of containerd's that outlives it; its command line names this node's socket.
for process in $(pgrep --full "containerd-shim.*$state/run/containerd.sock"); do kill -KILL "$process" 2>/dev/null; done
awk -v state="$state/" 'index($5, state) == 1 { print $5 }' /proc/self/mountinfo | sort -r | while read -r mount; do umount --lazy "$mount"; done
for name in $(ip netns list 2>/dev/null | awk '/^cni-/ { print $1 }'); do ip netns delete "$name"; done
ip netns delete "$network" 2>/dev/null
find /sys/fs/cgroup -depth -type d -path '*/kubepods*' -exec rmdir {} \; 2>/dev/null
if [ "${1:-}" = --wipe ]; then rm -rf "$state"; fi
exit 0
