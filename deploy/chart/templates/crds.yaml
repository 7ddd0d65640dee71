{{- /* The CRDs are not in Helm's crds/ folder, because Helm never upgrades those. They are kept after an uninstall. */}}
{{- if ne (toString (.Values.crds).install) "false" }}
{{- range $path, $_ := .Files.Glob "files/crds/*.yaml" }}
---
{{- if or $.Values.commonLabels $.Values.commonAnnotations }}
{{ include "signalman.manifest" (dict "root" $ "object" ($.Files.Get $path | fromYaml)) }}
{{- else }}
{{ $.Files.Get $path }}
{{- end }}
{{- end }}
{{- end }}
