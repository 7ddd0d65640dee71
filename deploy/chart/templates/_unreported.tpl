{{/* The notes' lines about what will not be reported, as a JSON list. `all` is signalman.notificationsAfterwards. */}}
{{- define "signalman.unreported" -}}
{{- $values := include "signalman.values" .root | fromJson -}}
{{- $install := $values.clusterNotification -}}
{{- $lines := list -}}
{{- if eq (toString (include "signalman.aliased" .root | fromJson).replicaCount) "0" -}}
  {{- /* The remedy changes the names that are set, because the other one would contradict them. */ -}}
  {{- $assignments := list -}}
  {{- range $name, $count := pick $values "replicaCount" "replicas" -}}
    {{- if eq (toString $count) "0" }}{{ $assignments = append $assignments (print $name "=2") }}{{ end -}}
  {{- end -}}
  {{- $flags := include "signalman.upgradeFlags" (list .root (join (print "," (include "signalman.valuePrefix" .root)) $assignments)) -}}
  {{- $lines = append $lines (print "Nothing is reported, because there are 0 replicas. Upgrade with: " $flags) -}}
{{- end -}}
{{- $isAuto := eq (toString .root.Values.clusterNotification.enabled) "auto" -}}
{{- $enable := include "signalman.upgradeFlags" (list .root "clusterNotification.enabled=true") -}}
{{- if and $isAuto (not $install.enabled) (contains `"webhook":` (toJson $install.spec)) -}}
  {{- $lines = append $lines (print "Nothing is reported to the webhook in clusterNotification.spec, because clusterNotification is disabled. Upgrade with: " $enable) -}}
{{- else if not .all -}}
  {{- $remedy := "Add one to the `notifications` value. For examples, run `signalman recipe`." -}}
  {{- if include "signalman.hasGitHost" .root -}}
    {{- $flags := ternary (include "signalman.upgradeFlags" (list .root "recommended=byApp")) $enable $isAuto -}}
    {{- $remedy = print "To get commit statuses and pull request comments in fleet-default and fleet-local, upgrade with: " $flags -}}
  {{- end -}}
  {{- $lines = append $lines (print "There is no Notification yet, so nothing is reported. " $remedy) -}}
{{- end -}}
{{- $lines = append $lines (include "signalman.silence" .all) -}}
{{- if and $install.enabled (include "signalman.hasGitHost" .root) -}}
  {{- $lines = append $lines (include "signalman.lostDefaults" .all) -}}
{{- end -}}
{{- if not (include "signalman.hasGitHub" .root) -}}
  {{- $lines = concat $lines (include "signalman.withoutAccount" .all | fromJsonArray) -}}
{{- end -}}
{{- $home := .root.Release.Namespace -}}
{{- range .all -}}
  {{- if and .place (eq (toString .metadata.namespace) $home) (not (include "signalman.isWorkspace" $.root)) -}}
    {{- $lines = append $lines (printf "%s covers only the GitRepos in Signalman's own namespace. Set its metadata.namespace to the namespace of your GitRepos, such as fleet-default." .place) -}}
  {{- end -}}
{{- end -}}
{{- compact $lines | toJson -}}
{{- end }}

{{/* Lines for the given objects' destinations that need Signalman's own GitHub account, as a JSON list. */}}
{{- define "signalman.withoutAccount" -}}
{{- $defaults := list -}}
{{- range . }}{{ if eq .kind "ClusterNotification" }}{{ $defaults = append $defaults .metadata.name }}{{ end }}{{ end -}}
{{- $lines := list -}}
{{- range $object := . -}}
  {{- /* An override may inherit an account. */ -}}
  {{- $isOverride := and (eq .kind "Notification") (or .spec.overrides (has .metadata.name $defaults)) -}}
  {{- range .spec.destinations -}}
    {{- if and $object.place (not $isOverride) (kindIs "map" .github) (not .github.auth) -}}
      {{- $lines = append $lines (printf "%s has the destination %s on GitHub, but this installation has no GitHub credentials. Set github.auth on the destination, or use gitea or gitlab with apiUrl and auth." $object.place (include "signalman.word" .name)) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- toJson $lines -}}
{{- end }}

{{/* "true" if the release's namespace is known to have Clusters of Fleet's, or else "". */}}
{{- define "signalman.isWorkspace" -}}
{{- if .Capabilities.APIVersions.Has "fleet.cattle.io/v1alpha1/Cluster" -}}
{{- if (lookup "fleet.cattle.io/v1alpha1" "Cluster" .Release.Namespace "").items }}true{{ end -}}
{{- end -}}
{{- end }}

