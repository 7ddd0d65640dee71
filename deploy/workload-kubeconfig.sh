#!/usr/bin/env bash
# Gives Signalman read-only access to one downstream cluster: docs/guide/workloads.md. It is safe to run it again.
set -euo pipefail
# The kubeconfig holds a token, so only its owner may read it.
umask 077

usage="Usage: deploy/workload-kubeconfig.sh NAME SERVER FILE

Makes a read-only account on the cluster of kubectl's current context, and adds it to a kubeconfig for Signalman.

  NAME    the name of the cluster in Fleet, such as berlin, or WORKSPACE/NAME
  SERVER  the URL of the cluster's own API server, such as https://berlin.example.com:6443
  FILE    the kubeconfig to write. It is created if it does not exist, and keeps its other clusters"

# Whoever may read Secrets or create Pods in the account's namespace can use the account, so it gets its own namespace.
namespace=signalman-workloads
account=signalman-workload-reader

refuse() {
  printf '%s\n\n%s\n' "$1" "$usage" >&2
  exit 2
}

fail() {
  echo "$1" >&2
  exit 1
}

check_arguments() {
  [[ -n $name && $name != -* ]] || refuse "NAME is \"$name\". Give the name that \"kubectl get clusters.fleet.cattle.io -A\" shows."
  [[ $server == https://?* ]] || refuse "SERVER is \"$server\". Give a URL that begins with https://."
  [[ $server != */k8s/clusters/* ]] || refuse "SERVER is an address of Rancher. Give the URL of the cluster's own API server."
  [[ -n $file && ! -d $file && -w $(dirname -- "$file") ]] || refuse "FILE \"$file\" cannot be written. Give a file in a folder that you may write to."
  # FILE goes into a Secret as a whole, so it must not hold the user's own credentials.
  local own_files own_file
  IFS=: read -ra own_files <<<"${HOME:-}/.kube/config:${KUBECONFIG:-}"
  for own_file in "${own_files[@]}"; do
    [[ ! $file -ef $own_file ]] || refuse "FILE is your own kubeconfig. Give a new file, such as clusters.kubeconfig."
  done
}

create_account() {
  kubectl apply --filename "$(dirname "${BASH_SOURCE[0]}")/workload-reader.yaml" --filename - <<EOF
apiVersion: v1
kind: Namespace
metadata:
  name: $namespace
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: $account
  namespace: $namespace
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: signalman-workloads
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: signalman-workload-reader
subjects:
  - kind: ServiceAccount
    name: $account
    namespace: $namespace
---
apiVersion: v1
kind: Secret
type: kubernetes.io/service-account-token
metadata:
  name: $account
  namespace: $namespace
  annotations:
    kubernetes.io/service-account.name: $account
EOF
}

read_secret_key() {
  kubectl get "secret/$account" --namespace "$namespace" --output "go-template={{index .data \"$1\" | base64decode}}"
}

add_to_kubeconfig() {
  kubectl config --kubeconfig "$file" set-cluster "$name" --server "$server" --certificate-authority "$authority" --embed-certs &&
    kubectl config --kubeconfig "$file" set-credentials "$name" --token "$token" &&
    kubectl config --kubeconfig "$file" set-context "$name" --cluster "$name" --user "$name"
}

if [[ ${1:-} == --help || ${1:-} == -h ]]; then
  echo "$usage"
  exit 0
fi
[[ $# -eq 3 ]] || refuse "Give three arguments."
name=$1 server=$2 file=$3
check_arguments
command -v kubectl >/dev/null || fail "kubectl was not found. Install it, or add its folder to PATH."

create_account ||
  fail "The account could not be made. Switch to a context in which you administer $name, with \"kubectl config use-context\"."
kubectl wait "secret/$account" --namespace "$namespace" --for 'jsonpath={.data.token}' ||
  fail "The cluster has not given the account a token. Check that its controller manager runs, then run this again."

authority=$(mktemp)
trap 'rm -f "$authority"' EXIT
{ token=$(read_secret_key token) && read_secret_key ca.crt >"$authority"; } ||
  fail "The token could not be read. Use a context that may read Secrets in the namespace $namespace."
add_to_kubeconfig || fail "$file could not be changed. Give a new file, or one that this script has written."

# A failure is only a warning, because the management cluster may reach a server that this machine cannot reach.
if kubectl --kubeconfig "$file" --context "$name" --request-timeout 10s auth can-i list pods --all-namespaces >/dev/null; then
  echo "$file can now read the workloads of $name."
else
  echo "$file has $name, but could not read it from this machine. Check that $server is the cluster of your current context." >&2
fi
