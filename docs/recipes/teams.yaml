# Microsoft Teams: a workflow that starts "when a Teams webhook request is received".
# The Secret "teams" has the workflow's URL under the key "url".
# A TextRun shows plain text; a TextBlock would render Markdown.
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: teams
  namespace: fleet-default
spec:
  destinations:
    - name: teams
      unchanged: skip
      webhook:
        urlSecretRef: { name: teams, key: url }
        format: template
        body: |
          {
            "type": "message",
            "attachments": [
              {
                "contentType": "application/vnd.microsoft.card.adaptive",
                "content": {
                  "type": "AdaptiveCard",
                  "version": "1.4",
                  "body": [
                    { "type": "RichTextBlock", "inlines": [{ "type": "TextRun", "text": "{{#if installation}}{{installation}}: {{/if}}{{summary}}" }] }
                  ]
                }
              }
            ]
          }
