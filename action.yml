name: Check Signalman's Notifications
description: Annotates a pull request with the problems in its Notifications. Needs no cluster and no secret.
branding:
  icon: check-circle
  color: green
inputs:
  files:
    description: Files and folders with Notifications, separated by spaces or newlines. The wildcards * and ? are allowed.
    required: true
runs:
  using: node24
  main: scripts/action/check.ts