{{/*
The destinations of a spec and of its targets, as a JSON list. Each has `suspend` if anything around it is suspended.
The history is left out, because it tells nobody.
*/}}
{{- define "signalman.destinations" -}}
{{- $found := list -}}
{{- range $level := prepend (.targets | default list) . -}}
  {{- range $level.destinations -}}
    {{- if not (hasKey . "history") -}}
      {{- $found = append $found (set (deepCopy .) "suspend" (or .suspend $level.suspend $.suspend)) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- toJson $found -}}
{{- end }}

{{/* A line if none of the given objects sends anything, or else "". */}}
{{- define "signalman.silence" -}}
{{- $maySend := false -}}
{{- $suspended := list -}}
{{- range $object := . -}}
  {{- /* An override may resume what it inherits. */ -}}
  {{- if and (eq .kind "Notification") (not .spec.suspend) (contains `"suspend":false` (toJson .spec)) }}{{ $maySend = true }}{{ end -}}
  {{- range include "signalman.destinations" .spec | fromJsonArray -}}
    {{- if not .suspend -}}
      {{- $maySend = true -}}
    {{- else if $object.place -}}
      {{- $suspended = append $suspended (print $object.place ".spec") -}}
    {{- else -}}
      {{- $suspended = append $suspended (print "the " (include "signalman.nameOf" $object)) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- if and $suspended (not $maySend) -}}
Nothing is reported, because every destination is suspended. Remove `suspend: true` from {{ uniq $suspended | join " or " }}.
{{- else if and . (not $maySend) -}}
Nothing is reported, because no Notification has a Git host or a webhook as a destination. Add one to the `notifications` value. For examples, run `signalman recipe`.
{{- end -}}
{{- end }}

{{/* A line if the status or the comment is gone from the values, and no other ClusterNotification has it, or else "". */}}
{{- define "signalman.lostDefaults" -}}
{{- $types := list -}}
{{- range . -}}
  {{- if eq .kind "ClusterNotification" -}}
    {{- range include "signalman.destinations" .spec | fromJsonArray -}}
      {{- $host := or .github .gitea .gitlab -}}
      {{- if kindIs "map" $host }}{{ $types = concat $types (keys $host) }}{{ end -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- $lost := dict -}}
{{- if not (or (has "commitStatus" $types) (has "checkRun" $types)) -}}
  {{- $_ := set $lost "commit status" "{ name: status, github: { commitStatus: {} } }" -}}
{{- end -}}
{{- if not (has "pullRequestComment" $types) -}}
  {{- $_ := set $lost "pull request comment" "{ name: pr, github: { pullRequestComment: {} } }" -}}
{{- end -}}
{{- if $lost -}}
Signalman will post no {{ keys $lost | sortAlpha | join " and no " }}, because your clusterNotification.spec.destinations replaces the default list.
    Remove that value and move your destinations to the `notifications` value (for examples, run `signalman recipe`), or add to your list:
  {{- range $lost }}
      - {{ . }}
  {{- end -}}
{{- end -}}
{{- end }}

{{/*
"true" if one of the given objects is sure to report every GitRepo, or else "". Templates cannot evaluate selectors, filters and
overrides, so each of those leaves a doubt.
*/}}
{{- define "signalman.reportsEverything" -}}
{{- $overridden := list -}}
{{- range . -}}
  {{- if eq .kind "Notification" }}{{ $overridden = concat $overridden (list .metadata.name .spec.overrides) }}{{ end -}}
{{- end -}}
{{- $isSure := false -}}
{{- range . -}}
  {{- $isNarrowed := or .spec.gitRepos .spec.targets .spec.targetsFrom (has .metadata.name $overridden) -}}
  {{- if and (eq .kind "ClusterNotification") (not $isNarrowed) -}}
    {{- range include "signalman.destinations" .spec | fromJsonArray -}}
      {{- /* A comment needs a pull request, and a preset may be a pager, which is silent about a healthy commit. */ -}}
      {{- $tellsEachCommit := regexMatch `"(commitStatus|checkRun|webhook)":` (toJson .) -}}
      {{- $isFiltered := or .when (hasKey . "events") (contains `"preset":` (toJson .)) -}}
      {{- if and $tellsEachCommit (not $isFiltered) (not .suspend) }}{{ $isSure = true }}{{ end -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- if $isSure }}true{{ end -}}
{{- end }}
