export interface MetricDefinition {
  readonly type: "counter" | "gauge" | "histogram";
  /** One sentence: what is counted, in which unit. */
  readonly help: string;
  readonly labels: readonly string[];
  /** Upper bounds of a histogram's buckets, in its unit. */
  readonly buckets?: readonly number[];
}

const ofApp = [
  "app",
  "stage",
  "production",
  "app_namespace",
  "harm",
  "gitrepo_namespace",
  "gitrepo",
  "target",
  "bundle",
] as const;

/**
 * Every metric of the program: the only place where one is named. Labels have few values (kinds, destinations' types, hosts that
 * the configuration names): never a commit, and a cluster, a GitRepo or an app only with `--app-metrics`.
 */
export const metricDefinitions = {
  signalman_build_info: { type: "gauge", help: "Always 1. Its label has the program's version.", labels: ["version"] },
  // -- watching
  signalman_watch_objects: { type: "gauge", help: "Objects that are known, by resource.", labels: ["resource"] },
  signalman_watch_events_total: { type: "counter", help: "Watch events that were received.", labels: ["resource"] },
  signalman_watch_lists_total: { type: "counter", help: "Lists that were read to their end.", labels: ["resource"] },
  signalman_watch_connections_total: { type: "counter", help: "Watches that were opened.", labels: ["resource"] },
  signalman_watch_failures_total: { type: "counter", help: "Lists and watches that failed.", labels: ["resource"] },
  signalman_watch_silences_total: {
    type: "counter",
    help: "Watches that were closed because no data arrived.",
    labels: ["resource"],
  },
  signalman_watch_missed_total: {
    type: "counter",
    help: "Changes that a periodic list found and the watch had missed.",
    labels: ["resource"],
  },
  signalman_watch_refused_total: {
    type: "counter",
    help: "Objects that could not be processed: too large, unreadable, or a bug in Signalman.",
    labels: ["resource"],
  },
  signalman_watch_last_heard_timestamp_seconds: {
    type: "gauge",
    help: "When data last arrived from the API server, in seconds since the epoch.",
    labels: ["resource"],
  },
  // -- deciding and delivering
  signalman_streams: { type: "gauge", help: "Streams by state: total, pending or failing.", labels: ["state"] },
  signalman_streams_held_back: {
    type: "gauge",
    help: "Streams whose report has waited for over two minutes, by cause: history, order, storage, writeBudget or receiver.",
    labels: ["cause"],
  },
  signalman_notifications_unable: {
    type: "gauge",
    help: "Notifications whose next message would fail, by reason: SecretMissing or NotInstalled.",
    labels: ["reason"],
  },
  signalman_notifications_invalid: {
    type: "gauge",
    help: "Notifications whose current spec is invalid, by what is in effect: lastValid, validParts or nothing.",
    labels: ["in_effect"],
  },
  signalman_messages_total: {
    type: "counter",
    help: "Attempts to deliver a message, by outcome: delivered, retried, unknown, parked or abandoned.",
    labels: ["destination", "event", "outcome"],
  },
  signalman_messages_withheld_total: {
    type: "counter",
    help: "Messages that were not sent, by reason: dropped (older than a reported commit), superseded or fellOff (a full queue).",
    labels: ["reason"],
  },
  signalman_delivery_seconds: {
    type: "histogram",
    help: "Time from a rollout's outcome to its acknowledgement by the receiver, in seconds.",
    labels: ["destination"],
    buckets: [0.01, 0.05, 0.25, 1, 5, 15, 60, 300, 1_800, 7_200, 86_400],
  },
  signalman_delivery_writes_total: {
    type: "counter",
    help: "Writes of Delivery resources, by outcome: saved, conflict or failed.",
    labels: ["outcome"],
  },
  // -- rollouts
  signalman_rollouts_total: {
    type: "counter",
    help: "Rollouts in a history that reached an outcome: deployed, failed or replaced, and later degraded, recovered or rolledBack.",
    labels: ["outcome"],
  },
  signalman_rollout_seconds: {
    type: "histogram",
    help: "Time from the start of a rollout in a history to its first outcome, in seconds.",
    labels: ["outcome"],
    buckets: [15, 30, 60, 120, 300, 600, 1_200, 3_600, 14_400, 86_400],
  },
  // -- apps
  signalman_app_failing: {
    type: "gauge",
    help: "1 while an app fails in a stage, by harm: edited, down or blocked. Only with --app-metrics.",
    labels: [...ofApp, "shard", "blocked_by"],
  },
  signalman_app_worse: {
    type: "gauge",
    help: "1 for each time that the outage of a failing app has grown, up to three. Only with --app-metrics.",
    labels: [...ofApp, "shard", "step"],
  },
  signalman_apps_known: {
    type: "gauge",
    help: "1 while signalman_app_failing is complete for the shard. Only with --app-metrics.",
    labels: ["shard"],
  },
  signalman_cluster_silent: {
    type: "gauge",
    help: "1 while a cluster is silent beyond maxOffline, else 0. Clusters that went silent together have one outage. Only with --app-metrics.",
    labels: ["workspace", "fleet_cluster", "display_name", "stage", "production", "outage"],
  },
  signalman_clusters_known: {
    type: "gauge",
    help: "1 while signalman_cluster_silent has every cluster. Only with --app-metrics.",
    labels: [],
  },
  // -- the world outside
  signalman_github_requests_total: { type: "counter", help: "Requests to GitHub, by status class.", labels: ["status"] },
  signalman_github_rate_remaining: { type: "gauge", help: "Requests left in GitHub's primary limit.", labels: ["installation"] },
  signalman_hooks_total: {
    type: "counter",
    help: "Webhooks received from GitHub, by event and outcome.",
    labels: ["event", "outcome"],
  },
  signalman_kubernetes_events_total: {
    type: "counter",
    help: "Kubernetes events, by outcome: written or failed.",
    labels: ["outcome"],
  },
  signalman_workload_read_failures_total: {
    type: "counter",
    help: "Failed reads of a downstream cluster, by reason: credentials (expired or unusable), forbidden, or other (such as offline).",
    labels: ["reason"],
  },
  // -- the process
  signalman_lease_held: { type: "gauge", help: "1 while this process holds the lease of its shard.", labels: ["shard"] },
  signalman_defects_total: {
    type: "counter",
    help: "Evaluations of a GitRepo that failed because of a bug in Signalman.",
    labels: [],
  },
  signalman_lease_transitions_total: { type: "counter", help: "Times that this process took the lease.", labels: [] },
} as const satisfies Readonly<Record<`signalman_${string}`, MetricDefinition>>;
