# The Secret "mattermost" must contain a bot token under the key "token".
# Add the bot to the channel, and set your server URL and channel ID below.
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: mattermost-one-message, namespace: fleet-default }
spec:
  destinations:
    - name: mattermost
      webhook:
        preset: mattermost-one-message
        url: https://mattermost.example.com/api/v4/posts
        channel: YOUR-CHANNEL-ID
        auth: { bearer: { secretRef: { name: mattermost, key: token } } }
