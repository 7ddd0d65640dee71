{{/*
The Secrets that Signalman uses today and could not use after this revision, as a JSON list. Each has `namespace`, `name`, its
`users`, `needsLabel`, `losesAccess`, and an `owner` if it is one of Fleet's. The argument is the context of signalman.checkUpgrade.
*/}}
{{- define "signalman.lostSecrets" -}}
{{- $root := .root -}}
{{- $allowed := $root.Values.secrets.namespaces | default list -}}
{{- $token := printf "%s/%v" $root.Release.Namespace (include "signalman.otherHost" $root | fromJson).secretName -}}
{{- $grants := dict -}}
{{- $cache := dict -}}
{{- $lost := list -}}
{{- range $id, $use := include "signalman.usedSecrets" . | fromJson -}}
  {{- $isAllowed := or (has "*" $allowed) (has .namespace $allowed) (eq $id $token) -}}
  {{- $secret := dict -}}
  {{- if not (and $isAllowed $.requiresLabel) }}{{ $secret = lookup "v1" "Secret" .namespace .name }}{{ end -}}
  {{- $isLabeled := eq (dig "metadata" "labels" "signalman.dev/secret" "" $secret | lower) "true" -}}
  {{- $hasKey := false -}}
  {{- range .keys }}{{ $hasKey = or $hasKey (not .) (hasKey ($secret.data | default dict) .) }}{{ end -}}
  {{- if and $secret $hasKey (not (and $isAllowed $isLabeled)) -}}
    {{- /* "" stands for the whole cluster. */ -}}
    {{- $isReadable := false -}}
    {{- $staysReadable := $isAllowed -}}
    {{- range $scope := list "" .namespace -}}
      {{- if not (hasKey $grants $scope) -}}
        {{- $_ := set $grants $scope (include "signalman.secretGrants" (dict "root" $root "namespace" $scope) | fromJsonArray) -}}
      {{- end -}}
      {{- range get $grants $scope -}}
        {{- if or (not .names) (has $use.name .names) -}}
          {{- $isReadable = true -}}
          {{- $staysReadable = or $staysReadable .stays -}}
        {{- end -}}
      {{- end -}}
    {{- end -}}
    {{- $question := dict "root" $root "secret" $secret "cache" $cache -}}
    {{- $isUsable := or $isLabeled (not (or $.requiresLabel (include "signalman.isClusterCredential" $question))) -}}
    {{- if and $isReadable $isUsable (not (and $isLabeled $staysReadable)) -}}
      {{- $owner := include "signalman.credentialsOwner" $question -}}
      {{- $lost = append $lost (merge (dict "needsLabel" (not $isLabeled) "losesAccess" (not $staysReadable) "owner" $owner) $use) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- toJson $lost -}}
{{- end }}

{{/* The Secrets that are referenced both today and after this revision, by NAMESPACE/NAME, as JSON. Each has its `keys` and `users`. */}}
{{- define "signalman.usedSecrets" -}}
{{- $today := dict -}}
{{- $users := dict -}}
{{- range $live := .live -}}
  {{- $name := include "signalman.nameOf" $live -}}
  {{- $specs := include "signalman.specsInEffect" $live | fromJsonArray -}}
  {{- $references := include "signalman.secretReferences" (list $live.metadata.namespace $specs) | fromJsonArray -}}
  {{- range $references -}}
    {{- $keys := append (dig .id "keys" list $today) .key | uniq -}}
    {{- $_ := set $today .id (dict "namespace" .namespace "name" .name "keys" $keys) -}}
  {{- end -}}
  {{- /* A spec from the values replaces the live one. If it is the same, so is the spec in effect. */ -}}
  {{- $next := (get $.wanted $name | default dict).spec | default $live.spec -}}
  {{- $isReplaced := ne (toJson $next) (toJson $live.spec) -}}
  {{- if not (or $isReplaced (include "signalman.isRemoved" (dict "root" $.root "live" $live "wanted" $.wanted))) -}}
    {{- range $references }}{{ $_ := set $users .id (append (get $users .id | default list) $name) }}{{ end -}}
  {{- end -}}
{{- end -}}
{{- range $name, $object := .wanted -}}
  {{- range include "signalman.secretReferences" (list $object.metadata.namespace $object.spec) | fromJsonArray -}}
    {{- $_ := set $users .id (append (get $users .id | default list) $name) -}}
  {{- end -}}
{{- end -}}
{{- $used := dict -}}
{{- range $id, $secret := $today -}}
  {{- with get $users $id }}{{ $_ := set $used $id (set $secret "users" (uniq .)) }}{{ end -}}
{{- end -}}
{{- toJson $used -}}
{{- end }}

