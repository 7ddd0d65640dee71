apiVersion: v2
name: signalman
description: Reports Rancher Fleet deployments to GitHub and webhooks.
type: application
# The chart and the program both use the version in package.json.
version: 0.5.0
appVersion: 0.5.0
kubeVersion: ">= 1.30.0-0"
keywords: [fleet, rancher, gitops, github, notifications]
# These are for Rancher's catalog. Its form is questions.yaml.
annotations:
  catalog.cattle.io/display-name: Signalman
  catalog.cattle.io/namespace: signalman
  catalog.cattle.io/release-name: signalman
  # The chart is offered only in the cluster `local`, where Fleet's controllers run.
  catalog.cattle.io/scope: management
  catalog.cattle.io/kube-version: ">= 1.30.0-0"
  catalog.cattle.io/os: linux
