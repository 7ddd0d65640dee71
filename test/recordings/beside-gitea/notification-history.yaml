apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: history
  namespace: fleet-default
spec:
  destinations:
    - name: history
      history: {}
