## All values, with their defaults. A value that is commented out has the default shown, but the chart can tell that it is not set.
## `npm run generate` copies each description to README.md and values.schema.json.

## Set `byApp` for a new install: a commit that changes a GitRepo gets a status for its apps, a comment and an entry in the history.
## Signalman then uses only labelled Secrets of fleet-default, and no role is bound to `system:authenticated`.
## It decides each value that is `auto`. `true` is the same, but a status is about the whole GitRepo.
## `byAppIfNew` is the default of Rancher's form: `byApp` if the install began with it, and otherwise `false`.
# recommended: false

## For a parent chart, whose dependency has `condition: signalman.enabled`.
# enabled: true

## The image of all Pods.
image:
  ## The registry, if the repository names none.
  registry: ""
  ## The repository, without a tag. A released chart names its own image. For an image that you built, name where you pushed it.
  repository: signalman
  ## The tag. Empty: the chart's appVersion.
  tag: ""
  ## Pins the image, such as `sha256:HASH`.
  digest: ""
  ## When the node pulls the image.
  pullPolicy: IfNotPresent

## Pull Secrets in the release's namespace, each as a name or as `{ name: NAME }`.
imagePullSecrets: []

## Signalman's own account on GitHub.
github:
  ## `false`: Signalman gets no GitHub credentials of its own. For installations that only send webhooks.
  enabled: true
  ## A Secret in the release's namespace, with APP_ID, PRIVATE_KEY and WEBHOOK_SECRET (from `signalman setup`) or GITHUB_TOKEN.
  secretName: signalman-github-app

## Gitea in place of GitHub.
gitea:
  ## The server, such as `https://gitea.example.com`. clusterNotification then writes there, and `github` is not used.
  apiUrl: ""
  ## A Secret in the release's namespace, with the key `token`. Signalman may read it, whatever secrets.namespaces says.
  secretName: signalman-gitea
  ## The host in the GitRepos' SSH addresses, if it differs from the server's.
  sshHost: ""

## GitLab in place of GitHub.
gitlab:
  ## The server, such as `https://gitlab.example.com`. clusterNotification then writes there, and `github` is not used.
  apiUrl: ""
  ## A Secret in the release's namespace, with the key `token`. Signalman may read it, whatever secrets.namespaces says.
  secretName: signalman-gitlab
  ## The host in the GitRepos' SSH addresses, if it differs from the server's.
  sshHost: ""

## The URL at which GitHub reaches Signalman, such as `https://signalman.example.com`.
## Empty: no Ingress is created, and no inbound traffic is needed.
publicUrl: ""

## The Ingress for GitHub's webhooks. It needs publicUrl.
ingress:
  ## `false`: you route publicUrl to the Service `signalman`, port 80.
  enabled: true
  ## The IngressClass. Empty: the cluster's default.
  className: ""
  ## Annotations of the Ingress.
  annotations: {}
  ## The certificate's Secret. Empty: the controller's own certificate.
  tlsSecretName: ""
  ## The type of the path. OpenShift needs `Prefix`: it makes no Route for an `Exact` path.
  pathType: Exact

## Which namespaces may report to which repositories, such as `team-a=acme/shop` or `team-*=acme/*`.
## `team-a=acme/cart:comments` allows only comments on pull requests.
## fleet-default and fleet-local may report to all repositories, unless an entry matches them.
repositoryPolicy: []

## The Secrets that Notifications may use.
secrets:
  ## Namespaces in which Signalman may read the Secrets that Notifications refer to. `["*"]`: all.
  namespaces: auto
  ## `true`: Notifications can use only the Secrets that have the label `signalman.dev/secret=true`.
  requireLabel: auto

## The addresses that webhooks may be sent to.
egress:
  ## `true`: webhooks to private addresses are rejected too.
  strict: false
  ## Addresses, ranges and hosts to allow that would otherwise be rejected.
  allow: []

## The proxy for outbound requests.
proxy:
  ## The proxy for HTTPS requests, such as `http://proxy.example.com:3128`.
  ## If its URL has a password, put it in the Secret github.secretName instead, as HTTPS_PROXY.
  https: ""
  ## The proxy for HTTP requests. In that Secret, it is HTTP_PROXY.
  http: ""
  ## Hosts, addresses and ranges that bypass the proxy.
  exclude: []

