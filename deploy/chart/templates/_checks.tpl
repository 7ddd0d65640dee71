{{/*
Checks that values.schema.json cannot express, such as values that contradict each other. Each error is one line with the remedy.
*/}}
{{- define "signalman.checks" -}}
{{- include "signalman.checkUnsupported" . -}}
{{- $values := .Values -}}
{{- $url := urlParse $values.publicUrl -}}
{{- $other := include "signalman.otherHost" . | fromJson -}}
{{- include "signalman.checkImage" . -}}
{{- include "signalman.checkPods" . -}}
{{- if and ($values.gitea).apiUrl ($values.gitlab).apiUrl -}}
  {{- fail "gitea.apiUrl and gitlab.apiUrl are both set. Set only one, and create a Notification for the other host." -}}
{{- end -}}
{{- if $values.publicUrl -}}
  {{- if $other -}}
    {{- fail (printf "publicUrl and %s.apiUrl are both set, but Signalman receives webhooks only from GitHub. Remove publicUrl." $other.name) -}}
  {{- end -}}
  {{- if not $values.github.enabled -}}
    {{- fail "publicUrl is set, but github.enabled is false. GitHub webhooks require a GitHub App. Remove publicUrl, or set github.enabled=true." -}}
  {{- end -}}
  {{- if and $values.ingress.enabled (not (has $url.path (list "" "/"))) -}}
    {{- fail (printf "publicUrl has the path %s, which the Ingress would not strip. Remove the path, or set ingress.enabled=false and route %s to /api/github/webhooks on the signalman Service yourself." (include "signalman.word" $url.path) (print (trimSuffix "/" $values.publicUrl) "/api/github/webhooks" | include "signalman.word")) -}}
  {{- end -}}
{{- else if or $values.ingress.className $values.ingress.annotations $values.ingress.tlsSecretName -}}
  {{- fail "ingress is configured, but no Ingress is created without publicUrl. Set publicUrl to the URL for GitHub webhooks, such as https://signalman.example.com." -}}
{{- end -}}
{{- if and (has "*" $values.secrets.namespaces) (gt (len $values.secrets.namespaces) 1) -}}
  {{- fail "secrets.namespaces contains both \"*\" and namespace names. Use only \"*\" to allow all namespaces, or list only names." -}}
{{- end -}}
{{- with $values.workloads -}}
  {{- if and .rancherTokenSecretName .kubeconfigSecretName -}}
    {{- fail "workloads.rancherTokenSecretName and workloads.kubeconfigSecretName are both set. Set only one." -}}
  {{- else if and (or .rancherTokenSecretName .kubeconfigSecretName) (not .workspaces) -}}
    {{- fail "workloads specifies a Secret, but no workspaces to read clusters from. Set workloads.workspaces={fleet-default}." -}}
  {{- else if and .workspaces (not .rancherUrl) (not .kubeconfigSecretName) -}}
    {{- fail "workloads.workspaces is set, but no connection to the clusters is configured. Set workloads.rancherUrl or workloads.kubeconfigSecretName." -}}
  {{- end -}}
{{- end -}}
{{- if and (($values.appAlerts).trial).enabled (not $values.appAlerts.enabled) -}}
  {{- fail "appAlerts.trial.enabled is set, but app alerts are disabled. Set appAlerts.enabled=true." -}}
{{- end -}}
{{- if and (eq (toString ($values.crds).install) "false") (include "signalman.seesCluster" .) -}}
  {{- if not (.Capabilities.APIVersions.Has "signalman.dev/v1alpha1/Delivery") -}}
    {{- fail "crds.install is false, but this cluster does not have Signalman's CRDs. Apply them first, or set crds.install=true." -}}
  {{- end -}}
{{- end -}}
{{- if eq (toString $values.enabled) "false" -}}
  {{- fail (printf "enabled is false, but only a parent chart can disable Signalman. Add `condition: %senabled` to the dependency in the parent chart, or remove this value." (include "signalman.valuePrefix" . | default "signalman.")) -}}
{{- end -}}
{{- if and (include "signalman.hasClusterNotification" .) (not (include "signalman.hasGitHost" .)) -}}
  {{- range $values.clusterNotification.spec.destinations -}}
    {{- if and .github (not .github.auth) -}}
      {{- fail (printf "clusterNotification has the destination %s on GitHub, but github.enabled is false. Set gitea.apiUrl or gitlab.apiUrl, replace the destination with a webhook in clusterNotification.spec.destinations, or set github.auth on the destination." (include "signalman.word" .name)) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- include "signalman.checkUpgrade" . -}}
{{- if include "signalman.lacksDefaultWorkspace" . -}}
  {{- fail (printf "secrets.namespaces contains fleet-default, but this cluster has no such namespace. Specify the namespaces of your GitRepos, for example: --set '%ssecrets.namespaces={fleet-local}'" (include "signalman.valuePrefix" .)) -}}
{{- end -}}
{{- end }}

