# All values, with their defaults. values.schema.json rejects any other value.

# byApp: the install that the README shows. A commit that changes a GitRepo gets a status, a comment and an entry in the history.
# Signalman uses only labelled Secrets of fleet-default, and no role is bound to system:authenticated.
# true: the same, but a status is about the whole GitRepo, not about the apps that its commit changed.
# It decides each value below that is `auto` (files/auto-values.yaml). A value that you set yourself overrides it.
recommended: false

image:
  # Used if the repository names no registry.
  registry: ""
  # The repository that you pushed the image to, without a tag. There is no published image.
  repository: signalman
  # Default: the chart's appVersion. To pin a digest, write TAG@sha256:HASH.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets in the release's namespace.
  pullSecrets: []

github:
  # false: Signalman gets no GitHub credentials of its own. For installations that only send webhooks.
  enabled: true
  # A Secret in the release's namespace, with APP_ID, PRIVATE_KEY and WEBHOOK_SECRET (from `signalman setup`) or GITHUB_TOKEN.
  secretName: signalman-github-app

# Gitea or GitLab in place of GitHub: set the apiUrl of one. clusterNotification then writes there, and `github` is not used.
gitea:
  # The server, such as https://gitea.example.com.
  apiUrl: ""
  # A Secret in the release's namespace, with the key `token`. Signalman may read it, whatever secrets.namespaces says.
  secretName: signalman-gitea
  # The host in the GitRepos' SSH addresses, if it is another.
  sshHost: ""
gitlab:
  apiUrl: ""
  secretName: signalman-gitlab
  sshHost: ""

# The URL at which GitHub reaches Signalman, such as https://signalman.example.com.
# Empty: no Ingress is created, and no inbound traffic is needed.
publicUrl: ""

ingress:
  # false: you route publicUrl to the Service `signalman`, port 80.
  enabled: true
  className: ""
  annotations: {}
  # The certificate's Secret. Empty: the controller's own certificate.
  tlsSecretName: ""
  # OpenShift needs Prefix: it makes no Route for an Exact path.
  pathType: Exact

# Which namespaces may report to which repositories, such as team-a=acme/shop or team-*=acme/*.
# team-a=acme/cart:comments allows only comments on pull requests.
# fleet-default and fleet-local may report to all repositories, unless an entry matches them.
repositoryPolicy: []

secrets:
  # Namespaces in which Signalman may read the Secrets that Notifications refer to. ["*"]: all.
  namespaces: auto
  # true: Notifications can use only the Secrets that have the label signalman.dev/secret=true.
  requireLabel: auto

egress:
  # true: webhooks to private addresses are refused too.
  strict: false
  # Addresses, ranges and hosts to allow that would otherwise be refused.
  allow: []

proxy:
  # The proxies for https:// and http:// requests, such as http://proxy.example.com:3128.
  # If a proxy URL has a password, put it in the Secret github.secretName instead, as HTTPS_PROXY or HTTP_PROXY.
  https: ""
  http: ""
  # Hosts, addresses and ranges that bypass the proxy.
  exclude: []

# Read-only access to downstream clusters, for the causes that Pods show and the images that run: docs/guide/workloads.md.
workloads:
  # The workspaces whose clusters may be read, such as [fleet-default].
  workspaces: []
  # Such as https://rancher.example.com. Without a Secret below, failures only link to their workload there.
  rancherUrl: ""
  # Set one of these Secrets in the release's namespace. The first has the key `token`, the second the key `kubeconfig`.
  rancherTokenSecretName: ""
  kubeconfigSecretName: ""

# The certificates of private CAs to trust: a ConfigMap in the release's namespace, and its key.
certificateAuthorities:
  configMapName: ""
  key: ca.crt

# Shard names. Each shard gets its own Deployment for the GitRepos with that name in the label fleet.cattle.io/shard-ref.
# The Deployment for GitRepos without the label always exists.
shards: []

# One replica is active, the others stand by.
replicas: 2

resources:
  requests:
    cpu: 100m
    memory: 280Mi
  limits:
    memory: 512Mi

# A node drain evicts one replica at a time.
disruptionBudget:
  enabled: true

# Whether replicas on one node are avoided (ScheduleAnyway), forbidden (DoNotSchedule) or allowed ("").
spreadOverNodes: ScheduleAnyway

# The Pod's user and group. On OpenShift set both to null: it assigns the user itself.
podSecurityContext:
  runAsUser: 65532
  runAsGroup: 65532

