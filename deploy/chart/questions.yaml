# The install form in the Rancher UI. A question without a default uses the default from values.yaml.
questions:
  - variable: image.registry
    group: Install
    label: Image registry
    description: A released chart defaults to the registry of the released image. In an air-gapped cluster, copy the image to your mirror and enter the mirror here.
    type: string
  - variable: image.repository
    group: Install
    label: Image repository
    description: A released chart defaults to the released image. If you built the image yourself, enter the repository that you pushed it to, such as registry.example.com/signalman.
    type: string
    required: true
  - variable: imagePullSecrets
    group: Install
    label: Image pull Secrets
    type: array[string]
  - variable: github.enabled
    group: Git host
    label: Report to GitHub
    description: After installing, run `signalman setup` to create the GitHub App.
    type: boolean
  - variable: gitea.apiUrl
    group: Git host
    label: Gitea URL (instead of GitHub)
    description: For example, https://gitea.example.com. Store the access token in the signalman-gitea Secret under the key `token`.
    type: string
  - variable: gitlab.apiUrl
    group: Git host
    label: GitLab URL (instead of GitHub)
    description: For example, https://gitlab.example.com. Store the access token in the signalman-gitlab Secret under the key `token`.
    type: string
  - variable: clusterNotification.enabled
    group: Git host
    label: Post commit statuses and pull request comments for all GitRepos
    description: If you select nothing, they are posted whenever a Git host is configured.
    # A checkbox would show an unset value as false.
    type: enum
    options: ["true", "false"]
  - variable: clusterNotification.unchanged
    group: Git host
    label: GitRepos that a commit does not change
    description: With report, these GitRepos post a "No changes" status. With skip, the default, they post no status.
    type: enum
    options: [skip, report]
  - variable: repositoryPolicy
    group: Git host
    label: Repositories that each workspace can report to
    description: For example, team-a=acme/shop, or team-a=acme/cart:comments to allow only comments. fleet-default and fleet-local do not need an entry.
    type: array[string]
  - variable: publicUrl
    group: Git host
    label: Public URL
    description: Optional. Creates an Ingress to receive GitHub webhooks.
    type: string
  - variable: secrets.namespaces
    group: Security
    label: Workspaces in which Notifications can use Secrets
    description: Each Secret also needs the label signalman.dev/secret=true.
    type: array[string]
  - variable: workloads.rancherUrl
    group: Workloads
    label: Rancher URL
    description: If set, failure messages link to the workload in Rancher. To include Pod errors, set the other workloads values in the YAML editor.
    type: string
  - variable: board.enabled
    group: Board
    label: Run the board and add it to the Rancher menu
    description: The board has no authentication and shows the rollouts of all workspaces. Access is blocked until you set board.from in the YAML editor.
    type: boolean
  - variable: board.url
    group: Board
    label: Board URL
    description: If set, statuses, comments, chat messages and alerts link to the board.
    type: string
  - variable: rancherBackup.enabled
    group: Backup and monitoring
    label: Create a ResourceSet for backups
    description: Requires Rancher Backups.
    type: boolean
  - variable: podMonitor.enabled
    group: Backup and monitoring
    label: Collect metrics
    description: Requires Rancher Monitoring.
    type: boolean
  - variable: alerts.enabled
    group: Backup and monitoring
    label: Create alerts about Signalman itself
    description: Requires metrics collection.
    type: boolean
  - variable: appAlerts.enabled
    group: Backup and monitoring
    label: Create alerts for failing apps and offline clusters
    description: Requires Rancher Monitoring. Also enables the two options above. Anyone who can read the metrics can see the app and cluster names.
    type: boolean
  - variable: alerts.labels.release
    group: Backup and monitoring
    label: Helm release name of kube-prometheus-stack
    description: Prometheus loads only alerting rules whose release label matches this name. The older Rancher monitoring chart accepts any name.
    type: string
  - variable: dashboard.enabled
    group: Backup and monitoring
    label: Create a Grafana dashboard
    description: Requires metrics collection.
    type: boolean
  - variable: dashboard.namespace
    group: Backup and monitoring
    label: Dashboard namespace
    description: Enter cattle-dashboards, the namespace from which Grafana in Rancher loads dashboards. Defaults to the release namespace.
    type: string
