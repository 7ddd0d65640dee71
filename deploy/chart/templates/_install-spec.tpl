{{/* The spec of the install's ClusterNotification, as JSON: clusterNotification.spec with what the values beside it add. */}}
{{- define "signalman.installSpec" -}}
{{- $values := include "signalman.values" . | fromJson -}}
{{- $spec := $values.clusterNotification.spec }}
{{- with $unchanged := $values.clusterNotification.unchanged }}
{{- range $spec.destinations }}{{ if not (hasKey . "history") }}{{ $_ := merge . (dict "unchanged" $unchanged) }}{{ end }}{{ end }}
{{- end }}
{{- $lacksHistory := $values.clusterNotification.history }}
{{- range $spec.destinations }}{{ if hasKey . "history" }}{{ $lacksHistory = false }}{{ end }}{{ end }}
{{- if $lacksHistory }}
{{- $_ := set $spec "destinations" (append ($spec.destinations | default list) (dict "name" "history" "history" dict)) }}
{{- end }}
{{- /* A webhook would begin to report HelmOps too, so beside one they are selected only by hand. */}}
{{- $selectsHelmOps := and $values.clusterNotification.history (not (hasKey $spec "helmOps")) (not (hasKey $spec "gitRepos")) }}
{{- if and $selectsHelmOps (not (contains "\"webhook\":" (toJson $spec))) }}{{ $_ := set $spec "helmOps" dict }}{{ end }}
{{- if $values.clusterNotification.announceFailures }}
{{- range $destination := $spec.destinations }}
{{- range $name := list "github" "gitea" "gitlab" }}
{{- $comment := get (get $destination $name | default dict) "pullRequestComment" }}
{{- if and (kindIs "map" $comment) (not (hasKey $comment "announceFailures")) }}{{ $_ := set $comment "announceFailures" true }}{{ end }}
{{- end }}
{{- end }}
{{- end }}
{{- with $scope := $values.clusterNotification.scope }}
{{- range $destination := $spec.destinations }}
{{- range $name := list "github" "gitea" "gitlab" }}
{{- range $type := list "commitStatus" "checkRun" }}
{{- $mark := get (get $destination $name | default dict) $type }}
{{- if and (kindIs "map" $mark) (not (hasKey $mark "scope")) }}{{ $_ := set $mark "scope" $scope }}{{ end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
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
