{{- if (.Values.rancherBackup).enabled }}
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
  - apiVersion: v1
    kinds: [secrets]
    namespaces: [{{ .Release.Namespace | quote }}]
    resourceNames: [{{ (include "signalman.otherHost" . | fromJson).secretName | default .Values.github.secretName | quote }}]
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
