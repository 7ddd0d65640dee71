{{- /* Helm renders the templates in reverse alphabetical order. The checks come first, because the others rely on valid values. */ -}}
{{- include "signalman.checks" . -}}
