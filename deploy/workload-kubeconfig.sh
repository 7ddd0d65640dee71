#!/usr/bin/env bash
# Gives Signalman read-only access to one downstream cluster. It is safe to rerun. See docs/guide/workloads.md.
set -euo pipefail
# The kubeconfig holds a token, so only its owner may read it.
umask 077

usage="Usage: deploy/workload-kubeconfig.sh NAME SERVER FILE

Creates a read-only ServiceAccount in the cluster of the current kubectl context, and adds it to a kubeconfig for Signalman.

  NAME    the name of the cluster in Fleet, such as berlin, or WORKSPACE/NAME
  SERVER  the direct URL of the cluster's API server, such as https://berlin.example.com:6443
  FILE    the kubeconfig to write. It is created if it does not exist. Other clusters in it are preserved"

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
  [[ -n $name && $name != -* ]] || refuse "NAME is \"$name\". Specify a cluster name from \"kubectl get clusters.fleet.cattle.io -A\"."
  [[ $server == https://?* ]] || refuse "SERVER is \"$server\". Specify a URL that starts with https://."
  [[ $server != */k8s/clusters/* ]] || refuse "SERVER is a Rancher proxy URL. Specify the direct URL of the cluster's API server."
  [[ -n $file && ! -d $file && -w $(dirname -- "$file") ]] || refuse "FILE \"$file\" cannot be written. Specify a file in a writable directory."
  # FILE goes into a Secret as a whole, so it must not hold the user's own credentials.
  local own_files own_file
  IFS=: read -ra own_files <<<"${HOME:-}/.kube/config:${KUBECONFIG:-}"
  for own_file in "${own_files[@]}"; do
    [[ ! $file -ef $own_file ]] || refuse "FILE is your own kubeconfig. Specify a new file, such as clusters.kubeconfig."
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
[[ $# -eq 3 ]] || refuse "Expected three arguments."
name=$1 server=$2 file=$3
check_arguments
command -v kubectl >/dev/null || fail "kubectl was not found. Install it, or add its directory to PATH."

create_account ||
  fail "The ServiceAccount could not be created. Run \"kubectl config use-context\" to switch to a context with admin access to $name."
kubectl wait "secret/$account" --namespace "$namespace" --for 'jsonpath={.data.token}' ||
  fail "The cluster did not issue a token for the ServiceAccount. Check that its controller manager is running, then rerun this script."

authority=$(mktemp)
trap 'rm -f "$authority"' EXIT
{ token=$(read_secret_key token) && read_secret_key ca.crt >"$authority"; } ||
  fail "The token could not be read. Use a context that can read Secrets in the namespace $namespace."
add_to_kubeconfig || fail "$file could not be updated. Specify a new file or a file that this script created."

# A failure is only a warning, because the management cluster may reach a server that this machine cannot reach.
if kubectl --kubeconfig "$file" --context "$name" --request-timeout 10s auth can-i list pods --all-namespaces >/dev/null; then
  echo "$file can now read the workloads of $name."
else
  echo "$name was added to $file, but the access check from this machine failed. Check that $server is the cluster of your current context." >&2
fi
