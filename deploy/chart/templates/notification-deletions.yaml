{{- /*
Helm does not track what the hooks of the first install have created. The hooks here make those objects follow the values anyway.
Without a cluster there are none, because the output of `helm template` may be applied as it is.
*/}}
{{- $wanted := include "signalman.wantedNotifications" . | fromJson }}
{{- range $wanted }}
  {{- $isHook := not ($.Capabilities.APIVersions.Has (print "signalman.dev/v1alpha1/" .kind)) }}
  {{- if and $isHook (ne (include "signalman.resourcePolicy" . | lower) "keep") (include "signalman.seesCluster" $) }}
---
{{ include "signalman.deletion" (dict "root" $ "object" . "event" "post-delete") }}
  {{- end }}
{{- end }}
{{- range $live := include "signalman.liveNotifications" . | fromJsonArray }}
  {{- $hookSpec := dig "annotations" "signalman.dev/hook-spec" "" $live.metadata }}
  {{- $entry := get $wanted (include "signalman.nameOf" $live) }}
  {{- if include "signalman.isRemoved" (dict "root" $ "live" $live "wanted" $wanted) }}
    {{- /* Helm itself deletes only what the previous revision contains and has no policy. */}}
    {{- if or $hookSpec (include "signalman.resourcePolicy" $live) }}
---
{{ include "signalman.deletion" (dict "root" $ "object" $live "event" "post-install,post-upgrade") }}
    {{- end }}
  {{- else if and $live.isOwn $hookSpec $entry }}
    {{- $isServerSide := false }}
    {{- range $live.metadata.managedFields }}
      {{- if and (eq .operation "Apply") (not .subresource) }}{{ $isServerSide = true }}{{ end }}
    {{- end }}
    {{- if and (not $isServerSide) (ne $hookSpec (toJson $entry.spec | sha256sum)) }}
      {{- /* Without server-side apply, as in Helm 3, an upgrade adopts an object and does not change it. So it is created anew. */}}
---
{{ include "signalman.deletion" (dict "root" $ "object" $live "event" "pre-install,pre-upgrade") }}
    {{- end }}
  {{- end }}
{{- end }}
