{{/*
The notes' lines about fields in the value `notifications` that have no effect, as a JSON list. `all` is
signalman.notificationsAfterwards. They are warnings, because values that an earlier release accepted must still upgrade.
*/}}
{{- define "signalman.ignoredFields" -}}
{{- $specFields := list "overrides" "gitRepos" "helmOps" "destinations" "targets" "targetsFrom" "suspend" "timing" "modified" "maxOffline" -}}
{{- /* A manifest from `kubectl get` has these, and they are left out on purpose. */ -}}
{{- $addedFields := list "uid" "resourceVersion" "generation" "creationTimestamp" "deletionTimestamp" "deletionGracePeriodSeconds" "managedFields" "selfLink" "finalizers" "ownerReferences" "generateName" -}}
{{- $defaults := list -}}
{{- range .all }}{{ if eq .kind "ClusterNotification" }}{{ $defaults = append $defaults .metadata.name }}{{ end }}{{ end -}}
{{- $lines := list -}}
{{- range $index, $entry := .root.Values.notifications -}}
  {{- range $field, $_ := omit .metadata "name" "namespace" "labels" "annotations" -}}
    {{- if not (has $field $addedFields) -}}
      {{- $remedy := ternary "Move it to spec." "Use name, namespace, labels or annotations, or remove the field." (has $field $specFields) -}}
      {{- $lines = append $lines (printf "notifications[%d].metadata has the field %s, which is ignored. %s" $index (include "signalman.word" $field) $remedy) -}}
    {{- end -}}
  {{- end -}}
  {{- if and (eq (toString (.spec).overrides) .metadata.name) (not (has .metadata.name $defaults)) -}}
    {{- $lines = append $lines (printf "notifications[%d] overrides nothing: spec.overrides is its own name, %s, and no ClusterNotification has that name. Set it to the name of the ClusterNotification to override, or remove the field." $index .metadata.name) -}}
  {{- end -}}
{{- end -}}
{{- toJson $lines -}}
{{- end }}