## Read-only access to downstream clusters, for the causes that Pods show and the images that run.
workloads:
  ## The workspaces whose downstream clusters may be read, such as `[fleet-default]`.
  workspaces: []
  ## Such as `https://rancher.example.com`. Without one of the two Secrets, failures only link to their workload there.
  rancherUrl: ""
  ## A Secret in the release's namespace, with a Rancher token in the key `token`.
  rancherTokenSecretName: ""
  ## In place of the token: a Secret in the release's namespace, with the key `kubeconfig`.
  kubeconfigSecretName: ""

## The certificates of private CAs to trust.
certificateAuthorities:
  ## A ConfigMap in the release's namespace, with the certificates of private CAs to trust.
  configMapName: ""
  ## The key of the certificates in that ConfigMap.
  key: ca.crt

## Shard names. Each shard gets its own Deployment for the GitRepos with that name in the label `fleet.cattle.io/shard-ref`.
## The Deployment for GitRepos without the label always exists.
shards: []

## The replicas of each shard. One is active, and the others stand by.
# replicaCount: 2

## The resources of each replica.
resources:
  ## The requests of each replica.
  requests:
    cpu: 100m
    memory: 280Mi
  ## The limits of each replica.
  limits:
    memory: 512Mi

## The PodDisruptionBudget of each shard.
# podDisruptionBudget:
#   ## Creates a PodDisruptionBudget for each shard.
#   enabled: true
#   ## How many replicas a node drain may evict at a time, as a number or a percentage.
#   maxUnavailable: 1
#   ## In place of maxUnavailable: how many replicas must stay.
#   minAvailable: null

## Labels of every object, including the Pods and the CRDs.
commonLabels: {}
## Annotations of every object, including the Pods and the CRDs.
commonAnnotations: {}
## Labels of all Pods. They are not added to any selector.
podLabels: {}
## Annotations of all Pods.
podAnnotations: {}

## The ServiceAccounts `signalman` and `signalman-board`.
serviceAccount:
  ## Annotations of the ServiceAccounts, including the board's.
  annotations: {}

## The security context of all Pods. It is merged over `runAsNonRoot: true` and the seccomp profile `RuntimeDefault`.
podSecurityContext:
  ## The user. On OpenShift set it to null: OpenShift assigns the user.
  runAsUser: 65532
  ## The group. On OpenShift set it to null.
  runAsGroup: 65532

## The security context of all containers. It is merged over a read-only root, no privilege escalation and no capabilities.
securityContext: {}

## The node selector of all Pods.
nodeSelector: {}
## The affinity of all Pods.
affinity: {}
## The tolerations of all Pods.
tolerations: []
## The PriorityClass of all Pods.
priorityClassName: ""
## Whether two replicas on one node are avoided (`ScheduleAnyway`), forbidden (`DoNotSchedule`) or allowed (`""`).
spreadOverNodes: ScheduleAnyway
## Constraints for all Pods, in place of spreadOverNodes. One without a labelSelector gets that of its Deployment.
topologySpreadConstraints: []

## Names this installation in statuses, comments and events. Set it if two management clusters report to the same places.
name: ""
## `trace`, `debug`, `info`, `warn`, `error` or `fatal`.
logLevel: info
## Settings of `signalman run`, as a map of environment variables. The board gets only AGENT_CHECKIN_INTERVAL.
env: {}
## Environment variables of all containers, each with `name`, and `value` or `valueFrom`.
## The board gets them too. To keep a credential out of its Pod, put it in the Secret github.secretName instead.
extraEnv: []
## More volumes of all Pods, including the board's.
extraVolumes: []
## Where all containers mount extraVolumes.
extraVolumeMounts: []
## More manifests to install, each as an object or as text. Helm renders them as templates, so put Notifications in `notifications`.
extraObjects: []

## The CustomResourceDefinitions.
crds:
  ## `false`: you apply the CRDs yourself, before each install and upgrade. An uninstall never deletes them.
  install: true

## The groups that may read Signalman's Leases. `status`, `history` and the board read them to see whether Signalman is running.
leaseReaderGroups: auto

## The web page that shows what runs where.
board:
  ## Runs the board as a Deployment of its own, for all namespaces. It has no login and no Ingress.
  enabled: false
  ## The address at which people open the board. Statuses, comments, chat messages and alerts then link to it. Through Rancher:
  ## `https://rancher.example.com/k8s/clusters/local/api/v1/namespaces/signalman/services/http:signalman-board:80/proxy/`
  url: ""
  ## The only sources that may reach it, as a NetworkPolicy's `from`: the API servers, or your proxy. Empty: it is closed.
  ## On k3s and RKE2 an API server comes from its node's tunnel address, which is the first address of the node's podCIDR,
  ## such as `[{ ipBlock: { cidr: 10.42.0.0/32 } }]`.
  from: []
  ## The resources of the board.
  resources:
    ## The requests of the board.
    requests:
      cpu: 20m
      memory: 150Mi
    ## The limits of the board.
    limits:
      memory: 512Mi

