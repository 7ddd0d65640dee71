# Read by the scripts beside it: where the node's programs and its state lie, outside of the repository, and its addresses.
# shellcheck shell=bash disable=SC2034
folder=${SIGNALMAN_NODE_FOLDER:-${XDG_CACHE_HOME:-${HOME:-/root}/.cache}/signalman/node}
programs=$folder/kubernetes/bin
state=$folder/state
network=signalman-node
# The node's address, with the API server (6443) and DNS (53). Pods have 10.244.0.0/24, Services 10.96.0.0/16.
node_address=10.99.0.1
# The world outside of the cluster: simulated GitHub and receivers listen here.
outside_address=10.99.0.10
# The registry to which release.test.ts pushes the release.
registry=127.0.0.1:5443
# For `ctr`, which shows and ends what runs in Pods.
export CONTAINERD_ADDRESS=$state/run/containerd.sock CONTAINERD_NAMESPACE=k8s.io
export PATH=$programs:$PATH:/usr/sbin:/sbin
# buildah's store of images.
export STORAGE_DRIVER=${STORAGE_DRIVER:-overlay} BUILDAH_ISOLATION=chroot
