# Values that the schema accepts but values.yaml does not document. Each is rejected with its remedy, unless it is empty or
# `accepts` lists it. An accepted value has no effect, because it describes what the chart does anyway.
unsupported:
  recommended:
    accepts: [byApp, byAppIfNew, true]
    remedy: The recommended settings are the defaults. Remove this value. To change one of them, set secrets.namespaces, leaseReaderGroups or clusterNotification.enabled.
  secrets.requireLabel:
    accepts: [true]
    remedy: Signalman always requires the label signalman.dev/secret=true. Remove this value. Helm then lists the Secrets that need the label.
  clusterNotification.scope:
    accepts: [apps]
    remedy: "Remove this value. For a status that covers the entire GitRepo, set `scope: gitRepo` on the commitStatus or checkRun in clusterNotification.spec.destinations."
    # An empty scope asks for gitRepo.
    rejectsEmpty: true
  clusterNotification.announceFailures:
    accepts: [true]
    remedy: "Remove this value. To post no new comment for a failure, set `announceFailures: false` on the pullRequestComment in clusterNotification.spec.destinations."
  replicas: { remedy: Set replicaCount instead. }
  image.pullSecrets: { remedy: Set imagePullSecrets instead. }
  disruptionBudget: { remedy: Set podDisruptionBudget instead. }
  nameOverride:
    accepts: [signalman]
    remedy: Resource names are fixed because `signalman doctor` finds the installation by its name label. Remove this value.
  fullnameOverride:
    accepts: [signalman]
    remedy: Resource names are fixed because a cluster can have only one installation. Remove this value. To identify the installation in messages, set `name`.
  serviceAccount.create:
    accepts: [true]
    remedy: The chart always creates its ServiceAccounts. Remove this value. To annotate them, use serviceAccount.annotations.
  serviceAccount.name:
    accepts: [signalman]
    remedy: The ServiceAccounts are always named signalman and signalman-board. Remove this value.
  serviceMonitor:
    accepts: [false]
    remedy: Set podMonitor.enabled=true instead. The PodMonitor covers the replicas of all shards.
  board.ingress:
    accepts: [false]
    remedy: The board has no authentication and shows all namespaces. Put an authenticating proxy in front of it, and add the proxy to board.from.
  installCRDs: { accepts: [true], remedy: Set crds.install instead. }
  crds.enabled: { accepts: [true], remedy: Set crds.install instead. }
  crds.keep:
    accepts: [true]
    remedy: The CRDs are always kept on uninstall, because deleting them would delete your Notifications. Remove this value.
  containerSecurityContext: { remedy: Set securityContext instead. }
  extraEnvs: { remedy: Set extraEnv instead. }
  volumes: { remedy: Set extraVolumes instead. }
  volumeMounts: { remedy: Set extraVolumeMounts instead. }