## The NetworkPolicy of the replicas.
networkPolicy:
  ## Allows inbound GitHub webhooks and metrics requests, and all outbound traffic, also of the board.
  enabled: false
  ## The sources that may scrape metrics, as a NetworkPolicy's `from`. Empty: all sources.
  metricsFrom: []

## Metrics for the Prometheus operator.
podMonitor:
  ## Creates a PodMonitor. This needs the Prometheus operator.
  enabled: false
  ## Labels of the PodMonitor. A kube-prometheus-stack ignores objects without the name of its Helm release.
  ## The default is the name that it has from Rancher 2.15 on. Rancher's older chart accepts any labels.
  labels:
    release: kube-prometheus-stack

## Alerts about Signalman itself.
alerts:
  ## Creates a PrometheusRule with alerts about Signalman itself. This needs the Prometheus operator.
  enabled: false
  ## Labels of the PrometheusRules. See podMonitor.labels.
  labels:
    release: kube-prometheus-stack

## Alerts about your apps.
appAlerts:
  ## An alert for each app that fails, and each silent cluster. It also turns on podMonitor and alerts.
  ## All who can read the metrics see the names of the apps and clusters.
  enabled: false
  ## A test alert.
  trial:
    ## `true`: FleetAppFailing fires for a made-up app in production, until you set this to `false` again.
    enabled: false
    ## Labels that your routes ask for, such as `app_namespace: payments`.
    labels: {}

## The Grafana dashboard.
dashboard:
  ## Creates a ConfigMap with a dashboard for Grafana's sidecar.
  enabled: false
  ## Its namespace. Empty: the release's. Rancher's older monitoring chart looks only in cattle-dashboards.
  namespace: ""
  ## The labels by which the sidecar finds it.
  labels:
    grafana_dashboard: "1"

## Backups with rancher-backup.
rancherBackup:
  ## Creates the ResourceSet `signalman`, for a Backup to name. This needs rancher-backup.
  enabled: false

## A first ClusterNotification.
clusterNotification:
  ## Writes commit statuses and pull-request comments in every namespace that repositoryPolicy allows. The first install needs `--wait`.
  ## The object is kept if you uninstall or set this to `false`. To remove it: `kubectl delete clusternotification NAME`.
  enabled: auto
  ## The name of the ClusterNotification.
  name: deployments
  ## `unchanged` for each destination that does not set it. `skip`: a GitRepo that a commit does not change is left out.
  unchanged: auto
  ## `announceFailures` for each pullRequestComment that does not set it: a failure gets a new comment that mentions the author.
  announceFailures: auto
  ## Adds the destination `history`, which keeps what runs where and the last rollouts, unless `spec` has one.
  ## It also selects all HelmOps, unless `spec` has `gitRepos`, `helmOps` or a webhook.
  history: auto
  ## `scope` for each commitStatus and checkRun that does not set it. `apps`: a commit gets the outcome of the apps that it changed.
  scope: auto
  ## Its spec. Your own list of destinations replaces the status and the comment, so put a chat or a webhook into `notifications`.
  ## With gitea.apiUrl or gitlab.apiUrl, each git host destination without `apiUrl` and `auth` gets that server and its token.
  spec:
    destinations:
      - name: status
        github:
          commitStatus: {}
      - name: pr
        github:
          pullRequestComment: {}

## More Notifications and ClusterNotifications, as manifests: `{ metadata: { name: NAME, namespace: NAMESPACE }, spec: SPEC }`.
## `apiVersion` and `kind: Notification` may be left out. The first install needs `--wait`.
## An object is deleted if you remove its entry, or uninstall.
notifications: []

## Values that are shared with a parent chart, Fleet and Rancher. Others than these are ignored.
global:
  ## Replaces image.registry. It does not replace a registry that image.repository names.
  imageRegistry: ""
  ## Pull Secrets in addition to imagePullSecrets.
  imagePullSecrets: []
  ## Values that Rancher fills in.
  cattle:
    ## Replaces image.registry and global.imageRegistry. Rancher fills this in.
    systemDefaultRegistry: ""
