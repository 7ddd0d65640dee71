{{- $budget := .Values.podDisruptionBudget | default dict }}
{{- if $budget.enabled }}
{{- range $index, $shard := prepend .Values.shards "" }}
{{- if $index }}
---
{{- end }}
# A node drain evicts one replica at a time, so that another replica can take over the Lease.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: signalman{{ with $shard }}-shard-{{ . }}{{ end }}
  namespace: {{ $.Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" $) | nindent 2 }}
spec:
  {{- $limit := include "signalman.withoutNulls" (pick $budget "minAvailable" "maxUnavailable") | fromJson }}
  {{- $limit | default (dict "maxUnavailable" 1) | toYaml | nindent 2 }}
  # A Pod that is not ready does not block a drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "signalman.selector" $shard | nindent 6 }}
{{- end }}
{{- end }}
