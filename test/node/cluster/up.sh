#!/usr/bin/env bash
# Starts a real one-node Kubernetes in a network namespace of its own, which has no way out: etcd, API server, controllers, scheduler,
# containerd with runc, a registry, DNS, kubelet, kube-proxy. What runs already stays.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/settings.sh"
certificates=$state/certificates
mkdir -p "$state"/{log,pid,run}
# Go's programs collect their garbage less often with this, which leaves more CPU to the tests.
export GOGC=400

# start NAME COMMAND…: a program in the node's network, with its log and its process id in files.
start() {
  local name=$1
  shift
  if [ -e "$state/pid/$name" ] && kill -0 "$(cat "$state/pid/$name")" 2>/dev/null; then return; fi
  # Not `ip netns exec`: that one hides /sys/fs/cgroup.
  setsid nsenter --net="/run/netns/$network" "$@" >>"$state/log/$name" 2>&1 </dev/null &
  echo $! >"$state/pid/$name"
}

# wait_for SECONDS NAME COMMAND…: retries COMMAND. On timeout, exits with the last log lines of NAME.
wait_for() {
  local seconds=$1 name=$2
  shift 2
  for _ in $(seq $((seconds * 5))); do
    if "$@" >/dev/null 2>&1; then return; fi
    sleep 0.2
  done
  echo "node: $name was not ready within $seconds s. Its last words ($state/log/$name):" >&2
  tail -n 10 "$state/log/$name" >&2
  exit 1
}

admin() { "$here/inside.sh" kubectl --request-timeout=10s "$@"; }

if [ ! -e "/run/netns/$network" ]; then
  ip netns add "$network"
  nsenter --net="/run/netns/$network" bash -euc "
    ip link set lo up
    ip link add node0 type bridge
    ip address add $node_address/24 dev node0
    ip address add $outside_address/24 dev node0
    ip link set node0 up
    # kubelet finds its address by the default route. This one leads to a bridge without ports, which is nowhere.
    ip route add default dev node0
    sysctl -qw net.ipv4.ip_forward=1
    sysctl -qw net.bridge.bridge-nf-call-iptables=1 2>/dev/null || true"
fi
"$here/certificates.sh"
"$here/configure.sh"

start etcd etcd --data-dir="$state/etcd" --listen-client-urls=http://127.0.0.1:2379 --advertise-client-urls=http://127.0.0.1:2379 \
  --listen-peer-urls=http://127.0.0.1:2380 --initial-advertise-peer-urls=http://127.0.0.1:2380 \
  --initial-cluster=default=http://127.0.0.1:2380 --unsafe-no-fsync --log-level=error
start kube-apiserver kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address="$node_address" --secure-port=6443 \
  --tls-cert-file="$certificates/api-server.crt" --tls-private-key-file="$certificates/api-server.key" \
  --client-ca-file="$certificates/authority.crt" --kubelet-preferred-address-types=InternalIP \
  --kubelet-client-certificate="$certificates/api-server-to-kubelet.crt" --kubelet-client-key="$certificates/api-server-to-kubelet.key" \
  --service-account-issuer=https://kubernetes.default.svc --service-account-signing-key-file="$certificates/service-accounts.key" \
  --service-account-key-file="$certificates/service-accounts.key" --service-cluster-ip-range=10.96.0.0/16 \
  --authorization-mode=Node,RBAC --enable-admission-plugins=NodeRestriction --profiling=false
start containerd containerd --config="$state/containerd.toml"
start registry docker-registry serve "$state/registry.yaml"
start dnsmasq dnsmasq --keep-in-foreground --conf-file="$state/dnsmasq.conf" --user=root --pid-file= --log-facility=-
wait_for 60 containerd ctr version
"$here/pause.sh"
wait_for 120 kube-apiserver admin get --raw /readyz

# The tests' played Fleet writes the statuses of its Jobs itself; the Job controller would take them back.
start kube-controller-manager kube-controller-manager --kubeconfig="$state/controllers.kubeconfig" --leader-elect=false \
  --controllers='*,-job-controller' --use-service-account-credentials --root-ca-file="$certificates/authority.crt" \
  --service-account-private-key-file="$certificates/service-accounts.key" \
  --authentication-kubeconfig="$state/controllers.kubeconfig" --authorization-kubeconfig="$state/controllers.kubeconfig"
start kube-scheduler kube-scheduler --kubeconfig="$state/scheduler.kubeconfig" --leader-elect=false \
  --authentication-kubeconfig="$state/scheduler.kubeconfig" --authorization-kubeconfig="$state/scheduler.kubeconfig"
start kubelet kubelet --config="$state/kubelet.yaml" --kubeconfig="$state/kubelet.kubeconfig" --hostname-override=node1 \
  --node-ip="$node_address" --root-dir="$state/kubelet" --cert-dir="$certificates"
start kube-proxy kube-proxy --config="$state/kube-proxy.yaml"
wait_for 90 kubelet admin wait --for=condition=Ready node/node1 --timeout=1s
