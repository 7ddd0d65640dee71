{{/* "true" if `secret` has a reserved type or belongs to a Cluster, or else "". No release has used such a Secret without the label. */}}
{{- define "signalman.isClusterCredential" -}}
{{- $secret := .secret -}}
{{- $reserved := `^(kubernetes\.io/service-account-token$|([^/]*\.)?(bootstrap\.kubernetes\.io|cattle\.io|cluster\.x-k8s\.io|helm\.sh)/)` -}}
{{- $isCredential := regexMatch $reserved (toString $secret.type) -}}
{{- range $secret.metadata.ownerReferences -}}
  {{- $isCredential = or $isCredential (and (eq .kind "Cluster") (regexMatch $reserved .apiVersion)) -}}
{{- end -}}
{{- if .root.Capabilities.APIVersions.Has "fleet.cattle.io/v1alpha1/Cluster" -}}
  {{- if not (hasKey .cache "clusters") }}{{ $_ := set .cache "clusters" (lookup "fleet.cattle.io/v1alpha1" "Cluster" "" "").items }}{{ end -}}
  {{- range .cache.clusters -}}
    {{- $id := print ((.spec).kubeConfigSecretNamespace | default .metadata.namespace) "/" ((.spec).kubeConfigSecret | default "") -}}
    {{- $isCredential = or $isCredential (eq $id (print $secret.metadata.namespace "/" $secret.metadata.name)) -}}
  {{- end -}}
{{- end -}}
{{- if $isCredential }}true{{ end -}}
{{- end }}

{{/* "true" if a text may be a kubeconfig, or else "". Templates cannot unpack gzip, so compressed data counts as one. */}}
{{- define "signalman.isKubeconfig" -}}
{{- $hasKind := regexMatch `\bkind[\\"'\s]*:[\\"'\s]*Config\b` . -}}
{{- $hasFields := regexMatch `(?s)\b(clusters|users|contexts)[\\"'\s]*:.*\b(server|user|current-context)[\\"'\s]*:` . -}}
{{- if or $hasKind $hasFields (hasPrefix "H4sI" (b64enc .)) }}true{{ end -}}
{{- end }}

{{/* What Fleet uses `secret` for, such as "GitRepo shop", or else "". `cache` is a map that saves repeated lookups. */}}
{{- define "signalman.credentialsOwner" -}}
{{- $name := .secret.metadata.name -}}
{{- $namespace := .secret.metadata.namespace -}}
{{- $owner := "" -}}
{{- /* The content only suggests this, so such a Secret may be in use. */ -}}
{{- range .secret.data -}}
  {{- if or (include "signalman.isKubeconfig" (b64dec .)) (include "signalman.isKubeconfig" (b64dec . | nospace | b64dec)) -}}
    {{- $owner = "what may be a cluster" -}}
  {{- end -}}
{{- end -}}
{{- /* Fleet uses these names if a GitRepo specifies none. */ -}}
{{- if has $name (list "gitcredential" "ocistorage" "gitjob-webhook") }}{{ $owner = "GitRepos that do not specify a Secret" }}{{ end -}}
{{- if regexMatch "^(cattle-)?fleet-([a-z]+-)?system$" $namespace }}{{ $owner = "Fleet" }}{{ end -}}
{{- /* A field such as clientSecretName, a list such as allowedClientSecretNames, or a secretRef. */ -}}
{{- $field := printf `"\w*[sS]ecret\w*":(\{"name":|\[[^\]]*)?"%s"` (regexQuoteMeta $name) -}}
{{- range $kind := list "Policy" "GitRepoRestriction" "ImageScan" "HelmOp" "GitRepo" -}}
  {{- if $.root.Capabilities.APIVersions.Has (print "fleet.cattle.io/v1alpha1/" $kind) -}}
    {{- $key := print $kind " " $namespace -}}
    {{- if not (hasKey $.cache $key) }}{{ $_ := set $.cache $key (lookup "fleet.cattle.io/v1alpha1" $kind $namespace "").items }}{{ end -}}
    {{- range get $.cache $key -}}
      {{- /* Some kinds have no spec. Helm values name Secrets in other clusters. */ -}}
      {{- if regexMatch $field (omit (.spec | default .) "metadata" "helm" "targets" | toJson) -}}
        {{- $owner = print $kind " " (include "signalman.word" .metadata.name) -}}
      {{- end -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- $owner -}}
{{- end }}
