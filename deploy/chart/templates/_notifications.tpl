{{/* Identifies an object of either kind, in comparisons and in messages: "Notification fleet-default/slack". */}}
{{- define "signalman.nameOf" -}}
{{ .kind }} {{ with .metadata.namespace }}{{ . }}/{{ end }}{{ .metadata.name }}
{{- end }}

{{/*
The Notifications and ClusterNotifications that the values ask for, by signalman.nameOf, as JSON. Each has `kind`, `metadata` and
`spec`, and its `place` in the values.
*/}}
{{- define "signalman.wantedNotifications" -}}
{{- $values := .Values -}}
{{- $wanted := dict -}}
{{- if include "signalman.hasClusterNotification" . -}}
  {{- /* An uninstall ignores the policy's letter case and keeps the object. An upgrade or a rollback does not, and can delete it. */ -}}
  {{- $metadata := dict "name" $values.clusterNotification.name "annotations" (dict "helm.sh/resource-policy" "Keep") -}}
  {{- $metadata = include "signalman.withCommonMetadata" (dict "root" . "metadata" $metadata) | fromJson -}}
  {{- $spec := include "signalman.installSpec" . | fromJson -}}
  {{- $object := dict "place" "clusterNotification" "kind" "ClusterNotification" "metadata" $metadata "spec" $spec -}}
  {{- $_ := set $wanted (include "signalman.nameOf" $object) $object -}}
{{- end -}}
{{- range $index, $entry := $values.notifications -}}
  {{- $place := printf "notifications[%d]" $index -}}
  {{- include "signalman.checkEntry" (dict "root" $ "place" $place "entry" $entry) -}}
  {{- $metadata := include "signalman.writtenMetadata" $entry.metadata | fromJson -}}
  {{- $metadata = include "signalman.withCommonMetadata" (dict "root" $ "metadata" $metadata) | fromJson -}}
  {{- $object := dict "place" $place "kind" ($entry.kind | default "Notification") "metadata" $metadata "spec" $entry.spec -}}
  {{- $name := include "signalman.nameOf" $object -}}
  {{- with get $wanted $name -}}
    {{- $remedy := printf "Change metadata.name in %s." $place -}}
    {{- if eq .place "clusterNotification" }}{{ $remedy = print $remedy " To use only that entry, set clusterNotification.enabled=false instead." }}{{ end -}}
    {{- fail (printf "%s and %s both define the %s. %s" .place $place $name $remedy) -}}
  {{- end -}}
  {{- $_ := set $wanted $name $object -}}
{{- end -}}
{{- toJson $wanted -}}
{{- end }}

{{/* Refuses an `entry` of the value `notifications` that cannot become an object. The API server checks its spec. */}}
{{- define "signalman.checkEntry" -}}
{{- $shape := "Each entry must be a manifest: { metadata: { name: NAME, namespace: NAMESPACE }, spec: { destinations: [...] } }" -}}
{{- $namespace := (.entry.metadata).namespace -}}
{{- with omit .entry "apiVersion" "kind" "metadata" "spec" "status" -}}
  {{- fail (printf "%s has %s, but the allowed fields are apiVersion, kind, metadata and spec. %s" $.place (keys . | sortAlpha | include "signalman.words") $shape) -}}
{{- end -}}
{{- with pick (.entry.metadata | default dict) "overrides" "gitRepos" "helmOps" "destinations" "targets" "targetsFrom" "suspend" "timing" "modified" "maxOffline" -}}
  {{- fail (printf "%s.metadata has %s, which would be ignored there. Move it to spec." $.place (keys . | sortAlpha | join ", ")) -}}
{{- end -}}
{{- if not (.entry.metadata).name -}}
  {{- fail (printf "%s has no metadata.name. %s" .place $shape) -}}
{{- else if not (hasKey .entry "spec") -}}
  {{- fail (printf "%s has no spec. %s" .place $shape) -}}
{{- else if eq (toString .entry.kind) "ClusterNotification" -}}
  {{- if $namespace -}}
    {{- fail (printf "%s has the namespace %s, but a ClusterNotification is cluster-scoped. Remove metadata.namespace, or set kind: Notification." .place $namespace) -}}
  {{- end -}}
{{- else if not $namespace -}}
  {{- fail (printf "%s has no metadata.namespace. Set it to the namespace of your GitRepos, such as fleet-default, or set kind: ClusterNotification to cover all namespaces." .place) -}}
{{- else if include "signalman.lacksNamespace" (dict "root" .root "namespace" $namespace) -}}
  {{- fail (printf "%s has the namespace %s, which does not exist in this cluster. Use the namespace of your GitRepos, or run: %s" .place $namespace (include "signalman.command" (list "kubectl" "create" "namespace" $namespace))) -}}
{{- end -}}
{{- end }}

