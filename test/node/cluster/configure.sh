#!/usr/bin/env bash
# Writes the files that containerd, DNS, kubelet and kube-proxy read.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/settings.sh"
certificates=$state/certificates
mkdir -p "$state/network-plugins"

cat >"$state/network-plugins/10-bridge.conflist" <<JSON
{
  "cniVersion": "0.4.0",
  "name": "pods",
  "plugins": [
    {
      "type": "bridge",
      "bridge": "pods0",
      "isDefaultGateway": true,
      "hairpinMode": true,
      "ipam": { "type": "host-local", "dataDir": "$state/pod-addresses", "ranges": [[{ "subnet": "10.244.0.0/24" }]] }
    },
    { "type": "portmap", "capabilities": { "portMappings": true } }
  ]
}
JSON

cat >"$state/containerd.toml" <<TOML
version = 2
root = "$state/containerd"
state = "$state/run/containerd"
[grpc]
  address = "$state/run/containerd.sock"
[plugins."io.containerd.internal.v1.opt"]
  path = "$state/run/opt"
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "cluster.local/pause:1"
  disable_apparmor = true
  # Without CAP_SYS_RESOURCE a sandbox's usual score cannot be written: runc says "can't get final child's PID from pipe".
  restrict_oom_score_adj = true
  stream_server_address = "127.0.0.1"
  [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
    runtime_type = "io.containerd.runc.v2"
  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "/usr/lib/cni"
    conf_dir = "$state/network-plugins"
  [plugins."io.containerd.grpc.v1.cri".registry]
    config_path = "$state/registries"
TOML

mkdir -p "$state/registries/$registry"
cat >"$state/registries/$registry/hosts.toml" <<TOML
server = "https://$registry"
[host."https://$registry"]
  ca = "$certificates/authority.crt"
TOML
cat >"$state/registry.yaml" <<YAML
version: 0.1
log: { level: warn }
storage: { filesystem: { rootdirectory: $state/registry } }
http: { addr: "$registry", tls: { certificate: $certificates/registry.crt, key: $certificates/registry.key } }
YAML

# External names resolve to the outside address; other names do not exist.
cat >"$state/dnsmasq.conf" <<CONF
no-resolv
no-hosts
listen-address=$node_address
bind-interfaces
address=/api.github.com/$outside_address
address=/hooks.example.com/$outside_address
address=/kubernetes.default.svc.cluster.local/10.96.0.1
local=/#/
CONF
echo "nameserver $node_address" >"$state/resolv.conf"

cat >"$state/kubelet.yaml" <<YAML
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
# Debian 12 in a container often has both versions of cgroups.
failCgroupV1: false
cgroupDriver: cgroupfs
address: $node_address
authentication:
  anonymous: { enabled: false }
  x509: { clientCAFile: $certificates/authority.crt }
tlsCertFile: $certificates/kubelet.crt
tlsPrivateKeyFile: $certificates/kubelet.key
clusterDNS: [$node_address]
clusterDomain: cluster.local
resolvConf: $state/resolv.conf
containerRuntimeEndpoint: unix://$state/run/containerd.sock
failSwapOn: false
# Pods see a changed Secret with the kubelet's next look at them, which by default comes a minute later.
syncFrequency: 5s
# A full disk of the machine is no reason to end the tests' Pods, and images are not fetched again.
evictionHard: { memory.available: 50Mi, nodefs.available: "1%", imagefs.available: "1%", nodefs.inodesFree: "0%" }
imageGCHighThresholdPercent: 100
imageGCLowThresholdPercent: 99
podLogsDir: $state/pod-logs
volumePluginDir: $state/volume-plugins
YAML

cat >"$state/kube-proxy.yaml" <<YAML
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
mode: iptables
clusterCIDR: 10.244.0.0/16
hostnameOverride: node1
clientConnection: { kubeconfig: $state/proxy.kubeconfig }
conntrack: { maxPerCore: 0, min: 0, tcpEstablishedTimeout: 0s, tcpCloseWaitTimeout: 0s }
YAML
