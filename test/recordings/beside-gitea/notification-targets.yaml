apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: targets
  namespace: fleet-default
spec:
  destinations:
    - name: history
      history: {}
  targets:
    - { name: dev, match: { clusterSelector: { matchLabels: { env: dev } } } }
    - { name: test, match: { clusterSelector: { matchLabels: { env: test } } } }
    - { name: prod, match: { clusterGroup: prod } }
