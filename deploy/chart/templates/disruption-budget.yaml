{{- if .Values.disruptionBudget.enabled }}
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
  labels:
    {{- include "signalman.labels" $ | nindent 4 }}
spec:
  maxUnavailable: 1
  # A Pod that is not ready does not block a drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "signalman.selector" $shard | nindent 6 }}
{{- end }}
{{- end }}
