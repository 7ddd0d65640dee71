# The same objects as the chart with recommended=byApp. Apply deploy/crds first, because the ClusterNotification needs its CRD.
# Put your changes, such as your registry, in your own overlay: docs/reference/install.md#with-kubectl.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../deploy
  - secrets.yaml
  - cluster-notification.yaml
patches:
  - target: { kind: Deployment, name: signalman }
    path: arguments.yaml
  # Signalman may not read the Secrets of all namespaces.
  - patch: |
      $patch: delete
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: signalman-secrets }
  - patch: |
      $patch: delete
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: signalman-secrets }
  # Nothing is granted to system:authenticated.
  - patch: |
      $patch: delete
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: signalman-lease-reader, namespace: signalman }
