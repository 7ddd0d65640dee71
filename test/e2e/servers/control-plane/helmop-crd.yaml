# Fleet's CRD for charts without git. It is separate so that the other tests show that Signalman works without it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: helmops.fleet.cattle.io
spec:
  group: fleet.cattle.io
  scope: Namespaced
  names:
    kind: HelmOp
    listKind: HelmOpList
    plural: helmops
    singular: helmop
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
