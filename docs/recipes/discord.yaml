# Discord: a channel webhook. Discord requires a User-Agent of this form; use your own URL and version.
# The Secret "discord" has the webhook URL under the key "url". Append ?wait=true to that URL: without it Discord answers
# before it has saved the message, and reports no error if it loses it.
# allowed_mentions disables all mentions.
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: discord
  namespace: fleet-default
spec:
  destinations:
    - name: discord
      unchanged: skip
      webhook:
        urlSecretRef: { name: discord, key: url }
        headers:
          User-Agent: DiscordBot (https://github.com/YOUR-ORG/signalman, 1)
        format: template
        body: |
          { "content": "{{#if installation}}{{md installation}}: {{/if}}{{md summary}}", "allowed_mentions": { "parse": [] } }
