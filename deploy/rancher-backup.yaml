# Made by `npm run generate` from deploy/chart. Do not edit.
#
# Tells rancher-backup what belongs to Signalman. A Backup must name this set: docs/guide/rancher.md.
apiVersion: resources.cattle.io/v1
kind: ResourceSet
metadata:
  name: signalman
  labels:
    app.kubernetes.io/name: signalman
resourceSelectors:
  - apiVersion: apiextensions.k8s.io/v1
    kinds: [customresourcedefinitions]
    resourceNames:
      - notifications.signalman.dev
      - clusternotifications.signalman.dev
      - deliveries.signalman.dev
      - rollouthistories.signalman.dev
  - apiVersion: v1
    kinds: [namespaces]
    resourceNames: ["signalman"]
  # These are all that the Pods need, and that the chart does not make.
  - apiVersion: v1
    kinds: [secrets]
    namespaces: ["signalman"]
    resourceNames: ["signalman-github-app"]
  # Rancher's own label for Secrets is not used: its restore fails on a Secret in a namespace that its backup lacks.
  - apiVersion: v1
    kinds: [secrets]
    labelSelectors:
      matchLabels:
        signalman.dev/backup: "true"
  - apiVersion: signalman.dev/v1alpha1
    kinds: [notifications, clusternotifications, deliveries, rollouthistories]
# A restore stops these Deployments while it runs, so that they start again from the restored state.
controllerReferences:
  - apiVersion: apps/v1
    resource: deployments
    namespace: signalman
    name: signalman