{{/* The specs of a live object that may be in effect, as a JSON list: its own unless that was rejected, and the last valid one. */}}
{{- define "signalman.specsInEffect" -}}
{{- $saved := .status.lastValid | default dict -}}
{{- /* A restore copies the status to a new object, which does not use the saved spec. */ -}}
{{- if ne (toString $saved.uid) (toString .metadata.uid) }}{{ $saved = dict }}{{ end -}}
{{- $isRejected := false -}}
{{- range .status.conditions -}}
  {{- if and (eq .type "Ready") (eq .status "False") -}}
    {{- $isRejected = eq (toString .observedGeneration) (toString $.metadata.generation) -}}
  {{- end -}}
{{- end -}}
{{- $specs := list -}}
{{- with $saved.spec }}{{ $specs = append $specs (fromJson .) }}{{ end -}}
{{- /* A spec that is too large is saved as "". */ -}}
{{- if or (not $isRejected) (and $saved (not $saved.spec)) }}{{ $specs = append $specs .spec }}{{ end -}}
{{- toJson $specs -}}
{{- end }}

{{/*
The references to Secrets at any depth of a value, as a JSON list. Each has `id`, `namespace`, `name` and `key`. The argument is a
list: the object's namespace if it has one, and the value. A name that no Secret can have is left out, because `lookup` fails on it.
*/}}
{{- define "signalman.secretReferences" -}}
{{- $home := first . -}}
{{- $found := list -}}
{{- range $field, $value := last . -}}
  {{- if and (kindIs "map" $value) (regexMatch "[sS]ecretRef$" (toString $field)) -}}
    {{- $namespace := $home | default $value.namespace -}}
    {{- $id := printf "%v/%v" $namespace $value.name -}}
    {{- if regexMatch "^[a-z0-9][-a-z0-9]*/[a-z0-9][-.a-z0-9]*$" $id -}}
      {{- $found = append $found (dict "id" $id "namespace" (toString $namespace) "name" (toString $value.name) "key" ($value.key | default "" | toString)) -}}
    {{- end -}}
  {{- else if or (kindIs "map" $value) (kindIs "slice" $value) -}}
    {{- $found = concat $found (include "signalman.secretReferences" (list $home $value) | fromJsonArray) -}}
  {{- end -}}
{{- end -}}
{{- toJson $found -}}
{{- end }}

{{/*
The live rules that let Signalman read Secrets in `namespace`, or with "" in the whole cluster, as a JSON list. Each has the `names`
to which it is limited. It `stays` if it is the user's own, and not one that this revision replaces.
*/}}
{{- define "signalman.secretGrants" -}}
{{- $api := "rbac.authorization.k8s.io/v1" -}}
{{- $home := .root.Release.Namespace -}}
{{- $identities := list (printf "ServiceAccount %s/signalman" $home) (printf "User system:serviceaccount:%s:signalman" $home) (print "Group system:serviceaccounts:" $home) "Group system:serviceaccounts" -}}
{{- $grants := list -}}
{{- range $binding := (lookup $api (ternary "ClusterRoleBinding" "RoleBinding" (not .namespace)) .namespace "").items -}}
  {{- $isBound := false -}}
  {{- range .subjects -}}
    {{- $name := .name -}}
    {{- if eq .kind "ServiceAccount" }}{{ $name = print (.namespace | default $.namespace) "/" .name }}{{ end -}}
    {{- $isBound = or $isBound (has (print .kind " " $name) $identities) -}}
  {{- end -}}
  {{- if $isBound -}}
    {{- $isEmptied := and (not $.namespace) (eq .metadata.name "signalman-secrets") (include "signalman.isAdopted" (list $.root .)) -}}
    {{- $isCharts := and (has .metadata.name (list "signalman-secrets" "signalman-host-token")) (include "signalman.isOwn" (list $.root .)) -}}
    {{- range (lookup $api .roleRef.kind $.namespace .roleRef.name).rules -}}
      {{- $hasSecrets := and (or (has "" .apiGroups) (has "*" .apiGroups)) (or (has "secrets" .resources) (has "*" .resources)) -}}
      {{- if and $hasSecrets (or (has "get" .verbs) (has "*" .verbs)) -}}
        {{- $grants = append $grants (dict "names" .resourceNames "stays" (not (or $isCharts $isEmptied))) -}}
      {{- end -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- toJson $grants -}}
{{- end }}
