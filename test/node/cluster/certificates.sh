#!/usr/bin/env bash
# Makes the cluster's certificate authority, a certificate for each of its programs, and their kubeconfigs. What is there stays.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/settings.sh"
mkdir -p "$state/certificates"
cd "$state/certificates"
[ ! -e outside.crt ] || exit 0

# certificate NAME SUBJECT [ALTERNATIVE_NAMES]
certificate() {
  openssl req -new -newkey rsa:2048 -nodes -keyout "$1.key" -out "$1.csr" -subj "$2" 2>/dev/null
  openssl x509 -req -in "$1.csr" -CA authority.crt -CAkey authority.key -CAcreateserial -days 3650 -out "$1.crt" \
    -extfile <(echo "extendedKeyUsage=serverAuth,clientAuth" && echo "${3:+subjectAltName=$3}") 2>/dev/null
}

# user NAME SUBJECT [ALTERNATIVE_NAMES]: a certificate and a kubeconfig that shows it to the API server.
user() {
  certificate "$@"
  local file=$state/$1.kubeconfig
  kubectl config --kubeconfig="$file" set-cluster node --server="https://$node_address:6443" --certificate-authority=authority.crt --embed-certs
  kubectl config --kubeconfig="$file" set-credentials user --client-certificate="$1.crt" --client-key="$1.key" --embed-certs
  kubectl config --kubeconfig="$file" set-context node --cluster=node --user=user
  kubectl config --kubeconfig="$file" use-context node
} >/dev/null

openssl req -x509 -newkey rsa:2048 -nodes -keyout authority.key -out authority.crt -days 3650 -subj "/CN=signalman-node" \
  -addext "basicConstraints=critical,CA:TRUE" -addext "keyUsage=critical,keyCertSign,cRLSign" 2>/dev/null
openssl genrsa -out service-accounts.key 2048 2>/dev/null
certificate api-server "/CN=kube-apiserver" \
  "IP:127.0.0.1,IP:$node_address,IP:10.96.0.1,DNS:kubernetes.default.svc,DNS:kubernetes.default.svc.cluster.local"
certificate api-server-to-kubelet "/O=system:masters/CN=api-server-to-kubelet"
user admin "/O=system:masters/CN=admin"
user kubelet "/O=system:nodes/CN=system:node:node1" "IP:$node_address,DNS:node1"
user controllers "/CN=system:kube-controller-manager"
user scheduler "/CN=system:kube-scheduler"
user proxy "/CN=system:kube-proxy"
certificate registry "/CN=registry" "IP:127.0.0.1"
certificate outside "/CN=outside" "IP:$outside_address,DNS:api.github.com,DNS:github.com,DNS:hooks.example.com"
