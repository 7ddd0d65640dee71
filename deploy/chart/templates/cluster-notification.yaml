{{- $values := include "signalman.values" . | fromJson -}}
{{- if $values.clusterNotification.enabled }}
apiVersion: signalman.dev/v1alpha1
kind: ClusterNotification
metadata:
  name: {{ $values.clusterNotification.name }}
  labels:
    {{- include "signalman.labels" . | nindent 4 }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
  annotations:
    # Like all Notifications, this object is kept after an uninstall or if its value is disabled.
    # It must also survive a rollback to a revision that does not contain it.
    helm.sh/resource-policy: keep
    {{- if not (.Capabilities.APIVersions.Has "signalman.dev/v1alpha1/ClusterNotification") }}
    # Helm refuses a release that has an object of an unknown kind, and the first install is what creates the CRD. So a hook
    # creates this object afterwards. It is marked as owned by the release, so that the next upgrade adopts it.
    helm.sh/hook: post-install,post-upgrade
    meta.helm.sh/release-name: {{ .Release.Name }}
    meta.helm.sh/release-namespace: {{ .Release.Namespace }}
    {{- end }}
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
spec:
  {{- toYaml $spec | nindent 2 }}
{{- end }}