{{/* The part of an entry's metadata that people write, as JSON. A manifest from `kubectl get` also has what tools have added. */}}
{{- define "signalman.writtenMetadata" -}}
{{- $annotations := dict -}}
{{- range $name, $value := .annotations -}}
  {{- if not (regexMatch `^(kubectl\.kubernetes\.io/|meta\.helm\.sh/|helm\.sh/hook|signalman\.dev/hook-spec)` $name) -}}
    {{- $_ := set $annotations $name $value -}}
  {{- end -}}
{{- end -}}
{{- set (pick . "name" "namespace" "labels") "annotations" $annotations | toJson -}}
{{- end }}

{{/* The objects of both kinds that the cluster has now, as a JSON list. `isOwn` marks those of this release. */}}
{{- define "signalman.liveNotifications" -}}
{{- $live := list -}}
{{- range $kind := list "ClusterNotification" "Notification" -}}
  {{- /* `lookup` cannot query a kind whose CRD this release is only now installing. */ -}}
  {{- if $.Capabilities.APIVersions.Has (print "signalman.dev/v1alpha1/" $kind) -}}
    {{- range (lookup "signalman.dev/v1alpha1" $kind "" "").items -}}
      {{- $isOwn := include "signalman.isOwn" (list $ .) -}}
      {{- $live = append $live (dict "kind" $kind "metadata" .metadata "spec" (.spec | default dict) "status" (.status | default dict) "isOwn" $isOwn) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- toJson $live -}}
{{- end }}

{{/*
"true" if this revision deletes the `live` object, or else "". `wanted` is signalman.wantedNotifications. `enabled: false` takes
precedence over the policy `keep`, which the chart's ClusterNotification may have from an earlier revision.
*/}}
{{- define "signalman.isRemoved" -}}
{{- $isDefault := and (eq .live.kind "ClusterNotification") (eq .live.metadata.name .root.Values.clusterNotification.name) -}}
{{- $isTurnedOff := and $isDefault (eq (include "signalman.clusterNotificationChoice" .root) "false") -}}
{{- $isUnwanted := and .live.isOwn (not (hasKey .wanted (include "signalman.nameOf" .live))) -}}
{{- if and $isUnwanted (or $isTurnedOff (ne (include "signalman.resourcePolicy" .live) "keep")) }}true{{ end -}}
{{- end }}

{{/* The annotations by which Helm knows the objects of this release, as JSON. */}}
{{- define "signalman.owner" -}}
{{- dict "meta.helm.sh/release-name" .Release.Name "meta.helm.sh/release-namespace" .Release.Namespace | toJson -}}
{{- end }}

{{/* "true" if a live object belongs to this release, or else "". The argument is a list: the root, and the object. */}}
{{- define "signalman.isOwn" -}}
{{- $owner := pick ((last .).metadata.annotations | default dict) "meta.helm.sh/release-name" "meta.helm.sh/release-namespace" -}}
{{- if eq (toJson $owner) (include "signalman.owner" (first .)) }}true{{ end -}}
{{- end }}

{{- define "signalman.resourcePolicy" -}}
{{- dig "annotations" "helm.sh/resource-policy" "" .metadata -}}
{{- end }}

{{/*
The manifest of a wanted `object`. Helm refuses a release that has an object of an unknown kind, and the first install is what
creates the CRDs. So a hook then creates the object afterwards. It is marked as owned by the release, so that the next upgrade
adopts it. A rollback to the first revision needs the hook again, because that revision does not contain the object.
*/}}
{{- define "signalman.notification" -}}
{{- $labels := dict "app.kubernetes.io/name" "signalman" "app.kubernetes.io/managed-by" .root.Release.Service -}}
{{- $annotations := dict -}}
{{- if not (.root.Capabilities.APIVersions.Has (print "signalman.dev/v1alpha1/" .object.kind)) -}}
  {{- $annotations = include "signalman.owner" .root | fromJson -}}
  {{- $_ := set $annotations "helm.sh/hook" "post-install,post-upgrade,post-rollback" -}}
  {{- $_ := set $annotations "signalman.dev/hook-spec" (toJson .object.spec | sha256sum) -}}
{{- end -}}
{{- $metadata := merge (dict "labels" $labels "annotations" $annotations) .object.metadata -}}
{{- if not $metadata.annotations }}{{ $_ := unset $metadata "annotations" }}{{ end -}}
{{- /* The spec is not last, because Helm trims each document, and a body would lose its last line break. */ -}}
apiVersion: signalman.dev/v1alpha1
kind: {{ .object.kind }}
spec:
  {{- toYaml .object.spec | nindent 2 }}
metadata:
  {{- toYaml $metadata | nindent 2 }}
{{- end }}

{{/* A hook that deletes `object` at the `event`. Helm replaces the object with this suspended one, and then deletes that. */}}
{{- define "signalman.deletion" -}}
apiVersion: signalman.dev/v1alpha1
kind: {{ .object.kind }}
metadata:
  {{- $hook := dict "helm.sh/hook" .event "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded,hook-failed" }}
  {{- $metadata := set (pick .object.metadata "name" "namespace") "annotations" $hook }}
  {{- include "signalman.withCommonMetadata" (dict "root" .root "metadata" $metadata) | fromJson | toYaml | nindent 2 }}
spec:
  suspend: true
  destinations: [{ name: deleted, history: {} }]
{{- end }}
