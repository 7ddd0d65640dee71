# The Secret "slack" must contain the URL of an incoming webhook under the key "url".
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: slack, namespace: fleet-default }
spec:
  destinations:
    - name: slack
      webhook:
        preset: slack
        urlSecretRef: { name: slack, key: url }
