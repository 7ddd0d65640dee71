{{- $board := .Values.board | default dict -}}
{{- $pod := dict "root" . "selector" "app.kubernetes.io/name: signalman-board" -}}
{{- if $board.enabled }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: signalman-board
  namespace: {{ .Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: signalman-board
  template:
    metadata:
      {{- include "signalman.podMetadata" $pod | nindent 6 }}
    spec:
      serviceAccountName: signalman-board
      {{- include "signalman.podSettings" $pod | nindent 6 }}
      containers:
        - name: board
          image: {{ include "signalman.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [board, --host=0.0.0.0, --port=8080, --all-namespaces]
          {{- $env := include "signalman.extraEnv" . | fromJsonArray }}
          {{- with .Values.env.AGENT_CHECKIN_INTERVAL }}
          {{- $env = prepend $env (dict "name" "AGENT_CHECKIN_INTERVAL" "value" (toString .)) }}
          {{- end }}
          {{- with $env }}
          env:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
          ports:
            - name: page
              containerPort: 8080
          readinessProbe:
            httpGet:
              path: /healthz
              port: page
            initialDelaySeconds: 5
            periodSeconds: 5
            timeoutSeconds: 5
          {{- with $board.resources }}
          resources:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- include "signalman.containerSecurity" . | nindent 10 }}
          {{- with .Values.extraVolumeMounts }}
          volumeMounts:
            {{- toYaml . | nindent 12 }}
          {{- end }}
      {{- with .Values.extraVolumes }}
      volumes:
        {{- toYaml . | nindent 8 }}
      {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: signalman-board
  namespace: {{ .Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
spec:
  selector:
    app.kubernetes.io/name: signalman-board
  ports:
    - name: page
      port: 80
      targetPort: page
---
# The board has no authentication and shows all namespaces, so only the sources in board.from are allowed to connect.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: signalman-board
  namespace: {{ .Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: signalman-board
  {{- if .Values.networkPolicy.enabled }}
  # The board connects to the API server, whose address varies by cluster.
  policyTypes: [Ingress, Egress]
  egress:
    - {}
  {{- else }}
  policyTypes: [Ingress]
  {{- end }}
  {{- with $board.from }}
  ingress:
    - ports:
        - port: page
      from:
        {{- toYaml . | nindent 8 }}
  {{- end }}
{{- if .Capabilities.APIVersions.Has "ui.cattle.io/v1/NavLink" }}
---
# An entry in the Rancher menu. Without board.url, Rancher opens the board through the service proxy with the user's permissions.
apiVersion: ui.cattle.io/v1
kind: NavLink
metadata:
  name: signalman-board
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
spec:
  label: Signalman
  description: Deployment status and rollout history
  target: _blank
  {{- if $board.url }}
  toURL: {{ $board.url | quote }}
  {{- else }}
  toService:
    namespace: {{ .Release.Namespace }}
    name: signalman-board
    scheme: http
    port: "80"
  {{- end }}
{{- end }}
{{- end }}
