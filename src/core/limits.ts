/** Limits that several files share; any other number is declared next to its use. Durations end in Ms, sizes in Bytes or Max. */
export const limits = {
  /** In code points. GitHub rejects a longer description with 422 (github-facts §1.1). */
  statusDescriptionMax: 140,
  /** A condition's message is shown in one line or one fenced block. Fleet's messages can reach 1 MB. */
  conditionMessageMax: 2_000,
  /** Names listed in a rollout. Three fit into 140 characters; a page can show more. */
  listedClustersMax: 20,
  namesInDescriptionMax: 3,
  reasonsMax: 20,
  /** Commits that wait for a descendant's outcome, for each stream. */
  replacedMax: 50,
  /** Pull requests of one rollout. */
  pullRequestsMax: 100,
  /** GitRepos whose rules and parsed addresses are cached. Beyond this a cache is cleared and refilled on demand. */
  cachedGitReposMax: 10_000,
  /** GitHub aborts requests after 10 s, so an attempt with an unknown outcome has ended by then (github-facts §1.7). */
  gitHubRequestMs: 10_000,
  /** Fleet's default (fleet-facts §2.4). */
  checkinIntervalDefaultMs: 900_000,
  /** A cluster's check-in may be this late. A later check-in means that its agent was offline. */
  checkinLateMs: 60_000,

  // -- core/git
  /** Fleet may poll before the host's API shows a commit; until then it is "unknown for now". */
  commitUnknownForNowMs: 300_000,
  /** A commit or repository that is not on its host is queried again hourly. */
  queryAgainMs: 3_600_000,
  /** While a commit is unknown for now, the host is queried this often. */
  queryUnknownCommitMs: 10_000,
  /** The cap of the exponential backoff for a history request that failed. */
  queryRetryMaxMs: 300_000,
  /** A query that no report waits for (`isRoutine`) is repeated this often, and no sooner after a failure. */
  routineQueryMs: 300_000,
  /** Completed and pending queries that are cached; a completed one costs about 200 bytes. */
  gitQueriesMax: 20_000,
  // -- core/delivery
  /**
   * A GitRepo that is already deployed when first observed is not reported, unless it was created within this time. A dropped
   * watch or a killed process recovers within this time.
   */
  newGitRepoMs: 60_000,
  /** The pause before the first retry. It doubles with each failure, with jitter. */
  retryMinMs: 1_000,
  /** A message is abandoned after this time, but only under `order: every` or if it is the last one about a deleted GitRepo. */
  giveUpMs: 259_200_000,
  /** Secrets are not watched. So a message whose error a Secret can fix, as for any webhook, is tried again within this time. */
  parkedSecretMs: 300_000,
  /** Any other parked message is tried again within this time. */
  parkedMs: 3_600_000,
  /** After an unknown outcome, writes wait until this long after the attempt began. GitHub ends requests by then. */
  unknownOutcomeMs: 10_000,
  /** After a follow-up without a response, its stream waits this long. Proxies commonly time out after 60 s. */
  lateFollowUpMs: 60_000,
  /** Requests in flight to one host, from all webhooks that go there. */
  hostInFlightMax: 64,
  /**
   * Messages in flight to one owner on a host. Writes are sent at one per second, and an outcome cannot overtake a message in
   * flight.
   */
  ownerInFlightMax: 8,
  /**
   * Queries in flight for one owner on a host. Queries for commit order and for details each have this limit. Together with the
   * messages in flight, that is far below GitHub's limit of 100 concurrent requests.
   */
  ownerQueriesMax: 8,
  /**
   * A pending description is updated at most this often: most rollouts are over by then. A destination that does not announce
   * commits at once shows its first pending mark after this time.
   */
  pendingUpdateMs: 60_000,
  /** Commits of one range whose pull requests are looked for: ten pages of compare. */
  rangeCommitsMax: 1_000,
  /** GitHub documents no limit; we assume that its column holds 255 (github-facts §1.1). */
  statusContextMax: 255,
  /** Pages of 100 statuses of one commit that are searched for ours. */
  statusPagesMax: 10,
  /** The backoff range for a failed write of a Delivery. */
  saveRetryMinMs: 500,
  saveRetryMaxMs: 30_000,

  // -- core/message, core/template, http, destinations/webhook
  /** Three names and an error must fit into a description; Kubernetes allows cluster names of 253, people use 63. */
  nameInTextMax: 63,
  /** The length of a one-line summary for a chat. */
  summaryMax: 300,
  /** GitHub's limit is 65,536 of an unnamed unit; this value fits whichever unit it is (github-facts §1.4). */
  commentBodyMax: 60_000,
  /** GitHub shows environments as labels; its web page accepts 255 characters. */
  environmentMax: 255,
  /** A template's source, in UTF-16 units; the longest of our presets has 2,000. */
  templateSourceMax: 32_768,
  /** Nesting of lists and objects in a template's data: the documented object has 5 levels, and printing recurses. */
  templateDataDepthMax: 100,
  /** The longest `Retry-After` of a receiver that is honoured. */
  retryAfterMaxMs: 3_600_000,

  // -- kubernetes, telemetry
  /** Objects requested in one page: at 5 to 15 KB each, a page is about 1 MB. */
  kubernetesPageItemsMax: 100,
  /** One object as JSON: etcd accepts 1.5 MB by default, and JSON may be larger than the stored form. */
  kubernetesObjectBytesMax: 8_388_608,
  /** A watch that lasted this long before it was dropped is reopened immediately. */
  watchShortMs: 10_000,
  /** A watch that lasts this long resets the count of failures. */
  watchHealthyMs: 60_000,

  // -- core/notification
  /** Notifications of one namespace, and ClusterNotifications. That allows an override for each GitRepo of a very large fleet. */
  notificationsMax: 5_000,
  /** Overrides of one default with the same selection, in one namespace. Only one applies, but each costs work for every GitRepo. */
  equalOverridesMax: 50,
  /**
   * The first status of a spec, or under an edited default, is costly, and the Lease cannot be renewed during a step. So a report
   * ends after this many of them, and the next one follows after a pause.
   */
  firstReportsMax: 500,
  firstReportsPauseMs: 5_000,
  /** Destinations of one Notification, one per receiver. Each has a stream for each GitRepo. */
  destinationsMax: 20,
  /** The length of a `when` expression, in characters. */
  conditionMax: 1_024,
  /**
   * Open streams of one destination about one GitRepo's bundles or one namespace's clusters. A stream is open while its subject
   * fails, drifts or is offline, or has a message to send. At some 600 bytes each they fill ten Deliveries. Further subjects
   * wait.
   */
  eventStreamsMax: 1_000,
  /** Names of destinations: part of Kubernetes names and of comment markers (a DNS label). */
  destinationNameMax: 63,
  /** Kubernetes' limit for a name. */
  globLengthMax: 253,
  /** Kubernetes' limit. */
  labelValueMax: 63,
  /** The length that browsers, proxies and servers all accept. */
  urlMax: 2_048,
  /** Servers accept 8 KiB for all headers together. Our own headers and 20 values of this length stay well below that. */
  headerValueMax: 256,
  /** Aliases of one YAML document: enough for any real file, and too few to make a small one huge. */
  yamlAliasesMax: 100,
  /** Problems of one Notification that are reported at once; the others follow when these are fixed. */
  problemsMax: 20,
  /** The length of a wrong value as quoted in an error. */
  foundTextMax: 60,

  // -- core/fleet, core/verdict
  /** A failed Job is a failure after this: Fleet replaces a Job whose commit has moved within 5 s (fleet-facts §1.1, step 3). */
  jobFailedMs: 5_000,
  /** The shortest grace for an error of a bundle or cluster: harmless errors were seen to last 7.3 s (fleet-facts §1.6). */
  errorGraceMinMs: 10_000,
  /**
   * After this time, a rejection (Accepted=False) is attributed to the polled commit. Blips of 0.5 s were seen (fleet-facts
   * §1.6).
   */
  rejectedMs: 5_000,
  /** `status.commit` was seen up to 283 ms before its Job (fleet-facts §1.6). So a Job counts as absent only after this time. */
  watchLagMs: 2_000,
  /** A cluster that was ready for less than this has not recovered (a crash loop): its deadline keeps running. */
  steadyMinMs: 15_000,
  /**
   * A bundle has recovered once it is ready for as long as it was unhealthy, or for this long: Kubernetes resets a crash loop's
   * back-off after 10 min.
   */
  steadyMaxMs: 600_000,
  /** A problem that lasts this long is stored, so that a restart does not postpone its deadline. Most rollouts have none. */
  storedSinceMs: 30_000,
  /** Group members whose rollout is stored. One failed member fails the group. */
  storedMembersMax: 10,

  // -- git hosts
  /** The length of a host's error text as quoted in a log line or a condition. */
  hostReasonMax: 300,
  /** Repositories whose installation is cached: an entry costs some 150 bytes, and a miss costs one request. */
  cachedInstallationsMax: 10_000,
} as const;
