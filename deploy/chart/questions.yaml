# The form that Rancher shows for this chart. A question without a default takes it from values.yaml.
questions:
  - variable: recommended
    group: Install
    label: Write commit statuses and pull-request comments, with the recommended settings
    description: byAppIfNew gives a new install the recommended settings (byApp), and leaves an existing install as it is. With byApp a commit gets the outcome of the apps that it changed, with true that of the whole GitRepo. Notifications can then use only Secrets with the label signalman.dev/secret=true.
    type: enum
    options: [byAppIfNew, byApp, "true", "false"]
    # Rancher applies this only to a value that is not set, so values.yaml must not set it.
    default: byAppIfNew
  - variable: image.repository
    group: Install
    label: Image repository
    description: A released chart names its own image. For an image that you built, write where you pushed it, such as registry.example.com/signalman.
    type: string
    required: true
  - variable: imagePullSecrets
    group: Install
    label: Pull Secrets
    type: array[string]
  - variable: github.enabled
    group: Git host
    label: Report to GitHub
    description: After the install, `signalman setup` creates the GitHub App.
    type: boolean
  - variable: gitea.apiUrl
    group: Git host
    label: Report to this Gitea instead
    description: Such as https://gitea.example.com. Put its token into the Secret signalman-gitea, with the key `token`.
    type: string
  - variable: gitlab.apiUrl
    group: Git host
    label: Report to this GitLab instead
    description: Such as https://gitlab.example.com. Put its token into the Secret signalman-gitlab, with the key `token`.
    type: string
  - variable: clusterNotification.unchanged
    group: Git host
    label: GitRepos that a commit does not change
    description: With report, each gets the status "No changes". With skip, none does. The recommended settings skip them.
    type: enum
    options: [auto, skip, report]
  - variable: repositoryPolicy
    group: Git host
    label: Repositories that a workspace may report to
    description: Such as team-a=acme/shop, or team-a=acme/cart:comments for comments alone. fleet-default and fleet-local need no entry.
    type: array[string]
  - variable: publicUrl
    group: Git host
    label: Public URL
    description: Creates an Ingress for GitHub's webhooks. Signalman also works without them.
    type: string
  - variable: secrets.namespaces
    group: Security
    label: Workspaces whose Secrets Notifications may use
    description: If you leave this untouched, it is fleet-default with the recommended settings, and all without them.
    type: array[string]
  - variable: workloads.rancherUrl
    group: Workloads
    label: Address of this Rancher
    description: A failure then links to its workload. To name the cause from its Pods too, set the other values of workloads in the YAML.
    type: string
  - variable: board.enabled
    group: Board
    label: Run the board, with an entry in Rancher's menu
    description: It has no login of its own, and shows the rollouts of all workspaces. It is closed until you set board.from in the YAML.
    type: boolean
  - variable: board.url
    group: Board
    label: Address of the board
    description: Statuses, comments, chat messages and alerts then link to it.
    type: string
  - variable: rancherBackup.enabled
    group: Backup and monitoring
    label: Create a ResourceSet for backups
    description: Needs Rancher Backups.
    type: boolean
  - variable: podMonitor.enabled
    group: Backup and monitoring
    label: Collect metrics
    description: Needs Rancher Monitoring.
    type: boolean
  - variable: alerts.enabled
    group: Backup and monitoring
    label: Create alerts
    description: Needs the metrics.
    type: boolean
  - variable: appAlerts.enabled
    group: Backup and monitoring
    label: Create an alert for each app that fails
    description: Needs Rancher Monitoring, and includes the two above. All who can read the metrics see the names of those apps.
    type: boolean
  - variable: alerts.labels.release
    group: Backup and monitoring
    label: Helm release of kube-prometheus-stack
    description: Its Prometheus loads only the alerts that have this name as a label. Rancher's older monitoring chart takes any name.
    type: string
  - variable: dashboard.enabled
    group: Backup and monitoring
    label: Create a dashboard for Grafana
    description: Needs the metrics.
    type: boolean
  - variable: dashboard.namespace
    group: Backup and monitoring
    label: Namespace of the dashboard
    description: Write cattle-dashboards, where Rancher's Grafana looks. If this is empty, it is Signalman's own namespace.
    type: string
