# The Secret "discord" must contain a channel webhook URL under the key "url".
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: discord-one-message, namespace: fleet-default }
spec:
  destinations:
    - name: discord
      webhook:
        preset: discord-one-message
        urlSecretRef: { name: discord, key: url }
