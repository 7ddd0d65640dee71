## Default values for the Signalman chart. Commented-out values show their defaults. They are left unset so that the
## chart can detect whether you set them.
## `npm run generate` copies each description to README.md and values.schema.json.

## Lets a parent chart disable Signalman. The dependency must have `condition: signalman.enabled`.
# enabled: true

## Container image for all Pods.
image:
  ## Image registry, such as your mirror. Used only if image.repository does not include a registry.
  registry: ""
  ## Image repository, without a tag. A released chart defaults to the released image. If you built the image yourself,
  ## set this to the repository that you pushed it to.
  repository: signalman
  ## Image tag. Defaults to the chart's appVersion.
  tag: ""
  ## Image digest to pin, such as `sha256:HASH`.
  digest: ""
  ## Image pull policy.
  pullPolicy: IfNotPresent

## Image pull Secrets in the release namespace. Each entry is a name or `{ name: NAME }`.
imagePullSecrets: []

## GitHub credentials for Signalman.
github:
  ## Provides Signalman with default GitHub credentials. Set to `false` if you only send webhooks.
  enabled: true
  ## Name of a Secret in the release namespace that contains either APP_ID, PRIVATE_KEY and WEBHOOK_SECRET (created by
  ## `signalman setup`), or GITHUB_TOKEN.
  secretName: signalman-github-app

## Settings for using Gitea instead of GitHub.
gitea:
  ## URL of the Gitea server, such as `https://gitea.example.com`. If set, clusterNotification reports to this server,
  ## and the `github` values are ignored.
  apiUrl: ""
  ## Name of a Secret in the release namespace that contains the key `token`. Signalman can read this Secret regardless
  ## of secrets.namespaces.
  secretName: signalman-gitea
  ## Hostname in the SSH URLs of your GitRepos, if it differs from the hostname in gitea.apiUrl.
  sshHost: ""

## Settings for using GitLab instead of GitHub.
gitlab:
  ## URL of the GitLab server, such as `https://gitlab.example.com`. If set, clusterNotification reports to this server,
  ## and the `github` values are ignored.
  apiUrl: ""
  ## Name of a Secret in the release namespace that contains the key `token`. Signalman can read this Secret regardless
  ## of secrets.namespaces.
  secretName: signalman-gitlab
  ## Hostname in the SSH URLs of your GitRepos, if it differs from the hostname in gitlab.apiUrl.
  sshHost: ""

## Public URL where Signalman receives GitHub webhooks, such as `https://signalman.example.com`. If empty, no Ingress is
## created and no inbound traffic is required.
publicUrl: ""

## Ingress for GitHub webhooks. Requires publicUrl.
ingress:
  ## Creates an Ingress if publicUrl is set. If `false`, you must route publicUrl to port 80 of the `signalman` Service
  ## yourself.
  enabled: true
  ## IngressClass name. If empty, the cluster's default class is used.
  className: ""
  ## Annotations to add to the Ingress.
  annotations: {}
  ## Name of the TLS Secret. If empty, the ingress controller's default certificate is used.
  tlsSecretName: ""
  ## Ingress path type. Use `Prefix` on OpenShift, which does not create a Route for an `Exact` path.
  pathType: Exact

## Grants that allow namespaces to report to repositories, such as `team-a=acme/shop` or `team-*=acme/*`.
## `team-a=acme/cart:comments` allows only pull request comments. fleet-default and fleet-local can report to all
## repositories unless an entry matches them.
repositoryPolicy: []

## Controls which Secrets Notifications can use.
secrets:
  ## Namespaces in which Signalman can read the Secrets that Notifications reference. Each Secret also needs the label
  ## `signalman.dev/secret=true`. Use `["*"]` for all namespaces.
  namespaces: [fleet-default]

## Controls which addresses webhooks can be sent to.
egress:
  ## If `true`, private IP addresses are rejected for every Notification. Otherwise, they are rejected only for a
  ## tenant's own URLs.
  strict: false
  ## IP addresses, CIDR ranges and hostnames to allow that would otherwise be rejected. Tenants can use them too, and
  ## they can receive credentials over `http://` even if they are public.
  allow: []

## Proxy settings for outbound requests.
proxy:
  ## Proxy URL for HTTPS requests, such as `http://proxy.example.com:3128`. If the URL contains a password, store it as
  ## HTTPS_PROXY in the Secret specified by github.secretName instead.
  https: ""
  ## Proxy URL for HTTP requests. If the URL contains a password, store it as HTTP_PROXY in the Secret specified by
  ## github.secretName instead.
  http: ""
  ## Hostnames, IP addresses and CIDR ranges that bypass the proxy.
  exclude: []

