# The alerts of failing apps, as a plain Prometheus rule file. They need `signalman run --app-metrics`.
#
# They have no `for`, because a series begins only after its grace period. They drop the labels of Signalman's Pod and shard, so a
# failover makes no new alert. While no replica knows the apps, an alert that is open stays open, for at most a day.
groups:
  - name: signalman-apps
    rules:
      - alert: FleetAppFailing
        expr: |
          max by (cluster, namespace, gitrepo_namespace, gitrepo, target, bundle, app, stage, production, app_namespace, harm) (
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
