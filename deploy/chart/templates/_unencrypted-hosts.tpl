{{/*
The hosts that get credentials over http:// both today and after this revision, and that are probably public and not allowed, as a
JSON list. A template cannot resolve a name, so `doctor` finds the others. The argument is the context of signalman.checkUpgrade.
*/}}
{{- define "signalman.unencryptedHosts" -}}
{{- $values := .root.Values -}}
{{- $variables := list $values.env.SIGNALMAN_ALLOW_EGRESS -}}
{{- range $values.extraEnv }}{{ if eq .name "SIGNALMAN_ALLOW_EGRESS" }}{{ $variables = append $variables .value }}{{ end }}{{ end -}}
{{- $allowed := regexSplit `[,\s]+` (concat ($values.egress.allow | default list) (compact $variables) | join "," | lower) -1 | compact -}}
{{- $privateAddress := `^(10|127|192\.168|169\.254|172\.(1[6-9]|2\d|3[01])|100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7]))\.[\d.]+$` -}}
{{- $internalName := `^[^.]*$|\.(svc|local|localhost|localdomain|internal|intranet|lan|home|corp|private|arpa)$` -}}
{{- $hosts := list -}}
{{- range $live := .live -}}
  {{- $today := include "signalman.specsInEffect" $live | fromJsonArray | include "signalman.httpHosts" | fromJsonArray -}}
  {{- $next := (get $.wanted (include "signalman.nameOf" $live) | default dict).spec | default $live.spec -}}
  {{- $afterwards := ternary $today (include "signalman.httpHosts" $next | fromJsonArray) (eq (toJson $next) (toJson $live.spec)) -}}
  {{- if include "signalman.isRemoved" (dict "root" $.root "live" $live "wanted" $.wanted) }}{{ $afterwards = list }}{{ end -}}
  {{- range $host := $today -}}
    {{- $isKept := or (regexMatch $privateAddress $host) (regexMatch $internalName $host) -}}
    {{- range $allowed -}}
      {{- $isKept = or $isKept (hasSuffix (print "." (trimAll "*." .)) (print "." $host)) (include "signalman.isInRange" (list $host .)) -}}
    {{- end -}}
    {{- /* SERVICE.NAMESPACE is a name inside the cluster. */ -}}
    {{- if and (not $isKept) (regexMatch `^[^.]+\.[^.]+$` $host) }}{{ $isKept = lookup "v1" "Namespace" "" (splitList "." $host | last) }}{{ end -}}
    {{- if and (has $host $afterwards) (not $isKept) }}{{ $hosts = append $hosts $host }}{{ end -}}
  {{- end -}}
{{- end -}}
{{- uniq $hosts | toJson -}}
{{- end }}

{{/* The host of each literal http:// URL that has `auth` beside it, at any depth of a value, as a JSON list. */}}
{{- define "signalman.httpHosts" -}}
{{- $hosts := list -}}
{{- if and (kindIs "map" .) .auth -}}
  {{- with regexFind `^http://[-.a-z0-9]+(:\d+)?([/?#]|$)` (or .url .apiUrl | toString | lower) -}}
    {{- $hosts = list (trimPrefix "http://" . | regexFind `^[-.a-z0-9]+` | trimSuffix ".") -}}
  {{- end -}}
{{- end -}}
{{- range $value := . -}}
  {{- if or (kindIs "map" $value) (kindIs "slice" $value) }}{{ $hosts = concat $hosts (include "signalman.httpHosts" $value | fromJsonArray) }}{{ end -}}
{{- end -}}
{{- toJson $hosts -}}
{{- end }}

{{/* "true" if the first element of a list is an IPv4 address in the CIDR range that is the second, or else "". */}}
{{- define "signalman.isInRange" -}}
{{- if regexMatch `^(\d+\.){3}\d+ (\d+\.){3}\d+/([12]?\d|3[0-2])$` (join " " .) -}}
  {{- $size := 1 -}}
  {{- range until (splitList "/" (last .) | last | atoi | sub 32 | int) }}{{ $size = mul $size 2 }}{{ end -}}
  {{- $networks := list -}}
  {{- range . -}}
    {{- $number := 0 -}}
    {{- range splitList "/" . | first | splitList "." }}{{ $number = add (mul $number 256) (atoi .) }}{{ end -}}
    {{- $networks = append $networks (div $number $size) -}}
  {{- end -}}
  {{- if eq (first $networks) (last $networks) }}true{{ end -}}
{{- end -}}
{{- end }}
