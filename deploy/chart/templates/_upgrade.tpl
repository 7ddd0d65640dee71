{{/*
Stops an upgrade that would stop a message which is sent today, or start reporting without being asked. One error lists every step.
The live objects decide, and not the chart's version or .Release.IsUpgrade, because Helm can also adopt an install made with kubectl.
*/}}
{{- define "signalman.checkUpgrade" -}}
{{- with $deployment := lookup "apps/v1" "Deployment" $.Release.Namespace "signalman" -}}
  {{- $hasSafeDefaults := dig "metadata" "annotations" "signalman.dev/safe-defaults" "" $deployment -}}
  {{- $hasLabelFlag := regexMatch `"--require-secret-label(=true)?"` (toJson $deployment.spec) -}}
  {{- $live := include "signalman.liveNotifications" $ | fromJsonArray -}}
  {{- $wanted := include "signalman.wantedNotifications" $ | fromJson -}}
  {{- $context := dict "root" $ "live" $live "wanted" $wanted "requiresLabel" (or $hasSafeDefaults $hasLabelFlag) -}}
  {{- $prefix := include "signalman.valuePrefix" $ -}}
  {{- $steps := list -}}
  {{- $flags := list -}}

  {{- $lostNamespaces := list -}}
  {{- range include "signalman.lostSecrets" $context | fromJsonArray -}}
    {{- $subject := printf "The Secret %s/%s (used by %s)" .namespace .name (join ", " .users) -}}
    {{- if and .needsLabel .owner -}}
      {{- $steps = append $steps (printf "%s has no label, and contains the credentials of %s. Do not label it, because anyone who can edit a Notification could send them to any URL. Create a separate Secret with its own token, give that one the label signalman.dev/secret=true, and reference it instead." $subject .owner) -}}
    {{- else if .needsLabel -}}
      {{- $command := list "kubectl" "label" "secret" .name (list "--namespace" .namespace) "signalman.dev/secret=true" (list "--overwrite") -}}
      {{- $steps = append $steps (printf "%s needs a label. If it is intended for Signalman, run:\n    %s" $subject (include "signalman.command" $command)) -}}
    {{- end -}}
    {{- if .losesAccess -}}
      {{- $steps = append $steps (printf "%s would no longer be readable. Add %s to %ssecrets.namespaces, or remove the reference." $subject .namespace $prefix) -}}
      {{- $lostNamespaces = append $lostNamespaces .namespace -}}
    {{- end -}}
  {{- end -}}

  {{- if not $hasSafeDefaults -}}
    {{- with include "signalman.unaskedClusterNotification" $context -}}
      {{- $steps = append $steps (printf "%s Set %sclusterNotification.enabled to true to allow that, or to false to do without the chart's ClusterNotification." . $prefix) -}}
      {{- /* `false` would delete an object that belongs to the release, so that choice is not made for the user. */ -}}
      {{- if not (include "signalman.liveDefault" $context | fromJson).isOwn -}}
        {{- $flags = append $flags (list "--set" (print $prefix "clusterNotification.enabled=false")) -}}
      {{- end -}}
    {{- end -}}
    {{- with include "signalman.lostLeftover" $context }}{{ $steps = append $steps . }}{{ end -}}
    {{- with include "signalman.newlySkipping" $context | fromJsonArray -}}
      {{- $steps = append $steps (printf "The destinations %s would no longer report a commit for GitRepos that it does not change, so a required check could hang. Set %sclusterNotification.unchanged to report, or to skip to accept that." (include "signalman.words" .) $prefix) -}}
      {{- $flags = append $flags (list "--set" (print $prefix "clusterNotification.unchanged=report")) -}}
    {{- end -}}
    {{- with include "signalman.unencryptedHosts" $context | fromJsonArray -}}
      {{- $steps = append $steps (printf "Credentials are sent over http:// to %s. Signalman no longer does that for a public address. Use https://, or add the hosts to %segress.allow, which also lets tenants use them." (include "signalman.words" .) $prefix) -}}
      {{- $flags = append $flags (list "--set-json" (print $prefix "egress.allow=" (concat ($.Values.egress.allow | default list) . | toJson))) -}}
    {{- end -}}
  {{- end -}}

  {{- $namespaces := concat ($.Values.secrets.namespaces | default list) $lostNamespaces | uniq -}}
  {{- $lacksWorkspace := and $steps (include "signalman.lacksDefaultWorkspace" $) -}}
  {{- if $lacksWorkspace -}}
    {{- $steps = append $steps (printf "This cluster has no namespace fleet-default. Remove it from %ssecrets.namespaces." $prefix) -}}
    {{- $namespaces = without $namespaces "fleet-default" -}}
  {{- end -}}
  {{- if or $lostNamespaces $lacksWorkspace -}}
    {{- $flags = append $flags (list "--set-json" (print $prefix "secrets.namespaces=" (toJson $namespaces))) -}}
  {{- end -}}

  {{- if $steps -}}
    {{- $next := "Then repeat the upgrade." -}}
    {{- if $flags -}}
      {{- $command := include "signalman.command" (prepend $flags (list "--reset-then-reuse-values")) -}}
      {{- $next = print "Then repeat the upgrade. To keep reporting as it is, add these flags, or set the same values in your fleet.yaml or in Rancher:\n    " $command -}}
    {{- end -}}
    {{- fail (printf "This upgrade would change what Signalman reports. Nothing was changed.\n\n- %s\n\n%s" (join "\n- " $steps) $next) -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* The live ClusterNotification that has the name of the chart's, as JSON. Empty if there is none. */}}
{{- define "signalman.liveDefault" -}}
{{- $found := dict -}}
{{- range .live -}}
  {{- if and (eq .kind "ClusterNotification") (eq .metadata.name $.root.Values.clusterNotification.name) }}{{ $found = . }}{{ end -}}
{{- end -}}
{{- toJson $found -}}
{{- end }}

{{/* A sentence if the chart's ClusterNotification would be added or replace another although nobody chose that, or else "". */}}
{{- define "signalman.unaskedClusterNotification" -}}
{{- $name := print "ClusterNotification " .root.Values.clusterNotification.name -}}
{{- $wanted := get .wanted $name -}}
{{- if and $wanted (eq $wanted.place "clusterNotification") (not (include "signalman.clusterNotificationChoice" .root)) -}}
  {{- $live := include "signalman.liveDefault" . | fromJson -}}
  {{- $dropped := list -}}
  {{- range ($live.spec).destinations }}{{ $dropped = append $dropped .name }}{{ end -}}
  {{- range $wanted.spec.destinations }}{{ $dropped = without $dropped .name }}{{ end -}}
  {{- if not $live -}}
The chart would create the {{ $name }}, which reports every GitRepo.
  {{- else if not (or $live.isOwn (include "signalman.isAdopted" (list .root $live))) -}}
The chart would replace your {{ $name }}.
  {{- else if $dropped -}}
The chart would remove the destinations {{ include "signalman.words" $dropped }} from the {{ $name }}. To keep them, add them to clusterNotification.spec.destinations.
  {{- end -}}
{{- end -}}
{{- end }}

{{/* A step if `enabled: false` would delete destinations that the values do not describe, or else "". Earlier charts kept them running. */}}
{{- define "signalman.lostLeftover" -}}
{{- $live := include "signalman.liveDefault" . | fromJson -}}
{{- if and $live (include "signalman.isRemoved" (dict "root" .root "live" $live "wanted" .wanted)) -}}
  {{- $dropped := list -}}
  {{- range prepend ($live.spec.targets | default list) $live.spec -}}
    {{- range .destinations }}{{ $dropped = append $dropped .name | uniq }}{{ end -}}
  {{- end -}}
  {{- $described := include "signalman.installSpec" .root | fromJson -}}
  {{- range prepend ($described.targets | default list) $described -}}
    {{- range .destinations }}{{ $dropped = without $dropped .name }}{{ end -}}
  {{- end -}}
  {{- /* Helm itself deletes an entry that was removed from `notifications`. */ -}}
  {{- if and $dropped (eq (include "signalman.resourcePolicy" $live) "keep") -}}
    {{- $name := $live.metadata.name -}}
clusterNotification.enabled=false would delete the ClusterNotification {{ $name }}, whose destinations {{ include "signalman.words" $dropped }} are not in your values. If you no longer need it, run `{{ include "signalman.command" (list "kubectl" "delete" "clusternotification" $name) }}`. To keep it as your own object, run:
    {{ include "signalman.command" (list "kubectl" "annotate" "clusternotification" $name "meta.helm.sh/release-name-") }}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* The destinations of the chart's ClusterNotification that would begin to skip commits only because of a default, as a JSON list. */}}
{{- define "signalman.newlySkipping" -}}
{{- $values := .root.Values.clusterNotification -}}
{{- $live := include "signalman.liveDefault" . | fromJson -}}
{{- $names := list -}}
{{- if and $live.isOwn (kindIs "invalid" $values.unchanged) (include "signalman.hasClusterNotification" .root) -}}
  {{- range $next := ($values.spec).destinations -}}
    {{- range $live.spec.destinations -}}
      {{- $skips := or $next.unchanged (hasKey . "history") (eq (toString .unchanged) "skip") -}}
      {{- if and (eq (toString .name) (toString $next.name)) (not $skips) }}{{ $names = append $names .name }}{{ end -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- toJson $names -}}
{{- end }}

{{/* "true" if a live object is from deploy/ and Helm now takes that install over, or else "". The argument is a list: the root, and the object. */}}
{{- define "signalman.isAdopted" -}}
{{- $root := first . -}}
{{- $object := last . -}}
{{- if and (eq (dig "metadata" "labels" "app.kubernetes.io/name" "" $object) "signalman") (not (include "signalman.isOwn" .)) -}}
  {{- with lookup "apps/v1" "Deployment" $root.Release.Namespace "signalman" -}}
    {{- if not (include "signalman.isOwn" (list $root .)) }}true{{ end -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/*
"true" if a role or binding is adopted, or else "". The chart then renders it empty, or it would keep its permissions.
The argument is a list: the root, and the object's kind, namespace and name.
*/}}
{{- define "signalman.adopts" -}}
{{- include "signalman.isAdopted" (list (first .) (lookup "rbac.authorization.k8s.io/v1" (index . 1) (index . 2) (index . 3))) -}}
{{- end }}
