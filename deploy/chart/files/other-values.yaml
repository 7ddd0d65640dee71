# The values that the schema accepts and values.yaml does not document.

# Names that work beside the documented one.
aliases:
  replicas: replicaCount
  image.pullSecrets: imagePullSecrets
  disruptionBudget: podDisruptionBudget
  disruptionBudget.enabled: podDisruptionBudget.enabled

# Values of other charts. Each is rejected with its remedy, unless it is empty or equal to `accepts`.
unsupported:
  nameOverride:
    accepts: signalman
    remedy: The names are fixed, because `signalman doctor` finds the install by its name label. Remove the value.
  fullnameOverride:
    accepts: signalman
    remedy: The names are fixed, because a cluster has one install. Remove the value. To name the install in messages, set name.
  serviceAccount.create:
    accepts: true
    remedy: The chart creates the accounts that its roles are bound to. Remove the value, and use serviceAccount.annotations.
  serviceAccount.name:
    accepts: signalman
    remedy: The accounts are signalman and signalman-board. Remove the value.
  serviceMonitor:
    accepts: false
    remedy: Set podMonitor.enabled=true instead, which scrapes the replicas of all shards.
  board.ingress:
    accepts: false
    remedy: The board has no login, and shows all namespaces. Put a proxy with a login in front of it, and name that in board.from.
  installCRDs: { accepts: true, remedy: Set crds.install instead. }
  crds.enabled: { accepts: true, remedy: Set crds.install instead. }
  crds.keep:
    accepts: true
    remedy: An uninstall always keeps the CRDs, because they hold your Notifications. Remove the value.
  containerSecurityContext: { remedy: Set securityContext instead. }
  extraEnvs: { remedy: Set extraEnv instead. }
  volumes: { remedy: Set extraVolumes instead. }
  volumeMounts: { remedy: Set extraVolumeMounts instead. }
