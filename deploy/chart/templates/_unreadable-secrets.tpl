{{/* The notes' lines about the Secrets that the values name and that Signalman cannot use, as a JSON list. */}}
{{- define "signalman.unreadableSecrets" -}}
{{- $values := include "signalman.values" . | fromJson -}}
{{- $lines := list -}}
{{- $secrets := dict -}}
{{- range $object := include "signalman.wantedNotifications" . | fromJson -}}
  {{- range include "signalman.secretReferences" $object.spec | fromJsonArray -}}
    {{- $namespace := $object.metadata.namespace | default .namespace -}}
    {{- if not $namespace -}}
      {{- $lines = append $lines (printf "%s names the Secret %s without a namespace, which a ClusterNotification needs. Add `namespace` beside the Secret's name." $object.place .name) -}}
    {{- else if and .namespace (ne .namespace $namespace) -}}
      {{- $lines = append $lines (printf "%s names the Secret %s/%s, but may use only those in %s. Create it there, and remove `namespace` beside its name." $object.place .namespace .name $namespace) -}}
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
{{- $needed := $allowed -}}
{{- $forbidden := list -}}
{{- range $id, $secret := $secrets -}}
  {{- if not (or (has "*" $allowed) (has .namespace $allowed)) -}}
    {{- $forbidden = append $forbidden (printf "the Secret %s of %s" $id .place) -}}
    {{- $needed = append $needed .namespace | uniq -}}
  {{- end -}}
  {{- if include "signalman.seesCluster" $ -}}
    {{- $question := dict "root" $ "secret" $secret "requireLabel" $values.secrets.requireLabel -}}
    {{- $lines = concat $lines (include "signalman.secretFaults" $question | fromJsonArray) -}}
  {{- end -}}
{{- end -}}
{{- /* One remedy has all namespaces, because each --set replaces the whole list. It comes last, because they must exist. */ -}}
{{- if $forbidden -}}
  {{- $remedy := printf "Upgrade with: --reset-then-reuse-values --set 'secrets.namespaces={%s}'" (join "," $needed) -}}
  {{- $lines = append $lines (printf "Signalman may not read %s, because secrets.namespaces is %s.\n    %s" (join " or " $forbidden) (toJson $allowed) $remedy) -}}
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

{{/* Lines about what the cluster lacks of one `secret`, as a JSON list. Their commands work in this order. */}}
{{- define "signalman.secretFaults" -}}
{{- $secret := .secret -}}
{{- $subject := printf "The Secret %s/%s of %s" $secret.namespace $secret.name $secret.place -}}
{{- $arguments := printf "%s --namespace %s" $secret.name $secret.namespace -}}
{{- $stored := lookup "v1" "Secret" $secret.namespace $secret.name -}}
{{- $lines := list -}}
{{- if include "signalman.lacksNamespace" (dict "root" .root "namespace" $secret.namespace) -}}
  {{- $lines = append $lines (printf "A Secret's namespace does not exist: kubectl create namespace %s" $secret.namespace) -}}
{{- end -}}
{{- if $stored -}}
  {{- range $secret.keys -}}
    {{- if not (hasKey ($stored.data | default dict) .) -}}
      {{- $patch := dict "stringData" (dict . "VALUE") | toJson -}}
      {{- $lines = append $lines (printf "%s has no key %q: kubectl patch secret %s --patch '%s'" $subject . $arguments $patch) -}}
    {{- end -}}
  {{- end -}}
{{- else -}}
  {{- $command := print "kubectl create secret generic " $arguments -}}
  {{- range $secret.keys }}{{ $command = printf "%s --from-literal=%s=VALUE" $command . }}{{ end -}}
  {{- $lines = append $lines (printf "%s does not exist: %s" $subject $command) -}}
{{- end -}}
{{- if and .requireLabel (include "signalman.lacksLabel" $stored) -}}
  {{- $lines = append $lines (printf "%s needs a label: kubectl label secret %s --overwrite signalman.dev/secret=true" $subject $arguments) -}}
{{- end -}}
{{- toJson $lines -}}
{{- end }}

{{/* "true" if a Secret is not labelled for Signalman, or else "". */}}
{{- define "signalman.lacksLabel" -}}
{{- if ne (dig "metadata" "labels" "signalman.dev/secret" "" . | lower) "true" }}true{{ end -}}
{{- end }}
