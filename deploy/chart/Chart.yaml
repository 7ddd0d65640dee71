apiVersion: v2
name: signalman
description: Reports Rancher Fleet deployments to GitHub and webhooks.
type: application
# The chart version and the app version both match package.json.
version: 0.6.0
appVersion: 0.6.0
kubeVersion: ">= 1.30.0-0"
# `npm run generate` writes the icon and the annotations for Artifact Hub.
icon: data:image/svg+xml;base64,PHN2ZyB4bWxucz0iaHR0cDovL3d3dy53My5vcmcvMjAwMC9zdmciIHZpZXdCb3g9IjAgMCAzMiAzMiI+PHJlY3Qgd2lkdGg9IjMyIiBoZWlnaHQ9IjMyIiByeD0iOCIgZmlsbD0iIzFkNWY1OCIvPjxwYXRoIGQ9Ik05IDI3VjZoMnYyMXoiIGZpbGw9IiNmZmYiLz48cGF0aCBkPSJNMTEgN2wxMyA0LjVMMTEgMTZ6IiBmaWxsPSIjZmZjMjQ3Ii8+PC9zdmc+
keywords: [fleet, rancher, gitops, github, notifications]
annotations:
  # Annotations for the Rancher catalog. The install form is defined in questions.yaml.
  catalog.cattle.io/display-name: Signalman
  catalog.cattle.io/namespace: signalman
  catalog.cattle.io/release-name: signalman
  # The chart is offered only in the `local` cluster, where the Fleet controllers run.
  catalog.cattle.io/scope: management
  catalog.cattle.io/kube-version: ">= 1.30.0-0"
  catalog.cattle.io/os: linux
  artifacthub.io/category: integration-delivery
  artifacthub.io/license: Apache-2.0
  artifacthub.io/crds: |
    - kind: Notification
      version: v1alpha1
      name: notifications.signalman.dev
      displayName: Notification
      description: Defines which GitRepo events in its namespace are sent to which destinations.
    - kind: ClusterNotification
      version: v1alpha1
      name: clusternotifications.signalman.dev
      displayName: ClusterNotification
      description: Defines which GitRepo events in all namespaces are sent to which destinations. A Notification can override it for selected GitRepos by using the same name or by referencing it in spec.overrides.
    - kind: Delivery
      version: v1alpha1
      name: deliveries.signalman.dev
      displayName: Delivery
      description: The stored state of one destination's streams. Signalman stores state nowhere else. Only Signalman writes it.
    - kind: RolloutHistory
      version: v1alpha1
      name: rollouthistories.signalman.dev
      displayName: RolloutHistory
      description: The current deployment and recent rollouts of one GitRepo on one target. Only Signalman writes it.
