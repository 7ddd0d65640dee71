# Slack: an incoming webhook. The Secret "slack" has the webhook URL under the key "url".
# plain_text blocks stop text from commits and errors from becoming mentions, links or markup.
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: slack
  namespace: fleet-default
spec:
  destinations:
    - name: slack
      unchanged: skip
      webhook:
        urlSecretRef: { name: slack, key: url }
        format: template
        body: |
          {
            "text": "Fleet: {{type}}",
            "blocks": [
              { "type": "section", "text": { "type": "plain_text", "emoji": false, "text": "{{#if installation}}{{installation}}: {{/if}}{{summary}}" } }
            ]
          }
