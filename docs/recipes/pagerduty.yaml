# PagerDuty: an "Events API v2" integration. One alert for each app and stage; many apps that fail for one reason share one.
# It is resolved when the failure ends, or when the app, its stage or its GitRepo is removed.
# Change dedup_key only while no alert is open: an alert is resolved only under the key that opened it.
# The Secret "pagerduty" has the integration's key under the key "routingKey".
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: pagerduty
  namespace: fleet-default
spec:
  # For an alert in each stage, name the Notification that has your targets.
  # targetsFrom: deployments
  # While the git host is down, a page waits this long for the order of the commits.
  timing: { maxHold: 30s }
  destinations:
    - name: pagerduty
      events: [AppFailed, AppRecovered, AppRemoved]
      # An app that was edited by hand, and still runs, calls nobody.
      when: harm != "edited" && (rollout.failure != null || endsFailure)
      webhook:
        url: https://events.pagerduty.com/v2/enqueue
        auth:
          body:
            field: routing_key
            secretRef: { name: pagerduty, key: routingKey }
        format: template
        body: |
          {
            "event_action": "{{#if rollout.failure}}trigger{{else}}resolve{{/if}}",
            "dedup_key": "{{#if installation}}{{installation}}/{{/if}}fleet/{{alertKey}}",
            "payload": {
              "summary": "{{#if installation}}{{installation}}: {{/if}}{{summary}}",
              "severity": "error",
              "source": "{{#if installation}}{{installation}}/{{/if}}{{gitRepo.namespace}}/{{gitRepo.name}}",
              "custom_details": { "commit": "{{commit}}", "apps": {{json apps}}, "changes": {{json brief.links}} }
            }
          }
