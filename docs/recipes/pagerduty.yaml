# The Secret "pagerduty" must contain the key of an "Events API v2" integration under the key "routingKey".
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: pagerduty, namespace: fleet-default }
spec:
  destinations:
    - name: pagerduty
      # when: production
      webhook:
        preset: pagerduty
        auth: { body: { secretRef: { name: pagerduty, key: routingKey } } }
