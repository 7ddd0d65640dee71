{{/* The notes' lines about the Secrets that the values name and that Signalman cannot use, as a JSON list. */}}
{{- define "signalman.unreadableSecrets" -}}
{{- $values := include "signalman.values" . | fromJson -}}
{{- $lines := list -}}
{{- $secrets := dict -}}
{{- range $object := include "signalman.wantedNotifications" . | fromJson -}}
  {{- range include "signalman.secretReferences" $object.spec | fromJsonArray -}}
    {{- $namespace := $object.metadata.namespace | default .namespace -}}
    {{- if not (include "signalman.isValidReference" .) -}}
      {{- $found := printf "name %s, namespace %s, key %s" (include "signalman.word" .name) (include "signalman.word" .namespace) (join "," .keys | include "signalman.word") -}}
      {{- $lines = append $lines (printf "%s has an invalid Secret reference: %s. Names can contain lowercase letters, digits, dashes and dots. Keys can also contain uppercase letters and underscores. Correct the reference." $object.place $found) -}}
    {{- else if not $namespace -}}
      {{- $lines = append $lines (printf "%s references the Secret %s without a namespace, which is required in a ClusterNotification. Add `namespace` to the reference." $object.place .name) -}}
    {{- else if and .namespace (ne .namespace $namespace) -}}
      {{- $lines = append $lines (printf "%s references the Secret %s/%s, but can use only Secrets in %s. Create the Secret in that namespace, and remove `namespace` from the reference." $object.place .namespace .name $namespace) -}}
    {{- else -}}
      {{- $id := print $namespace "/" .name -}}
      {{- $keys := concat (dig $id "keys" list $secrets) .keys | uniq -}}
      {{- $_ := set $secrets $id (dict "namespace" $namespace "name" .name "keys" $keys "place" $object.place) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- /* The git host's token has a Role of its own, and its own lines in the notes. */ -}}
{{- with include "signalman.otherHost" . | fromJson -}}
  {{- $_ := unset $secrets (print $.Release.Namespace "/" .secretName) -}}
{{- end -}}
{{- $allowed := $values.secrets.namespaces | default list -}}
{{- /* An entry that is not a namespace's name allows nothing, and Helm could read it as a further value in --set. */ -}}
{{- $needed := list -}}
{{- range $allowed }}{{ if regexMatch "^[-a-z0-9]+$" . }}{{ $needed = append $needed . }}{{ end }}{{ end -}}
{{- $listed := toJson $needed -}}
{{- $forbidden := list -}}
{{- range $id, $secret := $secrets -}}
  {{- if not (or (has "*" $allowed) (has .namespace $allowed)) -}}
    {{- $forbidden = append $forbidden (printf "the Secret %s (used by %s)" $id .place) -}}
    {{- $needed = append $needed .namespace | uniq -}}
  {{- end -}}
  {{- if include "signalman.seesCluster" $ -}}
    {{- $question := dict "root" $ "secret" $secret "requireLabel" $values.secrets.requireLabel -}}
    {{- $lines = concat $lines (include "signalman.secretFaults" $question | fromJsonArray) -}}
  {{- end -}}
{{- end -}}
{{- /* One remedy has all namespaces, because each --set replaces the whole list. It comes last, because they must exist. */ -}}
{{- if $forbidden -}}
  {{- $remedy := print "Upgrade with: " (include "signalman.upgradeFlags" (list . (printf "secrets.namespaces={%s}" (join "," $needed)))) -}}
  {{- $lines = append $lines (printf "Signalman is not allowed to read %s, because secrets.namespaces is %s.\n    %s" (join " or " $forbidden) $listed $remedy) -}}
{{- end -}}
{{- uniq $lines | toJson -}}
{{- end }}

{{/* The references to Secrets at any depth of a value, as a JSON list. Each has `namespace`, `name` and the `keys` that are read. */}}
{{- define "signalman.secretReferences" -}}
{{- $fixedKeys := dict "appSecretRef" (list "appId" "privateKey") "clientCertSecretRef" (list "tls.crt" "tls.key") -}}
{{- $found := list -}}
{{- range $field, $value := . -}}
  {{- if and (kindIs "map" $value) (regexMatch "[sS]ecretRef$" (toString $field)) $value.name -}}
    {{- $keys := get $fixedKeys $field | default (list $value.key) | compact | toStrings -}}
    {{- $found = append $found (dict "namespace" (get $value "namespace" | default "" | toString) "name" (toString $value.name) "keys" $keys) -}}
  {{- else if or (kindIs "map" $value) (kindIs "slice" $value) -}}
    {{- $found = concat $found (include "signalman.secretReferences" $value | fromJsonArray) -}}
  {{- end -}}
{{- end -}}
{{- toJson $found -}}
{{- end }}

