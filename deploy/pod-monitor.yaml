# Made by `npm run generate` from deploy/chart. Do not edit.
#
# Makes the Prometheus operator scrape every replica: the alerts in alerts.yaml need all of them.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: signalman
  namespace: signalman
  labels:
    app.kubernetes.io/name: signalman
    release: kube-prometheus-stack
spec:
  selector:
    matchExpressions:
      - { key: app.kubernetes.io/name, operator: In, values: [signalman, signalman-shard] }
  podMetricsEndpoints:
    - port: ops
