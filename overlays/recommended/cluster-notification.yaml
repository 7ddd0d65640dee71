# Made by `npm run generate` from deploy/chart. Do not edit.
#
# Gives the commits of every GitRepo statuses, comments and a history.
apiVersion: signalman.dev/v1alpha1
kind: ClusterNotification
metadata:
  name: deployments
  labels:
    app.kubernetes.io/name: signalman
spec:
  destinations:
    - github:
        commitStatus:
          scope: apps
      name: status
      unchanged: skip
    - github:
        pullRequestComment:
          announceFailures: true
      name: pr
      unchanged: skip
    - history: {}
      name: history
  helmOps: {}
