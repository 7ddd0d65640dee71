{{/* The Pods of one Deployment: "" means no shard. A Deployment's selector is immutable. */}}
{{- define "signalman.selector" -}}
{{- if . -}}
app.kubernetes.io/name: signalman-shard
signalman.dev/shard: {{ . | quote }}
{{- else -}}
app.kubernetes.io/name: signalman
{{- end }}
{{- end }}

{{/* The Pods of all Deployments. */}}
{{- define "signalman.allPods" -}}
matchExpressions:
  - { key: app.kubernetes.io/name, operator: In, values: [signalman, signalman-shard] }
{{- end }}

{{/* The image. As in Docker, the first part of its name is a registry if it has a dot or a port, or is localhost. */}}
{{- define "signalman.image" -}}
{{- if not (regexMatch "^([^/]*[.:][^/]*|localhost)/" .Values.image.repository) -}}
{{- $mirror := ((.Values.global).cattle).systemDefaultRegistry | default "" | toString -}}
{{- /* Rancher Prime's default is the vendor's own registry, to which nobody can copy the image. */ -}}
{{- if regexMatch `(?i)^([\w-]+\.)*(rancher|suse)\.(com|io|cn)(:\d+)?(/|$)` $mirror }}{{ $mirror = "" }}{{ end -}}
{{- with or $mirror (.Values.global).imageRegistry .Values.image.registry -}}
{{ toString . | trimSuffix "/" }}/
{{- end -}}
{{- end -}}
{{- $tag := .Values.image.tag | default .Chart.AppVersion -}}
{{- with .Values.image.digest }}{{ $tag = print (regexReplaceAll "@.*" $tag "") "@" . }}{{ end -}}
{{ .Values.image.repository }}:{{ $tag }}
{{- end }}

{{/* What comes before the name of a value in `--set`: nothing, or in a subchart its name or alias and a dot. */}}
{{- define "signalman.valuePrefix" -}}
{{- /* The path is parent/charts/ALIAS/templates, with one more charts/ALIAS for each level. */ -}}
{{- range splitList "/" .Template.BasePath | rest | initial | chunk 2 }}{{ last . }}.{{ end -}}
{{- end }}

{{/* The values of the host that stands in place of GitHub, with its `name`, as JSON. Empty if there is none. */}}
{{- define "signalman.otherHost" -}}
{{- $host := dict -}}
{{- range $name := list "gitea" "gitlab" -}}
{{- $values := get $.Values $name | default dict -}}
{{- if $values.apiUrl }}{{ $host = merge (dict "name" $name) $values }}{{ end -}}
{{- end -}}
{{- toJson $host -}}
{{- end }}

{{/* "true" if Signalman gets GitHub credentials of its own, or else "". */}}
{{- define "signalman.hasGitHub" -}}
{{- if and .Values.github.enabled (not (include "signalman.otherHost" . | fromJson)) }}true{{ end -}}
{{- end }}

{{/* "true" if Signalman has an account on any git host, or else "". */}}
{{- define "signalman.hasGitHost" -}}
{{- if or .Values.github.enabled (include "signalman.otherHost" . | fromJson) }}true{{ end -}}
{{- end }}

{{/* "true" if `lookup` works, or else "". It finds kube-system unless Helm runs without a cluster. */}}
{{- define "signalman.seesCluster" -}}
{{- if lookup "v1" "Namespace" "" "kube-system" }}true{{ end -}}
{{- end }}

{{/* "true" if the cluster is known to lack `namespace`, or else "". Helm may create the release's own after it has rendered. */}}
{{- define "signalman.lacksNamespace" -}}
{{- if and (ne .namespace .root.Release.Namespace) (include "signalman.seesCluster" .root) -}}
{{- if not (lookup "v1" "Namespace" "" .namespace) }}true{{ end -}}
{{- end -}}
{{- end }}

{{/* The variables of `run` that extraEnv does not replace, by name, as JSON. */}}
{{- define "signalman.variables" -}}
{{- $values := .root.Values -}}
{{- $variables := dict "PORT" "3000" "OPS_PORT" "9090" "LOG_LEVEL" $values.logLevel -}}
{{- with .shard }}{{ $_ := set $variables "SIGNALMAN_SHARD_ID" . }}{{ end -}}
{{- with $values.name }}{{ $_ := set $variables "SIGNALMAN_NAME" . }}{{ end -}}
{{- with ($values.board).url }}{{ $_ := set $variables "SIGNALMAN_BOARD_URL" . }}{{ end -}}
{{- with $values.repositoryPolicy }}{{ $_ := set $variables "REPOSITORY_POLICY" (join "," .) }}{{ end -}}
{{- with ($values.workloads).workspaces }}{{ $_ := set $variables "SIGNALMAN_WORKLOAD_WORKSPACES" (join "," .) }}{{ end -}}
{{- with ($values.workloads).rancherUrl }}{{ $_ := set $variables "SIGNALMAN_RANCHER_URL" . }}{{ end -}}
{{- if ($values.workloads).rancherTokenSecretName }}{{ $_ := set $variables "SIGNALMAN_RANCHER_TOKEN_FILE" "/etc/signalman/workloads/token" }}{{ end -}}
{{- if ($values.workloads).kubeconfigSecretName }}{{ $_ := set $variables "SIGNALMAN_WORKLOAD_KUBECONFIG" "/etc/signalman/workloads/kubeconfig" }}{{ end -}}
{{- with $values.proxy.https }}{{ $_ := set $variables "HTTPS_PROXY" . }}{{ end -}}
{{- with $values.proxy.http }}{{ $_ := set $variables "HTTP_PROXY" . }}{{ end -}}
{{- with $values.proxy.exclude }}{{ $_ := set $variables "NO_PROXY" (join "," .) }}{{ end -}}
{{- if include "signalman.hasGitHub" .root }}{{ $_ := set $variables "RESTART_ON" "/etc/signalman/github" }}{{ end -}}
{{- if $values.certificateAuthorities.configMapName -}}
{{- $_ := set $variables "NODE_EXTRA_CA_CERTS" (printf "/etc/signalman/authorities/%s" $values.certificateAuthorities.key) -}}
{{- end -}}
{{- range $values.extraEnv }}{{ $_ := unset $variables .name }}{{ end -}}
{{- merge (deepCopy $values.env) $variables | toJson -}}
{{- end }}
