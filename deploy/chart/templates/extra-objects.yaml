{{- range $index, $entry := .Values.extraObjects }}
  {{- $text := tpl (ternary $entry (print (toYaml $entry) "\n") (kindIs "string" $entry)) $ }}
  {{- range regexSplit `(?m)^---[ \t]*(#.*)?$` $text -1 }}
    {{- with $object := fromYaml . }}
      {{- if .Error }}
        {{- fail (printf "extraObjects[%d] is not a YAML object (%s). Specify a Kubernetes manifest." $index (include "signalman.word" .Error)) }}
      {{- else if not (and .apiVersion .kind (kindIs "map" .metadata) (or .metadata.name .metadata.generateName)) }}
        {{- fail (printf "extraObjects[%d] needs apiVersion, kind and metadata.name. Specify a complete manifest." $index) }}
      {{- end }}
---
{{ include "signalman.manifest" (dict "root" $ "object" $object) }}
    {{- end }}
  {{- end }}
{{- end }}
