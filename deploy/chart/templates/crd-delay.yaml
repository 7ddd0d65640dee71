{{- /*
The API server serves a new CRD after a moment, and without `--wait` Helm would create the first Notification before that.
Helm runs hooks one after the other, so these empty ones delay it by about two seconds. A Job would depend on the image.
*/}}
{{- $isServed := .Capabilities.APIVersions.Has "signalman.dev/v1alpha1/ClusterNotification" }}
{{- if and (not $isServed) (include "signalman.wantedNotifications" . | fromJson) (include "signalman.seesCluster" .) }}
{{- $hook := dict "helm.sh/hook" "post-install,post-upgrade" "helm.sh/hook-weight" "-1" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded,hook-failed" }}
{{- range until 5 }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: signalman-crd-delay-{{ . }}
  {{- include "signalman.metadata" (dict "root" $ "annotations" $hook) | nindent 2 }}
{{- end }}
{{- end }}
