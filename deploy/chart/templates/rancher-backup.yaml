{{- if (.Values.rancherBackup).enabled }}
{{- $hostSecret := (include "signalman.otherHost" . | fromJson).secretName | default .Values.github.secretName }}
{{- $workloadsSecret := or (.Values.workloads).rancherTokenSecretName (.Values.workloads).kubeconfigSecretName }}
{{- $secrets := concat (list $hostSecret $workloadsSecret) (include "signalman.pullSecrets" . | fromJsonArray) }}
{{- $configMaps := list .Values.certificateAuthorities.configMapName }}
{{- range concat (.Values.extraEnv | default list) (.Values.extraVolumes | default list) }}
  {{- $secrets = concat $secrets (list ((.valueFrom).secretKeyRef).name (.secret).secretName) }}
  {{- $configMaps = concat $configMaps (list ((.valueFrom).configMapKeyRef).name (.configMap).name) }}
  {{- range (.projected).sources }}
    {{- $secrets = append $secrets (.secret).name }}
    {{- $configMaps = append $configMaps (.configMap).name }}
  {{- end }}
{{- end }}
apiVersion: resources.cattle.io/v1
kind: ResourceSet
metadata:
  name: signalman
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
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
  # Objects that the Pods require but the chart does not create.
  - apiVersion: v1
    kinds: [secrets]
    namespaces: [{{ .Release.Namespace | quote }}]
    resourceNames: {{ compact $secrets | uniq | toJson }}
  {{- with compact $configMaps | uniq }}
  - apiVersion: v1
    kinds: [configmaps]
    namespaces: [{{ $.Release.Namespace | quote }}]
    resourceNames: {{ toJson . }}
  {{- end }}
  # Rancher's backup label is not used, because a Rancher restore fails if the namespace of a Secret is not in the backup.
  - apiVersion: v1
    kinds: [secrets]
    labelSelectors:
      matchLabels:
        signalman.dev/backup: "true"
  - apiVersion: signalman.dev/v1alpha1
    kinds: [notifications, clusternotifications, deliveries, rollouthistories]
# A restore stops these Deployments while it runs, so that they restart from the restored state.
controllerReferences:
  {{- range prepend (.Values.shards | default list) "" }}
  - apiVersion: apps/v1
    resource: deployments
    namespace: {{ $.Release.Namespace }}
    name: signalman{{ with . }}-shard-{{ . }}{{ end }}
  {{- end }}
{{- end }}
