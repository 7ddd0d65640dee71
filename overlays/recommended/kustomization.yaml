# The same objects as deploy/. Apply deploy/crds first, because the ClusterNotification needs its CRD.
# Put your changes, such as your registry, in your own overlay: docs/reference/install.md#with-kubectl.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../deploy
