# Made by `npm run generate` from deploy/chart. Do not edit.
#
#   kubectl apply -f deploy/pod-monitor.yaml -f deploy/alerts.yaml        # needs the Prometheus operator
#
# The content of `spec` is a plain Prometheus rule file.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: signalman
  namespace: signalman
  labels:
    app.kubernetes.io/name: signalman
    release: kube-prometheus-stack
spec:
  # Signalman's alerts, as a plain Prometheus rule file. test/repository/alerts/ checks with promtool when each alert fires and when not.
  groups:
    - name: signalman
      rules:
        # Every shard seen in the last day must have a Lease holder. The range is needed: a shard without replicas has no series.
        # Without any series the alert would have no namespace, and no AlertmanagerConfig would get it. The chart sets its own.
        - alert: SignalmanNobodyWorks
          expr: |
            group by (cluster, namespace, shard) (present_over_time(signalman_lease_held[1d]))
              unless max by (cluster, namespace, shard) (signalman_lease_held) == 1
            or on () label_replace(absent(signalman_lease_held), "namespace", "signalman", "", "")
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: Either no replica holds the Lease and nothing is reported, or the Lease holder cannot be scraped.
            description: Check the Pods and their logs. If you removed a shard, its alert ends after a day.
        # signalman_streams exists only after the Deliveries are loaded.
        - alert: SignalmanNotLoaded
          expr: signalman_lease_held == 1 unless ignoring (shard, state) signalman_streams
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: The Deliveries cannot be read, so nothing is reported.
            description: The Pod's log has the reason. Usually a permission or the CustomResourceDefinition is missing; apply the manifests again.
        - alert: SignalmanNotStored
          expr: increase(signalman_delivery_writes_total{outcome="failed"}[5m]) > 0
          for: 15m
          labels:
            severity: critical
          annotations:
            summary: A Delivery cannot be written, so the messages that wait for this write are not sent.
            description: The Pod's log names the Delivery and the API server's reason. Usually a permission is missing, a quota is full, or an admission policy denies the write.
        # The timestamp of a watch is 0 while its first list is read.
        - alert: SignalmanWatchDead
          expr: time() - signalman_watch_last_heard_timestamp_seconds > 300
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: A resource cannot be watched, so Signalman does not see its changes.
            description: The Pod's log has the reason. Usually a permission or a CustomResourceDefinition (Signalman's or Fleet's) is missing.
        - alert: SignalmanStreamsFailing
          expr: signalman_streams{state="failing"} > 0
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: A receiver is down, or a problem such as a wrong token must be fixed.
            description: The condition `Delivering` of the Notification has the reason and the remedy; `kubectl get deliveries -A` shows which Deliveries fail.
        # The delay lets somebody apply a Notification first, and its Secret afterwards.
        - alert: SignalmanCannotSend
          expr: signalman_notifications_unable > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: A Notification lacks a Secret, or credentials for a git host, so its next message will not arrive.
            description: "`signalman doctor` names the Notification and the remedy. So does its condition `Delivering`."
        # The delay lets somebody apply an override first, and its default afterwards.
        - alert: SignalmanNotificationInvalid
          expr: signalman_notifications_invalid > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: A Notification is invalid. Its last valid spec stays in effect, if it has one.
            description: "`signalman doctor` names the Notification, the problem and the generation in effect. So does its condition `Ready`."
        - alert: SignalmanMessagesLost
          expr: |
            increase(signalman_messages_total{outcome="abandoned"}[1h]) > 0
            or increase(signalman_messages_withheld_total{reason="fellOff"}[1h]) > 0
          labels:
            severity: warning
          annotations:
            summary: Messages were dropped, because their receiver did not accept them for 72 h or their queue was full.
            description: A Warning event of the Notification names the destination. Fix its receiver. If only the newest state matters, set `order` to `latest`.
        # Clusters are read only during rollouts, so the failures do not last long enough for a `for`.
        - alert: SignalmanWorkloadAccessLost
          expr: |
            increase(signalman_workload_read_failures_total{reason="credentials"}[1h]) > 0
            or increase(signalman_workload_read_failures_total{reason="forbidden"}[1h]) > 0
          labels:
            severity: warning
          annotations:
            summary: The access to a downstream cluster is lost, so reports lack the causes from Pods and the images.
            description: The Pod's log names the cluster. Renew its token, or give its user the role `signalman-workload-reader` again. The alert ends an hour after the last failed read, also if nothing was fixed.
        # A GitRepo that cannot be judged is tried again every 5 min.
        - alert: SignalmanDefect
          expr: increase(signalman_defects_total[15m]) > 0
          labels:
            severity: warning
          annotations:
            summary: A bug in Signalman prevents new reports about a GitRepo.
            description: The Pod's log names the GitRepo. Please report the bug and include the log.