## Read-only access to downstream clusters, used to report Pod errors and running images.
workloads:
  ## Workspaces whose downstream clusters Signalman is allowed to read, such as `[fleet-default]`.
  workspaces: []
  ## URL of Rancher, such as `https://rancher.example.com`. Failure messages link to the workload in Rancher. To include
  ## Pod errors, also set workloads.rancherTokenSecretName or workloads.kubeconfigSecretName.
  rancherUrl: ""
  ## Name of a Secret in the release namespace that contains a Rancher API token in the key `token`.
  rancherTokenSecretName: ""
  ## Name of a Secret in the release namespace that contains the key `kubeconfig`. An alternative to the Rancher token.
  kubeconfigSecretName: ""

## Private CA certificates to trust.
certificateAuthorities:
  ## Name of a ConfigMap in the release namespace that contains private CA certificates to trust.
  configMapName: ""
  ## ConfigMap key that contains the CA certificates.
  key: ca.crt

## Fleet shard names. Each shard gets a separate Deployment, which handles the GitRepos whose
## `fleet.cattle.io/shard-ref` label matches the name. The Deployment for GitRepos without this label is always created.
shards: []

## Number of replicas per shard. One replica is active, and the others are on standby.
replicaCount: 2

## Resource requests and limits for each replica.
resources:
  ## Resource requests for each replica.
  requests:
    cpu: 100m
    memory: 280Mi
  ## Resource limits for each replica.
  limits:
    memory: 512Mi

## PodDisruptionBudget settings for each shard.
podDisruptionBudget:
  ## Creates a PodDisruptionBudget for each shard.
  enabled: true
#   ## Number or percentage of replicas that a node drain can evict at a time.
#   maxUnavailable: 1
#   ## Number or percentage of replicas that must remain available. An alternative to maxUnavailable.
#   minAvailable: null

## Labels to add to all objects, including Pods and CRDs.
commonLabels: {}
## Annotations to add to all objects, including Pods and CRDs.
commonAnnotations: {}
## Labels to add to all Pods. They are not added to selectors.
podLabels: {}
## Annotations to add to all Pods.
podAnnotations: {}

## Settings for the `signalman` and `signalman-board` ServiceAccounts.
serviceAccount:
  ## Annotations to add to the `signalman` and `signalman-board` ServiceAccounts.
  annotations: {}

## Security context for all Pods. It is merged with the defaults: `runAsNonRoot: true` and the `RuntimeDefault` seccomp
## profile.
podSecurityContext:
  ## User ID. Set to null on OpenShift, which assigns the user ID.
  runAsUser: 65532
  ## Group ID. Set to null on OpenShift.
  runAsGroup: 65532

## Security context for all containers. It is merged with the defaults: a read-only root filesystem, no privilege
## escalation, and all capabilities dropped.
securityContext: {}

## Node selector for all Pods.
nodeSelector: {}
## Affinity rules for all Pods.
affinity: {}
## Tolerations for all Pods.
tolerations: []
## PriorityClass name for all Pods.
priorityClassName: ""
## Whether spreading replicas across nodes is preferred (`ScheduleAnyway`), required (`DoNotSchedule`) or disabled
## (`""`).
spreadOverNodes: ScheduleAnyway
## Topology spread constraints for all Pods. Replaces spreadOverNodes. A constraint without a labelSelector uses the
## selector of its Deployment.
topologySpreadConstraints: []

## Name that identifies this installation in statuses, comments and events. Set it if two management clusters report to
## the same destinations.
name: ""
## Log level: `trace`, `debug`, `info`, `warn`, `error` or `fatal`.
logLevel: info
## Settings for `signalman run`, as a map of environment variables. Only AGENT_CHECKIN_INTERVAL is also passed to the
## board.
env: {}
## Additional environment variables for all containers, including the board. Each entry has `name` and either `value` or
## `valueFrom`. To keep a credential out of the board's Pod, store it in the Secret specified by github.secretName
## instead.
extraEnv: []
## Additional volumes for all Pods, including the board.
extraVolumes: []
## Additional volume mounts for all containers. Each entry must reference a volume in extraVolumes.
extraVolumeMounts: []
## Additional manifests to install, each as an object or a string. Helm renders them as templates, so define
## Notifications in `notifications` instead.
extraObjects: []

## CustomResourceDefinition settings.
crds:
  ## Installs and upgrades the CRDs. If `false`, you must apply them before each install and upgrade. Uninstalling the
  ## chart never deletes them.
  install: true

## Groups that are allowed to read Signalman's Leases. `status`, `history` and the board read the Leases to check
## whether Signalman is running.
leaseReaderGroups: []

## The board, a web UI that shows what is deployed where.
board:
  ## Runs the board as a separate Deployment that shows all namespaces. The board has no authentication and no Ingress.
  enabled: false
  ## URL where users open the board. If set, statuses, comments, chat messages and alerts link to it. For access through
  ## Rancher, use a URL such as
  ## `https://rancher.example.com/k8s/clusters/local/api/v1/namespaces/signalman/services/http:signalman-board:80/proxy/`
  url: ""
  ## Sources that are allowed to connect to the board, such as the API servers or your proxy, in the format of a
  ## NetworkPolicy `from` list. If empty, all sources are blocked. On k3s and RKE2, an API server connects from its
  ## node's tunnel address, which is the first address of the node's podCIDR. Example:
  ## `[{ ipBlock: { cidr: 10.42.0.0/32 } }]`.
  from: []
  ## Resource requests and limits for the board.
  resources:
    ## Resource requests for the board.
    requests:
      cpu: 20m
      memory: 150Mi
    ## Resource limits for the board.
    limits:
      memory: 512Mi

