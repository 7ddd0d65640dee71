# Alerts for failing apps and offline clusters, as a Prometheus rule file. They require `signalman run --app-metrics`.
#
# The rules have no `for` clause, because a series appears only after the grace period. They drop the Pod and shard labels, so a
# failover does not create a new alert. While no replica reports app metrics, a firing alert keeps firing for up to one day.
groups:
  - name: signalman-apps
    rules:
      - alert: FleetAppFailing
        expr: |
          max by (cluster, namespace, gitrepo_namespace, gitrepo, target, bundle, app, stage, production, app_namespace, harm, blocked_by) (
            signalman_app_failing{harm!="edited"}
            or (
              last_over_time(signalman_app_failing{harm!="edited"}[1d])
              and on (cluster, namespace, gitrepo_namespace, gitrepo, target, bundle, app, stage, production, app_namespace, harm) ALERTS{alertname="FleetAppFailing"}
              unless on (cluster, namespace, shard) signalman_apps_known
            )
          )
        labels:
          severity: critical
        annotations:
          summary: '{{ if eq $labels.harm "blocked" }}Fleet cannot apply commits for {{ $labels.app }}{{ else }}{{ $labels.app }} is failing{{ end }}{{ with $labels.stage }} in {{ . }}{{ end }}.'
          description: 'To see the affected clusters and the cause, run `signalman status {{ $labels.gitrepo_namespace }}/{{ $labels.gitrepo }}` or open the board.'
      - alert: FleetAppEdited
        expr: |
          max by (cluster, namespace, gitrepo_namespace, gitrepo, target, bundle, app, stage, production, app_namespace, harm) (
            signalman_app_failing{harm="edited"}
            or (
              last_over_time(signalman_app_failing{harm="edited"}[1d])
              and on (cluster, namespace, gitrepo_namespace, gitrepo, target, bundle, app, stage, production, app_namespace, harm) ALERTS{alertname="FleetAppEdited"}
              unless on (cluster, namespace, shard) signalman_apps_known
            )
          )
        labels:
          # Not `info`, because Alertmanager in Rancher inhibits that severity until another app fails.
          severity: warning
        annotations:
          summary: '{{ $labels.app }} was changed outside git{{ with $labels.stage }} in {{ . }}{{ end }}.'
          description: 'To see the affected clusters and the cause, run `signalman status {{ $labels.gitrepo_namespace }}/{{ $labels.gitrepo }}` or open the board.'
      # An alert that is already open does not page again, so a worsening outage fires an additional alert.
      - alert: FleetAppWorse
        expr: |
          max by (cluster, namespace, gitrepo_namespace, gitrepo, target, bundle, app, stage, production, app_namespace, harm, step) (
            signalman_app_worse
            or (
              last_over_time(signalman_app_worse[1d])
              and on (cluster, namespace, gitrepo_namespace, gitrepo, target, bundle, stage, step) ALERTS{alertname="FleetAppWorse"}
              unless on (cluster, namespace, shard) signalman_apps_known
            )
          )
        labels:
          severity: critical
        annotations:
          summary: 'The outage of {{ $labels.app }}{{ with $labels.stage }} in {{ . }}{{ end }} has worsened.'
          description: 'To see the affected clusters and the cause, run `signalman status {{ $labels.gitrepo_namespace }}/{{ $labels.gitrepo }}` or open the board.'
  - name: signalman-clusters
    rules:
      # The first part preserves the labels of a firing alert, because a new Lease holder might group outages differently. The
      # second part fires only for a cluster that was previously online, so that the first scrape does not page anyone.
      - alert: FleetClusterSilent
        expr: |
          max by (cluster, namespace, workspace, fleet_cluster, display_name, stage, production, outage) (
            (
              ALERTS{alertname="FleetClusterSilent"}
              and on (cluster, namespace, workspace, fleet_cluster) (
                signalman_cluster_silent == 1
                or (
                  last_over_time(signalman_cluster_silent[1d])
                  unless on (cluster, namespace) signalman_clusters_known
                  unless on (cluster, namespace, workspace, fleet_cluster) signalman_cluster_silent
                )
              )
            )
            or on (cluster, namespace, workspace, fleet_cluster) (
              signalman_cluster_silent == 1
              and on (cluster, namespace, workspace, fleet_cluster) min_over_time(signalman_cluster_silent[1d]) == 0
            )
          )
        labels:
          severity: critical
        annotations:
          summary: 'Cluster {{ $labels.display_name }}{{ with $labels.stage }} ({{ . }}){{ end }} is offline.'
          description: 'The cluster has stopped checking in. Changes cannot be deployed to it, and its apps might be down. To list the apps, run `signalman status -n {{ $labels.workspace }} --cluster {{ $labels.fleet_cluster }}`.'
