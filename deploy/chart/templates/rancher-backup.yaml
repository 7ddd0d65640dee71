{{- if (.Values.rancherBackup).enabled }}
{{- $hostSecret := (include "signalman.otherHost" . | fromJson).secretName | default .Values.github.secretName }}
{{- $workloadsSecret := or (.Values.workloads).rancherTokenSecretName (.Values.workloads).kubeconfigSecretName }}
apiVersion: resources.cattle.io/v1
kind: ResourceSet
metadata:
  name: signalman
  labels:
    {{- include "signalman.labels" . | nindent 4 }}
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
    resourceNames: [{{ .Release.Namespace | quote }}]
  # These are all that the Pods need, and that the chart does not make.
  - apiVersion: v1
    kinds: [secrets]
    namespaces: [{{ .Release.Namespace | quote }}]
    resourceNames: {{ concat (list $hostSecret $workloadsSecret) (.Values.image.pullSecrets | default list) | compact | toJson }}
  {{- with .Values.certificateAuthorities.configMapName }}
  - apiVersion: v1
    kinds: [configmaps]
    namespaces: [{{ $.Release.Namespace | quote }}]
    resourceNames: [{{ . | quote }}]
  {{- end }}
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
  {{- range prepend (.Values.shards | default list) "" }}
  - apiVersion: apps/v1
    resource: deployments
    namespace: {{ $.Release.Namespace }}
    name: signalman{{ with . }}-shard-{{ . }}{{ end }}
  {{- end }}
{{- end }}
