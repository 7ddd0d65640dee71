export interface MetricDefinition {
  readonly type: "counter" | "gauge" | "histogram";
  /** One sentence: what is counted, in which unit. */
  readonly help: string;
  readonly labels: readonly string[];
  /** Upper bounds of a histogram's buckets, in its unit. */
  readonly buckets?: readonly number[];
}

const appLabels = [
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
  signalman_build_info: {
    type: "gauge",
    help: "Always 1. The version label contains the Signalman version.",
    labels: ["version"],
  },
  // -- watching
  signalman_watch_objects: { type: "gauge", help: "Number of cached objects, by resource.", labels: ["resource"] },
  signalman_watch_events_total: { type: "counter", help: "Watch events received.", labels: ["resource"] },
  signalman_watch_lists_total: { type: "counter", help: "List operations completed.", labels: ["resource"] },
  signalman_watch_connections_total: { type: "counter", help: "Watch connections opened.", labels: ["resource"] },
  signalman_watch_failures_total: { type: "counter", help: "Failed list and watch requests.", labels: ["resource"] },
  signalman_watch_silences_total: {
    type: "counter",
    help: "Watch connections closed because no data was received.",
    labels: ["resource"],
  },
  signalman_watch_missed_total: {
    type: "counter",
    help: "Changes missed by a watch and detected by a periodic list.",
    labels: ["resource"],
  },
  signalman_watch_refused_total: {
    type: "counter",
    help: "Objects that could not be processed because they were too large or malformed, or because of a bug in Signalman.",
    labels: ["resource"],
  },
  signalman_watch_last_heard_timestamp_seconds: {
    type: "gauge",
    help: "Time when data was last received from the API server, in seconds since the Unix epoch.",
    labels: ["resource"],
  },
  // -- deciding and delivering
  signalman_streams: { type: "gauge", help: "Number of streams, by state: total, pending or failing.", labels: ["state"] },
  signalman_streams_held_back: {
    type: "gauge",
    help: "Streams with a report delayed by more than two minutes, by cause: history, order, storage, writeBudget or receiver.",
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
    help: "Message delivery attempts, by outcome: delivered, retried, unknown, parked or abandoned.",
    labels: ["destination", "event", "outcome"],
  },
  signalman_messages_withheld_total: {
    type: "counter",
    help: "Messages that were not sent, by reason: dropped (older than a reported commit), superseded or fellOff (queue full).",
    labels: ["reason"],
  },
  signalman_delivery_seconds: {
    type: "histogram",
    help: "Time from the creation of a message to its acknowledgment by the receiver, in seconds.",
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
    help: "Rollout outcomes recorded in the history: deployed, failed or replaced, and subsequently degraded, recovered or rolledBack.",
    labels: ["outcome"],
  },
  signalman_rollout_seconds: {
    type: "histogram",
    help: "Time from the start of a rollout to its first outcome, in seconds. Covers only rollouts recorded in the history.",
    labels: ["outcome"],
    buckets: [15, 30, 60, 120, 300, 600, 1_200, 3_600, 14_400, 86_400],
  },
  // -- apps
  signalman_app_failing: {
    type: "gauge",
    help: "1 while an app is failing in a stage. The harm label is edited, down or blocked. Requires --app-metrics.",
    labels: [...appLabels, "shard", "blocked_by"],
  },
  signalman_app_worse: {
    type: "gauge",
    help: "One series with the value 1 for each time an app outage has worsened, up to three. Requires --app-metrics.",
    labels: [...appLabels, "shard", "step"],
  },
  signalman_apps_known: {
    type: "gauge",
    help: "1 while signalman_app_failing is complete for the shard. Requires --app-metrics.",
    labels: ["shard"],
  },
  signalman_cluster_silent: {
    type: "gauge",
    help: "1 if a cluster is offline and maxOffline does not tolerate it, otherwise 0. Clusters that went offline together share the same outage label. Requires --app-metrics.",
    labels: ["workspace", "fleet_cluster", "display_name", "stage", "production", "outage"],
  },
  signalman_clusters_known: {
    type: "gauge",
    help: "1 while signalman_cluster_silent covers every cluster. Requires --app-metrics.",
    labels: [],
  },
  // -- external systems
  signalman_github_requests_total: { type: "counter", help: "Requests to GitHub, by status class.", labels: ["status"] },
  signalman_github_rate_remaining: {
    type: "gauge",
    help: "Requests remaining in the GitHub primary rate limit.",
    labels: ["installation"],
  },
  signalman_hooks_total: {
    type: "counter",
    help: "Webhooks received from GitHub, by event and outcome.",
    labels: ["event", "outcome"],
  },
  signalman_kubernetes_events_total: {
    type: "counter",
    help: "Attempts to create a Kubernetes event, by outcome: written or failed.",
    labels: ["outcome"],
  },
  signalman_workload_read_failures_total: {
    type: "counter",
    help: "Failed reads of a downstream cluster, by reason: credentials (expired or unusable), forbidden, or other (such as offline).",
    labels: ["reason"],
  },
  // -- the process
  signalman_lease_held: { type: "gauge", help: "1 while this process holds the Lease for its shard.", labels: ["shard"] },
  signalman_defects_total: {
    type: "counter",
    help: "GitRepo evaluations that failed because of a bug in Signalman.",
    labels: [],
  },
  signalman_lease_transitions_total: { type: "counter", help: "Number of times this process acquired the Lease.", labels: [] },
} as const satisfies Readonly<Record<`signalman_${string}`, MetricDefinition>>;
