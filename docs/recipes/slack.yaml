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
        # A failure mentions its authors: their logins on the git host, and their member ids in Slack.
        mentions:
          YOUR-LOGIN: U0123456789
        format: template
        body: |
          {
            "text": "Fleet: {{type}}",
            "blocks": [
              { "type": "section", "text": { "type": "plain_text", "emoji": false, "text": "{{#if installation}}{{installation}}: {{/if}}{{summary}}" } }
              {{#if rollout.failure}}{{#if mentions}},
              {"type": "section", "text": {"type": "mrkdwn", "text": "{{#each mentions}}<@{{id}}> {{/each}}"}}
              {{/if}}{{/if}}
            ]
          }