## NetworkPolicy for the Signalman replicas.
networkPolicy:
  ## Creates a NetworkPolicy that allows inbound GitHub webhooks and metrics requests. All outbound traffic is allowed,
  ## including traffic from the board.
  enabled: false
  ## Sources that are allowed to scrape metrics, in the format of a NetworkPolicy `from` list. If empty, all sources are
  ## allowed.
  metricsFrom: []

## Metrics collection with the Prometheus Operator.
podMonitor:
  ## Creates a PodMonitor. Requires the Prometheus Operator.
  enabled: false
  ## Labels to add to the PodMonitor. kube-prometheus-stack selects only objects whose `release` label matches its Helm
  ## release name. The default matches the release name in Rancher 2.15 and later. The older Rancher monitoring chart
  ## accepts any labels.
  labels:
    release: kube-prometheus-stack

## Alerts about Signalman itself.
alerts:
  ## Creates a PrometheusRule with alerts about Signalman itself. Requires the Prometheus Operator.
  enabled: false
  ## Labels to add to the PrometheusRules. See podMonitor.labels.
  labels:
    release: kube-prometheus-stack

## Alerts about your apps.
appAlerts:
  ## Creates alerts for failing apps and offline clusters. Also enables podMonitor and alerts. Anyone who can read the
  ## metrics can see the app and cluster names.
  enabled: false
  ## Test alert settings.
  trial:
    ## If `true`, a FleetAppFailing test alert fires for a sample app in production until you set this back to `false`.
    enabled: false
    ## Labels to add to the test alert so that it matches your routes, such as `app_namespace: payments`.
    labels: {}

## Grafana dashboard settings.
dashboard:
  ## Creates a ConfigMap with a dashboard for the Grafana sidecar to load.
  enabled: false
  ## Namespace of the dashboard ConfigMap. Defaults to the release namespace. The older Rancher monitoring chart loads
  ## dashboards only from cattle-dashboards.
  namespace: ""
  ## Labels that the Grafana sidecar uses to discover the ConfigMap.
  labels:
    grafana_dashboard: "1"

## Backup settings for rancher-backup.
rancherBackup:
  ## Creates the `signalman` ResourceSet, which a Backup can reference. Requires rancher-backup.
  enabled: false

## The default ClusterNotification.
clusterNotification:
#   ## Creates a ClusterNotification that posts commit statuses and pull request comments for every namespace that
#   ## repositoryPolicy allows. If unset, it is created unless it has no Git host to report to. `false` deletes it, but
#   ## an uninstall keeps it.
#   enabled: true
  ## Name of the ClusterNotification.
  name: deployments
#   ## Default `unchanged` setting for each destination. With `skip`, a commit is not reported for GitRepos that it does
#   ## not change. With `report`, it is.
#   unchanged: skip
  ## Adds a `history` destination, which records what is deployed where and the recent rollouts, unless `spec` already
  ## has one. Also selects all HelmOps, unless `spec` contains `gitRepos`, `helmOps` or a webhook.
  history: true
  ## Spec of the ClusterNotification. A custom list of destinations replaces the default commit status and comment, so
  ## add chat and webhook destinations to `notifications` instead. If gitea.apiUrl or gitlab.apiUrl is set, each Git
  ## host destination without `apiUrl` and `auth` uses that server and its token.
  spec:
    # `scope` and `announceFailures` are explicit, because the previous Pods also read this object during an upgrade.
    destinations:
      - name: status
        github:
          commitStatus: { scope: apps }
      - name: pr
        github:
          pullRequestComment: { announceFailures: true }

## Additional Notifications and ClusterNotifications, as manifests:
## `{ metadata: { name: NAME, namespace: NAMESPACE }, spec: SPEC }`. You can omit `apiVersion` and `kind: Notification`.
## An object is deleted when you remove its entry or uninstall the chart.
notifications: []

## Values shared with a parent chart, Fleet and Rancher. Any other global values are ignored.
global:
  ## Overrides image.registry. It does not override a registry that is part of image.repository.
  imageRegistry: ""
  ## Image pull Secrets to use in addition to imagePullSecrets.
  imagePullSecrets: []
#   ## Values for Rancher. If they were declared here, Rancher's form would replace the image's registry with its own.
#   cattle:
#     ## Overrides image.registry and global.imageRegistry. A registry of Rancher or SUSE is ignored, because it does
#     ## not have the image.
#     systemDefaultRegistry: ""
