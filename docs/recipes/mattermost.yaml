# The Secret "mattermost" must contain the URL of an incoming webhook under the key "url".
# Messages are posted as "Fleet" if the System Console allows integrations to override usernames.
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: mattermost, namespace: fleet-default }
spec:
  destinations:
    - name: mattermost
      webhook:
        preset: mattermost
        urlSecretRef: { name: mattermost, key: url }
