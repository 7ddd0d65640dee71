# What `auto` in values.yaml resolves to. Changing either default affects existing installations at their next upgrade.
secrets.namespaces: { recommended: [fleet-default], otherwise: ["*"] }
secrets.requireLabel: { recommended: true, otherwise: false }
leaseReaderGroups: { recommended: [], otherwise: ["system:authenticated"] }
clusterNotification.enabled: { recommended: true, otherwise: false }
clusterNotification.unchanged: { recommended: skip, otherwise: "" }
clusterNotification.announceFailures: { recommended: true, otherwise: false }
clusterNotification.history: { recommended: true, otherwise: false }
clusterNotification.scope: { recommended: apps, otherwise: "" }