{{/* "true" if secrets.namespaces has fleet-default and the cluster does not, as in a Fleet without Rancher, or else "". */}}
{{- define "signalman.lacksDefaultWorkspace" -}}
{{- if has "fleet-default" .Values.secrets.namespaces -}}
{{- include "signalman.lacksNamespace" (dict "root" . "namespace" "fleet-default") -}}
{{- end -}}
{{- end }}

{{/* Only the last part of the repository is checked, because a colon before it belongs to the registry's port. */}}
{{- define "signalman.checkImage" -}}
{{- $image := .Values.image -}}
{{- $suffix := regexFind "[:@][^/]*$" $image.repository -}}
{{- $remedy := printf "Set image.repository=%s and image.tag" (trimSuffix $suffix $image.repository | include "signalman.word") -}}
{{- $pinned := regexFind "@.*" (print $image.repository ":" $image.tag) | trimPrefix "@" -}}
{{- if and $image.digest $pinned (or $suffix (ne $pinned $image.digest)) -}}
  {{- fail "image.digest is set, but image.tag or image.repository also contains a digest. Specify the digest only in image.digest." -}}
{{- else if and $suffix (not (regexMatch `^[\w.:/@\[\]-]+$` $image.repository)) -}}
  {{- fail (printf "image.repository is %s, which is not a valid image name. Use a name such as registry.example.com/signalman." (include "signalman.word" $image.repository)) -}}
{{- else if regexMatch "@sha[0-9]+$" $suffix -}}
  {{- /* The repository `name@sha256` and a hash as the tag make a valid image. */ -}}
  {{- if not $image.tag -}}
    {{- fail (printf "image.repository is %s, which ends with a digest prefix, but image.tag is empty. Set image.tag to the hash." $image.repository) -}}
  {{- end -}}
{{- else if $suffix -}}
  {{- $tag := regexFind "^:[^@]*" $suffix | trimPrefix ":" | default .Chart.AppVersion -}}
  {{- $digest := regexFind "@.*" $suffix -}}
  {{- fail (printf "image.repository is %s, but it must not include a tag or digest. %s=%q." $image.repository $remedy (print $tag $digest)) -}}
{{- end -}}
{{- end }}

{{/* Rejects what would collide with the chart's own labels, variables, volumes and limits. */}}
{{- define "signalman.checkPods" -}}
{{- range $value := list "commonLabels" "podLabels" -}}
  {{- range $label, $_ := pick (get $.Values $value | default dict) "app.kubernetes.io/name" "signalman.dev/shard" "pod-template-hash" -}}
    {{- fail (printf "%s has the label %s, which selects Signalman's Pods and cannot be changed. Remove it, or use another label." $value $label) -}}
  {{- end -}}
{{- end -}}
{{- $places := dict -}}
{{- range $name, $_ := .Values.env }}{{ $_ := set $places $name (print "env." $name) }}{{ end -}}
{{- range $index, $entry := .Values.extraEnv -}}
  {{- $place := printf "extraEnv[%d] (%s)" $index (include "signalman.word" .name) -}}
  {{- with get $places .name }}{{ fail (printf "%s and %s set the same variable. Remove one of them." . $place) }}{{ end -}}
  {{- if and .value .valueFrom }}{{ fail (printf "%s has both value and valueFrom. Set only one." $place) }}{{ end -}}
  {{- $_ := set $places .name $place -}}
{{- end -}}
{{- range pick $places "PORT" "OPS_PORT" "HOST" "POD_UID" "SIGNALMAN_NAMESPACE" "SIGNALMAN_SHARD_ID" -}}
  {{- fail (printf "%s cannot be changed because the chart manages this variable. Remove it. To configure shards, use the `shards` value." .) -}}
{{- end -}}
{{- $volumes := list -}}
{{- range $index, $volume := .Values.extraVolumes -}}
  {{- if has .name (concat $volumes (list "github" "workloads" "authorities")) -}}
    {{- fail (printf "extraVolumes[%d] has the name %s, which is already in use. Rename the volume. The chart reserves the names github, workloads and authorities." $index (include "signalman.word" .name)) -}}
  {{- end -}}
  {{- $volumes = append $volumes .name -}}
{{- end -}}
{{- range $index, $mount := .Values.extraVolumeMounts -}}
  {{- if not (has .name $volumes) -}}
    {{- fail (printf "extraVolumeMounts[%d] references the volume %s, which is not in extraVolumes. Add the volume to extraVolumes." $index (include "signalman.word" .name)) -}}
  {{- end -}}
{{- end -}}
{{- if and .Values.topologySpreadConstraints (eq (toString .Values.spreadOverNodes) "DoNotSchedule") -}}
  {{- fail "spreadOverNodes is DoNotSchedule, but topologySpreadConstraints replaces it. Remove spreadOverNodes, and add a constraint for kubernetes.io/hostname." -}}
{{- end -}}
{{- $budget := include "signalman.withoutNulls" .Values.podDisruptionBudget | fromJson -}}
{{- if and (hasKey $budget "minAvailable") (hasKey $budget "maxUnavailable") -}}
  {{- fail "podDisruptionBudget.minAvailable and podDisruptionBudget.maxUnavailable are both set. Set only one." -}}
{{- end -}}
{{- end }}
