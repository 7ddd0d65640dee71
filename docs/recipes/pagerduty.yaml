# PagerDuty: an "Events API v2" integration. One alert for each GitRepo and target, resolved by the next success.
# The routing key is written here because PagerDuty accepts it only in the body.
# Anyone who can read this Notification can use the key to send alerts, but for nothing else.
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: pagerduty
  namespace: fleet-default
spec:
  destinations:
    - name: pagerduty
      events: [GitRepoReady, GitRepoFailed, GitRepoRolledBack, GitRepoDegraded]
      webhook:
        url: https://events.pagerduty.com/v2/enqueue
        format: template
        body: |
          {
            "routing_key": "YOUR-ROUTING-KEY",
            "event_action": "{{#if rollout.failure}}trigger{{else}}resolve{{/if}}",
            "dedup_key": "fleet/{{gitRepo.namespace}}/{{gitRepo.name}}/{{target.name}}",
            "payload": {
              "summary": {{json summary}},
              "severity": "error",
              "source": "{{gitRepo.namespace}}/{{gitRepo.name}}",
              "custom_details": { "commit": "{{commit}}" }
            }
          }
