{{/* One Deployment; `shard` is "" for the GitRepos without a label. */}}
{{- define "signalman.deployment" -}}
{{- $hasGitHub := include "signalman.hasGitHub" .root -}}
{{- $values := .root.Values -}}
{{- $workloadsSecret := or ($values.workloads).rancherTokenSecretName ($values.workloads).kubeconfigSecretName -}}
{{- $pod := dict "root" .root "selector" (include "signalman.selector" .shard) -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: signalman{{ with .shard }}-shard-{{ . }}{{ end }}
  namespace: {{ .root.Release.Namespace }}
  {{- /* With this annotation, an upgrade and `doctor` can tell that the installation relies on no earlier default. */}}
  {{- $annotations := dict "signalman.dev/safe-defaults" "true" }}
  {{- /* With this one, `doctor` prints no upgrade that would replace the parent chart. */}}
  {{- if include "signalman.valuePrefix" .root }}{{ $_ := set $annotations "signalman.dev/subchart" "true" }}{{ end }}
  {{- include "signalman.metadata" (dict "root" .root "annotations" $annotations) | nindent 2 }}
spec:
  # The replica that holds the Lease is active. The others are hot standbys.
  replicas: {{ $values.replicaCount }}
  selector:
    matchLabels:
      {{- include "signalman.selector" .shard | nindent 6 }}
  template:
    metadata:
      {{- include "signalman.podMetadata" $pod | nindent 6 }}
    spec:
      serviceAccountName: signalman
      # On SIGTERM, Signalman finishes or cancels in-flight work within 10 seconds, saves its cursors and releases the Lease.
      terminationGracePeriodSeconds: 30
      {{- with and (not $values.topologySpreadConstraints) $values.spreadOverNodes }}
      # Replicas are spread so that one failed node does not stop them all.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: {{ . }}
          labelSelector:
            matchLabels:
              {{- include "signalman.selector" $.shard | nindent 14 }}
          matchLabelKeys: [pod-template-hash]
      {{- end }}
      {{- include "signalman.podSettings" $pod | nindent 6 }}
      containers:
        - name: signalman
          image: {{ include "signalman.image" .root | quote }}
          imagePullPolicy: {{ $values.image.pullPolicy }}
          args:
            - run
            {{- if or .shard (not $values.publicUrl) }}
            - --no-app
            {{- end }}
            {{- /* image.tag may still name a release that requires the label only with this flag. */}}
            - --require-secret-label
            {{- if ($values.appAlerts).enabled }}
            - --app-metrics
            {{- end }}
            {{- if $values.egress.strict }}
            - --strict-egress
            {{- end }}
            {{- range $values.egress.allow }}
            - {{ printf "--allow-egress=%s" . | quote }}
            {{- end }}
          env:
            - name: SIGNALMAN_NAMESPACE
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.namespace
            - name: POD_UID
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.uid
            {{- range $name, $value := include "signalman.variables" . | fromJson }}
            - name: {{ $name }}
              value: {{ $value | quote }}
            {{- end }}
            {{- with include "signalman.extraEnv" .root | fromJsonArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- if $hasGitHub }}
          envFrom:
            - secretRef:
                name: {{ $values.github.secretName }}
                # The Secret can be created later. It is not required if you only send webhooks.
                optional: true
          {{- end }}
          # Shows the reason for a crash in `kubectl describe pod`.
          terminationMessagePolicy: FallbackToLogsOnError
          ports:
            - name: hooks
              containerPort: 3000
            - name: ops
              containerPort: 9090
          startupProbe:
            httpGet:
              path: /healthz
              port: ops
            # The delay lets Node.js start. An earlier probe would cause a Warning event.
            initialDelaySeconds: 5
            periodSeconds: 2
            failureThreshold: 30
          livenessProbe:
            httpGet:
              path: /healthz
              port: ops
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              path: /readyz
              port: ops
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            {{- toYaml $values.resources | nindent 12 }}
          {{- include "signalman.containerSecurity" .root | nindent 10 }}
          {{- if or $hasGitHub $workloadsSecret $values.certificateAuthorities.configMapName $values.extraVolumeMounts }}
          volumeMounts:
            {{- if $hasGitHub }}
            # If this Secret changes, Signalman exits and is restarted, because environment variables are set only at startup.
            - name: github
              mountPath: /etc/signalman/github
              readOnly: true
            {{- end }}
            {{- if $workloadsSecret }}
            - name: workloads
              mountPath: /etc/signalman/workloads
              readOnly: true
            {{- end }}
            {{- if $values.certificateAuthorities.configMapName }}
            - name: authorities
              mountPath: /etc/signalman/authorities
              readOnly: true
            {{- end }}
            {{- with $values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- end }}
      {{- if or $hasGitHub $workloadsSecret $values.certificateAuthorities.configMapName $values.extraVolumes }}
      volumes:
        {{- if $hasGitHub }}
        - name: github
          secret:
            secretName: {{ $values.github.secretName }}
            optional: true
        {{- end }}
        {{- with $workloadsSecret }}
        - name: workloads
          secret:
            secretName: {{ . | quote }}
            # Reporting continues if this Secret is missing.
            optional: true
        {{- end }}
        {{- if $values.certificateAuthorities.configMapName }}
        - name: authorities
          configMap:
            name: {{ $values.certificateAuthorities.configMapName }}
        {{- end }}
        {{- with $values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- end }}
{{- end }}
