# The chart's default settings, for existing installations. For a new installation, use overlays/recommended.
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
  - tenant-roles.yaml
