apiVersion: v2
name: signalman
description: Reports Rancher Fleet deployments to GitHub and webhooks.
type: application
# The chart and the program both use the version in package.json.
version: 0.1.0
appVersion: 0.1.0
kubeVersion: ">= 1.30.0-0"
home: https://github.com/signalman-dev/signalman
sources:
  - https://github.com/signalman-dev/signalman
keywords: [fleet, rancher, gitops, github, notifications]
