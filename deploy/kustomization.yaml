# The chart's default settings. Apply deploy/crds first, because the ClusterNotification needs its CRD.
# See docs/reference/install.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - crds/clusternotifications.yaml
  - crds/notifications.yaml
  - crds/deliveries.yaml
  - crds/rollouthistories.yaml
  - signalman.yaml
  - secrets-all-namespaces.yaml
  - secrets-one-namespace.yaml
  - tenant-roles.yaml
  - cluster-notification.yaml
