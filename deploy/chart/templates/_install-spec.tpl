{{/* clusterNotification.enabled as "true", "false", or "" if it is unset. Rancher's form gives strings. */}}
{{- define "signalman.clusterNotificationChoice" -}}
{{- $enabled := toString .Values.clusterNotification.enabled -}}
{{- if has $enabled (list "true" "false") }}{{ $enabled }}{{ end -}}
{{- end }}

{{/* "true" if the chart creates its ClusterNotification, or else "". By default it does, if it has somewhere to report to. */}}
{{- define "signalman.hasClusterNotification" -}}
{{- $canReport := include "signalman.hasGitHost" . -}}
{{- range (.Values.clusterNotification.spec).destinations -}}
  {{- if or .webhook .gitea .gitlab (.github).auth }}{{ $canReport = "true" }}{{ end -}}
{{- end -}}
{{- if eq (include "signalman.clusterNotificationChoice" . | default $canReport) "true" }}true{{ end -}}
{{- end }}

{{/* The spec of the install's ClusterNotification, as JSON: clusterNotification.spec with what the values beside it add. */}}
{{- define "signalman.installSpec" -}}
{{- $values := .Values -}}
{{- $spec := deepCopy ($values.clusterNotification.spec | default dict) }}
{{- $hasHistory := eq (toString $values.clusterNotification.history) "true" }}
{{- $chosen := $values.clusterNotification.unchanged }}
{{- with $unchanged := ternary "skip" $chosen (kindIs "invalid" $chosen) }}
{{- range $spec.destinations }}{{ if not (hasKey . "history") }}{{ $_ := merge . (dict "unchanged" $unchanged) }}{{ end }}{{ end }}
{{- end }}
{{- $lacksHistory := $hasHistory }}
{{- range $spec.destinations }}{{ if hasKey . "history" }}{{ $lacksHistory = false }}{{ end }}{{ end }}
{{- if $lacksHistory }}
{{- $_ := set $spec "destinations" (append ($spec.destinations | default list) (dict "name" "history" "history" dict)) }}
{{- end }}
{{- /* A webhook would begin to report HelmOps too, so beside one they are selected only by hand. */}}
{{- $selectsHelmOps := and $hasHistory (not (hasKey $spec "helmOps")) (not (hasKey $spec "gitRepos")) }}
{{- if and $selectsHelmOps (not (contains "\"webhook\":" (toJson $spec))) }}{{ $_ := set $spec "helmOps" dict }}{{ end }}
{{- with $host := include "signalman.otherHost" . | fromJson }}
{{- $token := dict "namespace" $.Release.Namespace "name" $host.secretName "key" "token" }}
{{- $account := dict "apiUrl" $host.apiUrl "auth" (dict "tokenSecretRef" $token) }}
{{- with $host.sshHost }}{{ $_ := set $account "sshHost" . }}{{ end }}
{{- range $destination := $spec.destinations }}
{{- range $name := list "github" $host.name }}
{{- $written := get $destination $name }}
{{- /* The token goes to no server but its own. */}}
{{- if and $written (not $written.auth) (not $written.apiUrl) }}
{{- $_ := set (unset $destination $name) $host.name (merge $written (deepCopy $account)) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- toJson $spec }}
{{- end }}
