# Values that the schema accepts but values.yaml does not document.

# Alternative names for documented values.
aliases:
  replicas: replicaCount
  image.pullSecrets: imagePullSecrets
  disruptionBudget: podDisruptionBudget
  disruptionBudget.enabled: podDisruptionBudget.enabled

# Values that are common in other charts. Each is rejected with its remedy unless it is empty or equal to `accepts`.
unsupported:
  nameOverride:
    accepts: signalman
    remedy: Resource names are fixed because `signalman doctor` finds the installation by its name label. Remove this value.
  fullnameOverride:
    accepts: signalman
    remedy: Resource names are fixed because a cluster can have only one installation. Remove this value. To identify the installation in messages, set `name`.
  serviceAccount.create:
    accepts: true
    remedy: The chart always creates its ServiceAccounts. Remove this value. To annotate them, use serviceAccount.annotations.
  serviceAccount.name:
    accepts: signalman
    remedy: The ServiceAccounts are always named signalman and signalman-board. Remove this value.
  serviceMonitor:
    accepts: false
    remedy: Set podMonitor.enabled=true instead. The PodMonitor covers the replicas of all shards.
  board.ingress:
    accepts: false
    remedy: The board has no authentication and shows all namespaces. Put an authenticating proxy in front of it, and add the proxy to board.from.
  installCRDs: { accepts: true, remedy: Set crds.install instead. }
  crds.enabled: { accepts: true, remedy: Set crds.install instead. }
  crds.keep:
    accepts: true
    remedy: The CRDs are always kept on uninstall, because deleting them would delete your Notifications. Remove this value.
  containerSecurityContext: { remedy: Set securityContext instead. }
  extraEnvs: { remedy: Set extraEnv instead. }
  volumes: { remedy: Set extraVolumes instead. }
  volumeMounts: { remedy: Set extraVolumeMounts instead. }
