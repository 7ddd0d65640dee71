name: Check Signalman Notifications
description: Validates Notifications and annotates the pull request with any problems. Does not need a cluster or secrets.
branding:
  icon: check-circle
  color: green
inputs:
  files:
    description: Files and folders that contain Notifications, separated by spaces or newlines. The wildcards * and ? are allowed.
    required: true
runs:
  using: node24
  main: scripts/action/check.ts