{{/* "true" if a Secret could have the names in a reference, or else "". Other text could add values to --set or --from-literal. */}}
{{- define "signalman.isValidReference" -}}
{{- $isValid := and (regexMatch "^[a-z0-9][-.a-z0-9]*$" .name) (regexMatch "^([a-z0-9][-a-z0-9]*)?$" .namespace) -}}
{{- if and $isValid (regexMatch `^[-.\w]*$` (join "" .keys)) }}true{{ end -}}
{{- end }}

{{/* Lines about what the cluster lacks of one `secret`, as a JSON list. Their commands work in this order. */}}
{{- define "signalman.secretFaults" -}}
{{- $secret := .secret -}}
{{- $subject := printf "The Secret %s/%s (used by %s)" $secret.namespace $secret.name $secret.place -}}
{{- $arguments := list $secret.name (list "--namespace" $secret.namespace) -}}
{{- $stored := lookup "v1" "Secret" $secret.namespace $secret.name -}}
{{- $lines := list -}}
{{- if include "signalman.lacksNamespace" (dict "root" .root "namespace" $secret.namespace) -}}
  {{- $command := list "kubectl" "create" "namespace" $secret.namespace -}}
  {{- $lines = append $lines (print "The namespace of a referenced Secret does not exist: " (include "signalman.command" $command)) -}}
{{- end -}}
{{- if $stored -}}
  {{- range $secret.keys -}}
    {{- if not (hasKey ($stored.data | default dict) .) -}}
      {{- $patch := list "--patch" (dict "stringData" (dict . "VALUE") | toJson) -}}
      {{- $command := concat (list "kubectl" "patch" "secret") $arguments (list $patch) -}}
      {{- $lines = append $lines (printf "%s has no key %q: %s" $subject . (include "signalman.command" $command)) -}}
    {{- end -}}
  {{- end -}}
{{- else -}}
  {{- $command := concat (list "kubectl" "create" "secret" "generic") $arguments -}}
  {{- range $secret.keys }}{{ $command = append $command (list "--from-literal=" (print . "=VALUE")) }}{{ end -}}
  {{- $lines = append $lines (printf "%s does not exist: %s" $subject (include "signalman.command" $command)) -}}
{{- end -}}
{{- if and .requireLabel (include "signalman.lacksLabel" $stored) -}}
  {{- $command := concat (list "kubectl" "label" "secret") $arguments (list (list "--overwrite") "signalman.dev/secret=true") -}}
  {{- $lines = append $lines (printf "%s needs a label: %s" $subject (include "signalman.command" $command)) -}}
{{- end -}}
{{- with and $lines (include "signalman.credentialsOwner" (dict "root" .root "namespace" $secret.namespace "name" $secret.name)) -}}
  {{- $lines = list (printf "%s contains the credentials of %s. Do not label or change it, because anyone who can edit a Notification could then send them to any URL. Reference a Secret that only Signalman uses." $subject .) -}}
{{- end -}}
{{- toJson $lines -}}
{{- end }}

{{/* What Fleet uses the Secret `name` in `namespace` for, such as "GitRepo shop", or else "". */}}
{{- define "signalman.credentialsOwner" -}}
{{- /* Fleet uses these two if a GitRepo names no Secret. */ -}}
{{- $owner := ternary "GitRepos that do not specify a Secret" "" (has .name (list "gitcredential" "ocistorage")) -}}
{{- $fields := list "clientSecretName" "helmSecretName" "helmSecretNameForPaths" "ociRegistrySecret" "webhookSecret" "defaultClientSecretName" -}}
{{- range $kind := list "GitRepoRestriction" "HelmOp" "GitRepo" -}}
  {{- if $.root.Capabilities.APIVersions.Has (print "fleet.cattle.io/v1alpha1/" $kind) -}}
    {{- range $object := (lookup "fleet.cattle.io/v1alpha1" $kind $.namespace "").items -}}
      {{- /* A GitRepoRestriction has no spec. */ -}}
      {{- range $fields -}}
        {{- if eq (get ($object.spec | default $object) . | toString) $.name -}}
          {{- $owner = print $kind " " (include "signalman.word" $object.metadata.name) -}}
        {{- end -}}
      {{- end -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- $owner -}}
{{- end }}

{{/* "true" if a Secret is not labelled for Signalman, or else "". */}}
{{- define "signalman.lacksLabel" -}}
{{- if ne (dig "metadata" "labels" "signalman.dev/secret" "" . | lower) "true" }}true{{ end -}}
{{- end }}
