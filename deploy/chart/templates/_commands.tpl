{{/*
A command, or a part of one, that is safe to paste into a POSIX shell. Every command with a value in it is built here.

The argument is a list. A string is an operand. A nested list is an option, with its value if it has one: (list "--namespace" $name).
An option that ends with "=" is joined to its value. Only the chart's own text may be the first element of a nested list.
*/}}
{{- define "signalman.command" -}}
{{- $words := list -}}
{{- $isSafe := true -}}
{{- range . -}}
  {{- $option := "" -}}
  {{- $values := list . -}}
  {{- if kindIs "slice" . }}{{ $option = first . }}{{ $values = rest . }}{{ end -}}
  {{- range $values -}}
    {{- /* Quotes do not stop a program from reading an option, or a terminal from acting on a control character. */ -}}
    {{- if or (regexMatch `[\p{C}\p{Zl}\p{Zp}]` (toString .)) (and (hasPrefix "-" (toString .)) (not (hasSuffix "=" $option))) -}}
      {{- $isSafe = false -}}
    {{- end -}}
  {{- end -}}
  {{- $arguments := ternary (list (print $option (first $values))) (concat (compact (list $option)) $values) (hasSuffix "=" $option) -}}
  {{- range $arguments }}{{ $words = append $words (include "signalman.word" .) }}{{ end -}}
{{- end -}}
{{- ternary (join " " $words) "# No command is shown, because a value starts with a dash or contains a control character." $isSafe -}}
{{- end }}

{{/* A value as one shell word on one line, in single quotes if it needs them. Sentences use it too, so that no value can add a line. */}}
{{- define "signalman.word" -}}
{{- $text := regexReplaceAll `[\p{C}\p{Zl}\p{Zp}]` (toString .) "?" -}}
{{- if regexMatch `^[\w@%+:,./-][\w@%+=:,./-]*$` $text }}{{ $text }}{{ else }}'{{ replace "'" `'\''` $text }}'{{ end -}}
{{- end }}

{{/* A list of values for a sentence. */}}
{{- define "signalman.words" -}}
{{- range $index, $value := . }}{{ if $index }}, {{ end }}{{ include "signalman.word" $value }}{{ end -}}
{{- end }}
