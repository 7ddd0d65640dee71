# The chart's defaults, for existing installs. A new install uses overlays/recommended: docs/reference/install.md#with-kubectl.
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
