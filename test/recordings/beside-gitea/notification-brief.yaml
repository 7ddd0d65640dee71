apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: brief, namespace: fleet-default }
spec:
  destinations:
    - name: chat
      unchanged: skip
      webhook: { url: "https://chat.example.com/", format: template, body: '{"text": {{json brief.text}} }' }
  targets:
    - { name: dev, match: { clusterSelector: { matchLabels: { env: dev } } } }
    - { name: test, match: { clusterSelector: { matchLabels: { env: test } } } }
    - { name: prod, match: { clusterGroup: prod } }