nodeSelector: {}
tolerations: []
priorityClassName: ""

# Names this installation in statuses, comments and events. Set it if two management clusters report to the same places.
name: ""
logLevel: info
# More environment variables for `run`, by name: docs/reference/settings.md.
env: {}

# The groups that may read Signalman's Leases. `status`, `history` and the board tell by them whether Signalman is running.
leaseReaderGroups: auto

board:
  # Runs the board as a Deployment of its own, for all namespaces. It has no login and no Ingress: docs/guide/security.md.
  enabled: false
  # The address at which people open the board. Statuses, comments, chat messages and alerts then link to it. Through Rancher:
  # https://rancher.example.com/k8s/clusters/local/api/v1/namespaces/signalman/services/http:signalman-board:80/proxy/
  url: ""
  # The only sources that may reach it, as a NetworkPolicy's `from`: the API servers, or your proxy. Empty: it is closed.
  # On k3s and RKE2 an API server comes from its node's tunnel address, not from the node's own: the first address of the node's
  # podCIDR, such as [{ ipBlock: { cidr: 10.42.0.0/32 } }]. Other networks: docs/reference/board.md.
  from: []
  resources:
    requests:
      cpu: 20m
      memory: 150Mi
    limits:
      memory: 512Mi

networkPolicy:
  # Allows inbound GitHub webhooks and metrics requests, and all outbound traffic, also of the board.
  enabled: false
  # The sources that may scrape metrics, as a NetworkPolicy's `from`. Empty: all sources.
  metricsFrom: []

# These need the Prometheus operator. A kube-prometheus-stack ignores objects that lack the name of its Helm release.
# The default is the name that it has from Rancher 2.15 on. Rancher's older chart takes objects with any labels.
podMonitor:
  enabled: false
  labels:
    release: kube-prometheus-stack
alerts:
  enabled: false
  labels:
    release: kube-prometheus-stack
appAlerts:
  # An alert for each app that fails, and each silent cluster. It turns on the two above, with their labels.
  # All who can read the metrics see the names of the apps and clusters.
  enabled: false
  trial:
    # true: FleetAppFailing fires for a made-up app in production, until you set this to false again.
    enabled: false
    # Labels that your routes ask for, such as app_namespace: payments.
    labels: {}

dashboard:
  # A ConfigMap that Grafana's sidecar finds by its labels.
  enabled: false
  # Default: the release's namespace. Rancher's older monitoring chart looks only in cattle-dashboards.
  namespace: ""
  labels:
    grafana_dashboard: "1"

rancherBackup:
  # Creates the ResourceSet `signalman`, for a Backup to name. This needs rancher-backup.
  enabled: false

# A first ClusterNotification: commit statuses and pull-request comments in every namespace that repositoryPolicy allows.
# The first install also creates its CRD, so use `--wait`. The object is kept if you uninstall or set this to false again.
# To remove it: `kubectl delete clusternotification NAME`.
clusterNotification:
  enabled: auto
  name: deployments
  # `unchanged` for each destination that does not set it. skip: a GitRepo that a commit does not change is left out.
  unchanged: auto
  # `announceFailures` for each pullRequestComment that does not set it: a failure gets a new comment that mentions the author.
  announceFailures: auto
  # Adds the destination `history`, which keeps what runs where and the last rollouts, unless `spec` has one.
  # It also selects all HelmOps, unless `spec` has `gitRepos`, `helmOps` or a webhook.
  history: auto
  # `scope` for each commitStatus and checkRun that does not set it. apps: a commit gets the outcome of the apps that it changed.
  scope: auto
  # With gitea.apiUrl or gitlab.apiUrl, each git host destination without `apiUrl` and `auth` gets that server and its token.
  spec:
    # A list of your own replaces this one. To keep the status and the comment, put a chat or a webhook into `notifications`.
    destinations:
      - name: status
        github:
          commitStatus: {}
      - name: pr
        github:
          pullRequestComment: {}

# More Notifications and ClusterNotifications, as manifests: docs/guide/install-in-git.md. Each `spec` is used as it is.
# `apiVersion` and `kind: Notification` may be left out. The first install needs `--wait`.
# An object is deleted if you remove its entry, or uninstall.
#   - metadata: { name: slack, namespace: fleet-default }
#     spec:
#       destinations:
#         - name: slack
#           webhook: { preset: slack, urlSecretRef: { name: slack, key: url } }
notifications: []

global:
  cattle:
    # Replaces image.registry. Rancher fills this in.
    systemDefaultRegistry: ""
