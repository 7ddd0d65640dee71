# Alerts about Signalman itself, as a Prometheus rule file. The tests in test/repository/alerts/ check them with promtool.
groups:
  - name: signalman
    rules:
      # Every shard seen in the last day must have a Lease holder. The range covers shards with no replicas, which have no series.
      # With no series, the alert would have no namespace label and match no AlertmanagerConfig, so the chart sets that label.
      - alert: SignalmanNobodyWorks
        expr: |
          group by (cluster, namespace, shard) (present_over_time(signalman_lease_held[1d]))
            unless max by (cluster, namespace, shard) (signalman_lease_held) == 1
          or on () label_replace(absent(signalman_lease_held), "namespace", "signalman", "", "")
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: No replica holds the Lease, so nothing is being reported, or Prometheus cannot scrape the Lease holder.
          description: Check the Pods and their logs. If you removed a shard, its alert resolves after one day.
      # signalman_streams exists only after the Deliveries are loaded.
      - alert: SignalmanNotLoaded
        expr: signalman_lease_held == 1 unless ignoring (shard, state) signalman_streams
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Signalman cannot read its Delivery objects, so nothing is being reported.
          description: Check the Pod logs for the reason. Usually a permission or the CustomResourceDefinition is missing. If so, reapply the manifests.
      - alert: SignalmanNotStored
        expr: increase(signalman_delivery_writes_total{outcome="failed"}[5m]) > 0
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: Signalman cannot save a Delivery object, so messages that depend on it are not being sent.
          description: Check the Pod logs for the Delivery name and the API server error. Usually a permission is missing, a quota is exceeded, or an admission policy denies the write.
      # The timestamp of a watch is 0 until its initial list completes.
      - alert: SignalmanWatchDead
        expr: time() - signalman_watch_last_heard_timestamp_seconds > 300
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Signalman cannot watch a resource, so it is not receiving updates for that resource.
          description: Check the Pod logs for the reason. Usually a permission or a Signalman or Fleet CustomResourceDefinition is missing.
      - alert: SignalmanStreamsFailing
        expr: signalman_streams{state="failing"} > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Messages cannot be delivered because a receiver is down or because of a configuration error, such as an invalid token.
          description: Check the `Delivering` condition of the Notification for the reason and the fix. Run `kubectl get deliveries -A` to see which Deliveries are failing.
      # The delay allows a Notification to be applied before its Secret.
      - alert: SignalmanCannotSend
        expr: signalman_notifications_unable > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A Notification is missing a Secret or Git host credentials, so its next message will fail.
          description: Run `signalman doctor` to find the Notification and the fix, or check the `Delivering` condition of your Notifications.
      # The delay allows an override to be applied before the ClusterNotification that it overrides.
      - alert: SignalmanNotificationInvalid
        expr: signalman_notifications_invalid > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A Notification is invalid. Its last valid spec, if any, remains in effect.
          description: Run `signalman doctor` to find the Notification, the error and the generation in effect, or check the `Ready` condition of your Notifications.
      - alert: SignalmanMessagesLost
        expr: |
          increase(signalman_messages_total{outcome="abandoned"}[1h]) > 0
          or increase(signalman_messages_withheld_total{reason="fellOff"}[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: Messages were dropped because the receiver did not accept them for 72 hours or the queue was full.
          description: A Warning event on the Notification identifies the destination. Fix its receiver. If only the latest state matters, set `order` to `latest`.
      # Clusters are read only during rollouts, so the failures do not last long enough for a `for` clause.
      - alert: SignalmanWorkloadAccessLost
        expr: |
          increase(signalman_workload_read_failures_total{reason="credentials"}[1h]) > 0
          or increase(signalman_workload_read_failures_total{reason="forbidden"}[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: Signalman has lost access to a downstream cluster, so reports do not include Pod errors or running images.
          description: Check the Pod logs for the cluster name. Renew the token, or grant its user the `signalman-workload-reader` role again. The alert resolves one hour after the last failed read, even if the problem is not fixed.
      # A failed evaluation of a GitRepo is retried every 5 minutes.
      - alert: SignalmanDefect
        expr: increase(signalman_defects_total[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: A bug in Signalman is preventing new reports for a GitRepo.
          description: Check the Pod logs for the GitRepo name. Please report the bug and include the logs.
