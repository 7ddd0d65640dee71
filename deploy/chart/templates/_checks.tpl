{{/*
Checks that values.schema.json cannot express, such as values that contradict each other. Each error is one line with the remedy.
*/}}
{{- define "signalman.checks" -}}
{{- $values := include "signalman.values" . | fromJson -}}
{{- $url := urlParse $values.publicUrl -}}
{{- $other := include "signalman.otherHost" . | fromJson -}}
{{- include "signalman.checkImage" . -}}
{{- if and ($values.gitea).apiUrl ($values.gitlab).apiUrl -}}
  {{- fail "gitea.apiUrl and gitlab.apiUrl are both set. Keep one, and write a Notification for the other host (docs/guide/other-hosts.md)." -}}
{{- end -}}
{{- if $values.publicUrl -}}
  {{- if $other -}}
    {{- fail (printf "publicUrl is set, but so is %s.apiUrl: only GitHub's webhooks are received. Leave publicUrl out." $other.name) -}}
  {{- end -}}
  {{- if not $values.github.enabled -}}
    {{- fail "publicUrl is set, but github.enabled is false: GitHub's webhooks need a GitHub App. Leave one of them out." -}}
  {{- end -}}
  {{- if and $values.ingress.enabled (not (has $url.path (list "" "/"))) -}}
    {{- fail (printf "publicUrl has the path %s, which the Ingress would not strip. Remove the path, or set ingress.enabled=false and route %s to /api/github/webhooks of the Service signalman yourself." (include "signalman.word" $url.path) (print (trimSuffix "/" $values.publicUrl) "/api/github/webhooks" | include "signalman.word")) -}}
  {{- end -}}
{{- else if or $values.ingress.className $values.ingress.annotations $values.ingress.tlsSecretName -}}
  {{- fail "ingress has settings, but no Ingress is created without publicUrl. Set publicUrl to where GitHub reaches Signalman, like https://signalman.example.com." -}}
{{- end -}}
{{- if and (has "*" $values.secrets.namespaces) (gt (len $values.secrets.namespaces) 1) -}}
  {{- fail "secrets.namespaces has \"*\" together with other names. Write \"*\" alone for all namespaces, or list only names." -}}
{{- end -}}
{{- /* A Fleet without Rancher may lack fleet-default. */ -}}
{{- if and $values.recommended (has "fleet-default" $values.secrets.namespaces) (include "signalman.seesCluster" .) -}}
  {{- if not (lookup "v1" "Namespace" "" "fleet-default") -}}
    {{- fail "recommended lets Signalman read Secrets in fleet-default, but this cluster has no such namespace. Name the namespaces of your GitRepos, such as: --set 'secrets.namespaces={fleet-local}'" -}}
  {{- end -}}
{{- end -}}
{{- with $values.workloads -}}
  {{- if and .rancherTokenSecretName .kubeconfigSecretName -}}
    {{- fail "workloads.rancherTokenSecretName and workloads.kubeconfigSecretName are both set. Keep one." -}}
  {{- else if and (or .rancherTokenSecretName .kubeconfigSecretName) (not .workspaces) -}}
    {{- fail "workloads has a Secret, but no workspace whose clusters may be read. Set workloads.workspaces={fleet-default}." -}}
  {{- else if and .workspaces (not .rancherUrl) (not .kubeconfigSecretName) -}}
    {{- fail "workloads.workspaces needs a way to its clusters. Set workloads.rancherUrl or workloads.kubeconfigSecretName." -}}
  {{- end -}}
{{- end -}}
{{- if and (($values.appAlerts).trial).enabled (not $values.appAlerts.enabled) -}}
  {{- fail "appAlerts.trial.enabled is set, but there are no alerts of apps to try. Set appAlerts.enabled=true." -}}
{{- end -}}
{{- range list "PORT" "OPS_PORT" "HOST" "POD_UID" "SIGNALMAN_NAMESPACE" "SIGNALMAN_SHARD_ID" -}}
  {{- if hasKey $values.env . -}}
    {{- fail (printf "env.%s cannot be changed: the chart manages this variable. Remove it (to configure shards, use the value shards)." .) -}}
  {{- end -}}
{{- end -}}
{{- if and $values.clusterNotification.enabled (not (include "signalman.hasGitHost" .)) -}}
  {{- range $values.clusterNotification.spec.destinations -}}
    {{- if and .github (not .github.auth) -}}
      {{- fail (printf "clusterNotification has the destination %s on GitHub, but github.enabled is false. Set gitea.apiUrl or gitlab.apiUrl, replace it with a webhook in clusterNotification.spec.destinations, or give it github.auth." (include "signalman.word" .name)) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* Only the last part of the repository is checked, because a colon before it belongs to the registry's port. */}}
{{- define "signalman.checkImage" -}}
{{- $image := .Values.image -}}
{{- $suffix := regexFind "[:@][^/]*$" $image.repository -}}
{{- $remedy := printf "Set image.repository=%s and image.tag" (trimSuffix $suffix $image.repository | include "signalman.word") -}}
{{- if and $suffix (not (regexMatch `^[\w.:/@\[\]-]+$` $image.repository)) -}}
  {{- fail (printf "image.repository is %s, which is not the name of an image. Write one such as registry.example.com/signalman." (include "signalman.word" $image.repository)) -}}
{{- else if regexMatch "@sha[0-9]+$" $suffix -}}
  {{- /* The repository `name@sha256` and a hash as the tag make a valid image. */ -}}
  {{- if not $image.tag -}}
    {{- fail (printf "image.repository is %s, which begins a digest, but image.tag is empty. Set image.tag to the hash." $image.repository) -}}
  {{- end -}}
{{- else if $suffix -}}
  {{- $tag := regexFind "^:[^@]*" $suffix | trimPrefix ":" | default .Chart.AppVersion -}}
  {{- $digest := regexFind "@.*" $suffix -}}
  {{- fail (printf "image.repository is %s, but it must have no tag or digest. %s=%q." $image.repository $remedy (print $tag $digest)) -}}
{{- end -}}
{{- end }}
