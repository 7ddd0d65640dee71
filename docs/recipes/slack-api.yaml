# The Secret "slack" must contain a bot token (xoxb-…, with the chat:write scope) under the key "token".
# Invite the bot to the channel.
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: slack-api, namespace: fleet-default }
spec:
  destinations:
    - name: slack
      webhook:
        preset: slack-api
        channel: "#deploys"
        auth: { bearer: { secretRef: { name: slack, key: token } } }
