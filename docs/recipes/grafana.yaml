# Grafana: an annotation for each outcome, at the event's time (in milliseconds), however late it is delivered.
# The Secret "grafana" has a service account token under the key "token". The account must be able to write annotations.
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: grafana
  namespace: fleet-default
spec:
  destinations:
    - name: grafana
      unchanged: skip
      order: every
      webhook:
        url: https://grafana.example.com/api/annotations
        auth:
          bearer:
            secretRef: { name: grafana, key: token }
        format: template
        body: |
          {
            "time": {{seconds timestamp}}000,
            "text": "{{#if installation}}{{installation}}: {{/if}}{{summary}}",
            "tags": [
              "fleet", "{{type}}", "{{gitRepo.namespace}}/{{gitRepo.name}}"
              {{~#if target.name}}, "{{target.name}}"{{/if}}
              {{~#if installation}}, "{{installation}}"{{/if}}
            ]
          }
