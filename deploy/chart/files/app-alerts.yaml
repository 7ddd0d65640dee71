# The alerts of failing apps and silent clusters, as a plain Prometheus rule file. They need `signalman run --app-metrics`.
#
# They have no `for`, because a series begins only after its grace period. They drop the labels of Signalman's Pod and shard, so a
# failover makes no new alert. While no replica knows the apps, an alert that is open stays open, for at most a day.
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
          summary: '{{ if eq $labels.harm "blocked" }}Fleet cannot apply commits for {{ $labels.app }}{{ else }}{{ $labels.app }} fails{{ end }}{{ with $labels.stage }} in {{ . }}{{ end }}.'
          description: '`signalman status {{ $labels.gitrepo_namespace }}/{{ $labels.gitrepo }}` and the board show the clusters and the cause.'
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
          # Rancher's Alertmanager holds back the severity info, until some other app fails.
          severity: warning
        annotations:
          summary: '{{ $labels.app }} was changed outside git{{ with $labels.stage }} in {{ . }}{{ end }}.'
          description: '`signalman status {{ $labels.gitrepo_namespace }}/{{ $labels.gitrepo }}` and the board show the clusters and the cause.'
      # A pager calls nobody for an alert that is open. So an outage that grows gets a further one.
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
          summary: 'The outage of {{ $labels.app }}{{ with $labels.stage }} in {{ . }}{{ end }} has grown.'
          description: '`signalman status {{ $labels.gitrepo_namespace }}/{{ $labels.gitrepo }}` and the board show the clusters and the cause.'
  - name: signalman-clusters
    rules:
      # The first part keeps an open alert with its labels, because a new Lease holder may group the outages in another way. The
      # second part opens one only for a cluster that was seen to check in, so that the first scrape calls nobody.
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
          summary: 'Cluster {{ $labels.display_name }}{{ with $labels.stage }} ({{ . }}){{ end }} has stopped checking in.'
          description: 'No change arrives there, and apps may be down. `signalman status -n {{ $labels.workspace }} --cluster {{ $labels.fleet_cluster }}` lists them.'
