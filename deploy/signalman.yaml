# Made by `npm run generate` from deploy/chart. Do not edit.
#
# Installs Signalman in Fleet's management cluster, without Helm.
#
# This file is the base of overlays/recommended, which has the recommended settings: docs/reference/install.md#with-kubectl.
#
# The GitHub App's keys come from the Secret `signalman-github-app` (APP_ID, PRIVATE_KEY, WEBHOOK_SECRET).
# Create it before or after you apply this file.
# Without WEBHOOK_SECRET no inbound traffic is needed.
apiVersion: v1
kind: Namespace
metadata:
  name: signalman
  labels:
    app.kubernetes.io/name: signalman
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: signalman
  namespace: signalman
  labels:
    app.kubernetes.io/name: signalman
---
# Signalman's cluster-wide permissions. Secrets have separate roles.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: signalman
  labels:
    app.kubernetes.io/name: signalman
rules:
  - apiGroups: [fleet.cattle.io]
    resources: [gitrepos, helmops, bundles, bundledeployments, clusters, clustergroups]
    verbs: [get, list, watch]
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, list, watch]
  - apiGroups: [signalman.dev]
    resources: [notifications, clusternotifications]
    verbs: [get, list, watch]
  - apiGroups: [signalman.dev]
    resources: [notifications/status, clusternotifications/status]
    verbs: [patch]
  # Deliveries store the streams' cursors and unsent messages.
  - apiGroups: [signalman.dev]
    resources: [deliveries]
    verbs: [get, list, create, update, delete]
  # The destination `history` writes these, and deletes those of GitRepos that are long gone.
  - apiGroups: [signalman.dev]
    resources: [rollouthistories]
    verbs: [get, list, create, update, delete]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create]
  # The uid of kube-system identifies a new installation in the markers of pull-request comments.
  - apiGroups: [""]
    resources: [namespaces]
    resourceNames: [kube-system]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: signalman
  labels:
    app.kubernetes.io/name: signalman
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: signalman
subjects:
  - kind: ServiceAccount
    name: signalman
    namespace: signalman
---
# One Lease for each shard, in Signalman's own namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: signalman
  namespace: signalman
  labels:
    app.kubernetes.io/name: signalman
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: signalman
  namespace: signalman
  labels:
    app.kubernetes.io/name: signalman
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: signalman
subjects:
  - kind: ServiceAccount
    name: signalman
    namespace: signalman
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: signalman
  namespace: signalman
  labels:
    app.kubernetes.io/name: signalman
spec:
  # The replica that holds the Lease is active. The others are hot standbys.
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: signalman
  template:
    metadata:
      labels:
        app.kubernetes.io/name: signalman
    spec:
      serviceAccountName: signalman
      # SIGTERM: work in flight is finished or abandoned within 10 s, then the cursors are written and the Lease released.
      terminationGracePeriodSeconds: 30
      # Replicas are spread so that one failed node does not stop them all.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: signalman
          matchLabelKeys: [pod-template-hash]
      securityContext:
        runAsNonRoot: true
        runAsGroup: 65532
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: signalman
          image: "signalman:0.5.0"
          imagePullPolicy: IfNotPresent
          args:
            - run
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
            - name: LOG_LEVEL
              value: "info"
            - name: OPS_PORT
              value: "9090"
            - name: PORT
              value: "3000"
            - name: RESTART_ON
              value: "/etc/signalman/github"
          envFrom:
            - secretRef:
                name: signalman-github-app
                # The Secret may be created later, and is not needed if you only send webhooks.
                optional: true
          # The reason for an exit then also appears in `kubectl describe pod`.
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
            limits:
              memory: 512Mi
            requests:
              cpu: 100m
              memory: 280Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            # If this Secret changes, `run` exits and is restarted, because a container gets its variables only at startup.
            - name: github
              mountPath: /etc/signalman/github
              readOnly: true
      volumes:
        - name: github
          secret:
            secretName: signalman-github-app
            optional: true
---
# A node drain evicts one replica at a time, so that another replica can take over the Lease.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: signalman
  namespace: signalman
  labels:
    app.kubernetes.io/name: signalman
spec:
  maxUnavailable: 1
  # A Pod that is not ready does not block a drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: signalman
---
# GitHub's webhooks: the path is /api/github/webhooks.
apiVersion: v1
kind: Service
metadata:
  name: signalman
  namespace: signalman
  labels:
    app.kubernetes.io/name: signalman
spec:
  selector:
    app.kubernetes.io/name: signalman
  ports:
    - name: hooks
      port: 80
      targetPort: hooks
