# Grafana: an annotation for each outcome, at the time of the event (in milliseconds), even if delivery is delayed.
# The Secret "grafana" must contain a service account token under the key "token". The account needs permission to write annotations.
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
