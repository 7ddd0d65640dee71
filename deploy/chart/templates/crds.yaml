{{- /* The CRDs are not in Helm's crds/ folder, because Helm never upgrades those. They are kept after an uninstall. */}}
{{- range $path, $_ := .Files.Glob "files/crds/*.yaml" }}
---
{{ $.Files.Get $path }}
{{- end }}
