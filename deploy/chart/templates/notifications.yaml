{{- range include "signalman.wantedNotifications" . | fromJson }}
---
{{ include "signalman.notification" (dict "root" $ "object" .) }}
{{- end }}
