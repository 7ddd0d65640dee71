/** Limits and their reasons. Durations end in Ms, sizes in Bytes or Max. */
export const limits = {
  /** In code points. GitHub refuses a longer description with 422 (github-facts §1.1). */
  statusDescriptionMax: 140,
  /** A condition's message is shown in one line or one fenced block. Fleet's messages can reach 1 MB. */
  conditionMessageMax: 2_000,
  /** Names listed in a rollout. Three fit into 140 characters; a page can show more. */
  listedClustersMax: 20,
  namesInDescriptionMax: 3,
  reasonsMax: 20,
  /** Commits that wait for a descendant's outcome, for each stream. */
  replacedMax: 50,
  /** Commits remembered by a stream that marks commits, waiting ones included. At 90 bytes each, a seventh of a Delivery. */
  seenCommitsMax: 100,
  /** The same for a stream that marks no commits: a webhook's queue may fill all but 8 KiB of a Delivery. */
  unmarkedSeenCommitsMax: 8,
  /** Pull requests of one rollout. */
  pullRequestsMax: 100,
  /** A message as stored. */
  messageBytesMax: 4_096,
  /** `order: every`, for each stream. */
  queuedMessagesMax: 200,
  /**
   * The streams of one Delivery, as text. Escaped quotes make the object a fifth larger. Such a write takes about 10 ms; etcd's
   * own limit is 1.5 MB.
   */
  deliveryBytesMax: 65_536,
  /** Commits of one repository that are remembered. */
  knownCommitsMax: 10_000,
  /** GitRepos whose rules and parsed addresses are cached. Beyond this a cache is cleared and refilled on demand. */
  gitReposKnownMax: 10_000,
  /** Receivers' answers are read for their status and a short error text only. */
  responseBytesMax: 65_536,
  /** GitHub cuts requests at 10 s: an attempt of unknown outcome is settled after that (github-facts §1.7). */
  gitHubRequestMs: 10_000,
  /** Fleet's defaults (fleet-facts §1.1, §2.4). */
  pollingIntervalDefaultMs: 15_000,
  checkinIntervalDefaultMs: 900_000,
  /** A day. A cluster is reported offline only after three intervals. */
  checkinIntervalMaxMs: 86_400_000,
  /** The longest patch (how a live resource differs) that is parsed, in UTF-16 units. This also bounds its nesting. */
  patchLengthMax: 10_000,
  /** A check-in may be this late. If it is later, the agent was away. */
  checkinLateMs: 60_000,
  /** An agent that did not check in for this long is offline (fleet-facts §2.4). */
  offlineMinMs: 2_700_000,

  // -- core/history
  /** Fleet may poll before GitHub's API shows a commit; until then it is "unknown for now". */
  commitUnknownForNowMs: 300_000,
  /** A commit or repository that is not on GitHub is asked for again hourly. */
  askAgainMs: 3_600_000,
  /** While a commit is unknown for now, GitHub is asked this often. */
  askUnknownCommitMs: 10_000,
  /** The range of the exponential backoff for a history request that failed. */
  askRetryMinMs: 1_000,
  askRetryMaxMs: 300_000,
  /** A branch's head is asked for at most this often for each branch. */
  branchHeadMs: 15_000,
  /** Answered and open questions that are remembered; an answered one costs some 200 bytes. */
  inquiriesMax: 20_000,
  // -- core/delivery
  /** One stream's waiting messages may fill a part of their own, with room for the stream itself: some 40 messages. */
  queuedBytesMax: 57_344,
  /** Epochs opened in a row by attempts of unknown outcome; more than a handful means a receiver that never answers. */
  possibleMax: 20,
  /** An acknowledgement that no other write carries is written after this quiet time. */
  acknowledgementFlushMs: 1_000,
  /** Retries, from 1 s to 15 min, with jitter. */
  retryMinMs: 1_000,
  retryMaxMs: 900_000,
  /** A message is given up after this, but only under `order: every` or if it is the last one about a deleted GitRepo. */
  giveUpMs: 259_200_000,
  /** After downtime or suspension a message is retried at least this long: its receiver may start together with this process. */
  triedAgainMs: 3_600_000,
  /** A parked message is tried again after this: 5 min if a Secret is the cause, else 1 h. */
  parkedSecretMs: 300_000,
  parkedMs: 3_600_000,
  /** A GitRepo that a bug of ours kept from being judged is judged again after this, even if nothing changes. */
  defectPauseMs: 300_000,
  /** After an unknown outcome, writes wait until this long after the attempt began. GitHub ends requests by then. */
  unknownOutcomeMs: 10_000,
  /** Requests in flight to one host, from all webhooks that go there. */
  hostInFlightMax: 64,
  /** The same for a URL in a Secret, whose host is not known: several of them may share the connections to one. */
  unknownHostInFlightMax: 16,
  /**
   * An endpoint may have this many requests in flight for each free place at its host. A hanging endpoint takes 48 of 64, and
   * three hanging endpoints still leave room for a fourth.
   */
  endpointShare: 3,
  /** Messages in flight to one GitHub owner. Writes go one a second, and an outcome cannot overtake a message in flight. */
  gitHubInFlightMax: 8,
  /** History requests in flight for one GitHub owner. With the messages above, far below GitHub's limit of 100 at once. */
  gitHubQuestionsMax: 8,
  /** Accounts of Notifications whose clients are cached. A dropped account connects again at its next use. */
  gitHubAccountsMax: 100,
  /** Accounts that are asked about one repository's history, if its GitRepos have several: each costs a request. */
  accountsAskedMax: 3,
  /** One response from a GitHub server that a Notification names: 100 pull requests with texts of 64 KiB are 7 MiB. */
  gitHubAnswerBytesMax: 16 * 2 ** 20,
  /** Failures in a row after which an endpoint gets one probe at a time. */
  breakerFailures: 5,
  /** An endpoint's longest pause after a failed probe. A failed message also waits for its own backoff. */
  breakerPauseMaxMs: 60_000,
  /** A rollout that has not been applied for this long is shown as pending even if it may turn out to change nothing. */
  pendingAfterMs: 30_000,
  /**
   * A commit that becomes unhealthy within this time after its success turns red on GitHub: a crash loop shows within minutes. A
   * later failure is blamed on the cluster.
   */
  unhealthyAfterSuccessMs: 3_600_000,
  /**
   * A pending description is updated at most this often: most rollouts are over by then. A destination that does not announce
   * commits at once shows its first pending mark after this time.
   */
  pendingUpdateMs: 60_000,
  /** The pause is also at least this share of the rollout's age: a year is some 600 statuses, leaving room for the outcome. */
  pendingUpdateShare: 0.02,
  /** Comments and deployments are updated less often. */
  looseUpdateMs: 300_000,
  /** The pause for each comment that an update edits: 100 edits an hour, of the 500 that GitHub allows. */
  commentUpdateMs: 36_000,
  /** Pauses grow with the rollout's age: failing on more and more clusters for a day costs some thirty edits. */
  looseUpdateShare: 0.2,
  /** Slots whose content is known to this process; one costs some 150 bytes. */
  slotsKnownMax: 20_000,
  /** The largest webhook payload that GitHub delivers (github-facts §1.9). */
  hookBytesMax: 26_214_400,
  /** GitHub is asked this often for missed hooks. Hooks older than `hookMissedMs` are no longer useful. */
  hooksFetchedMs: 60_000,
  hookMissedMs: 3_600_000,
  /** Ids of handled webhooks that are remembered; GitHub redelivers on request only. */
  hooksRememberedMax: 10_000,
  /** A request to our own servers: GitHub itself gives up after 10 s (30 s on a GHES). */
  requestInMs: 30_000,
  /** The body of a refused request is read this long before the connection is cut, so that the response can arrive. */
  refusedBodyMs: 1_000,
  /** Connections that are still open after this are cut at shutdown. */
  serverCloseMs: 2_000,
  /** Commits of one range whose pull requests are looked for: ten pages of compare. */
  rangeCommitsMax: 1_000,
  /** The pause between two verdicts on a GitRepo, per BundleDeployment: 10 ms for 1,000 clusters, 250 ms for 25,000. */
  judgePauseMs: 0.01,
  /** One turn judges GitRepos until their BundleDeployments add up to this: some 7 ms, besides the turn's other work. */
  decidedObjectsMax: 1_000,
  /** The fixed cost of judging a GitRepo, counted in BundleDeployments. */
  objectsInDecision: 50,
  /** GitHub documents no limit; we assume that its column holds 255 (github-facts §1.1). */
  statusContextMax: 255,
  /** A template as written, of which 140 code points are shown. */
  statusDescriptionSourceMax: 1_024,
  /** Pages of 100 statuses of one commit that are searched for ours. */
  statusPagesMax: 10,
  /** Deployments of a stream that are searched for the last success. It is rare that so many in a row fail or are replaced. */
  formerDeploymentsMax: 10,
  /** Pages of 100 comments that are searched for ours: conversations on GitHub stay below 5,000 comments. */
  commentPagesMax: 50,
  /** SIGTERM to exit 0. Kubernetes kills after 30 s. */
  shutdownMs: 10_000,
  /** A Notification's status is written at most this often. */
  reportMs: 10_000,
  /** The second write merges changes that other shards made meanwhile. The next report merges later ones. */
  statusWritesMax: 2,
  /** The backoff range for a failed status write. The API server is usually back soon; a missing permission needs a person. */
  statusRetryMinMs: 1_000,
  statusRetryMaxMs: 300_000,
  /** Notifications whose status is remembered, at some 1 KB each; one that was forgotten is read before it is written. */
  statusesKnownMax: 1_000,
  /** The delay of the status after a Notification changed: short because its author is watching, but enough to batch changes. */
  reportSoonMs: 500,
  /** Writes of a Delivery with unknown outcome whose content is remembered. More than a handful in a row is rare. */
  ownWritesMax: 8,
  /**
   * Streams of one part. A message waits for the write of its whole part, and larger parts are slower (p50 from change to
   * request: 27.5 ms with 90 streams, 17.2 ms with 20). A burst still needs only one write for 20 messages.
   */
  streamsInPartMax: 20,
  /** Endpoints whose failures are remembered: some 300 bytes each. One that is forgotten gets `breakerFailures` more tries. */
  endpointsMax: 10_000,
  /** The streams of a deleted Notification are kept this long, under its name. */
  orphanKeptMs: 86_400_000,
  /** The streams of an arriving GitRepo are read this often until the former shard has released them, usually within seconds. */
  handoverRetryMs: 2_000,
  /** A shard that has not released a GitRepo by then is down: its Lease expires in 15 s, and a dead watch shows within 2 min. */
  handoverMaxMs: 300_000,
  /** The backoff range for a failed write of a Delivery. */
  saveRetryMinMs: 500,
  saveRetryMaxMs: 30_000,
  /** Writes of Deliveries in flight in one namespace. Each needs a connection, and a TLS handshake costs more than a write. */
  savesInFlightMax: 8,
  /**
   * After this many failed writes in a row (some 5 s), waiting messages count as failing. One or two failures are only a conflict
   * or a restart of the API server.
   */
  saveFailuresMax: 5,

  // -- core/message, core/template, http, destinations/webhook
  /** Three names and an error must fit into a description; Kubernetes allows cluster names of 253, people use 63. */
  nameInTextMax: 63,
  /** The minimum room for an error in a description. Names are dropped first. */
  errorInDescriptionMin: 80,
  /** One line for a chat. */
  summaryMax: 300,
  /** A cell of a comment: `namespace/name` of Kubernetes' usual 63 each, and some room. */
  nameInCommentMax: 160,
  /** GitHub's limit is 65,536 of an unnamed unit; this value fits whichever unit it is (github-facts §1.4). */
  commentBodyMax: 60_000,
  /** GitHub takes 65,535 characters in the page of a check run (github-facts §1.2). */
  checkRunPageMax: 65_000,
  /** GitHub shows environments as labels; 255 is what its web page takes. */
  environmentMax: 255,
  /** GitHub's OpenAPI: `event_type` has at most 100 characters. */
  dispatchEventTypeMax: 100,
  /** A template as written, in UTF-16 units; the longest of our recipes has 2,000. */
  templateSourceMax: 32_768,
  /** Blocks open at once, counted before parsing: Handlebars' parser copies its stack for every token. */
  templateOpenBlocksMax: 200,
  /** The nesting depth of blocks and subexpressions. Real templates need 5, and the evaluator is recursive. */
  templateDepthMax: 50,
  /** Nesting of lists and objects in a template's data: the documented object has 5 levels, and printing recurses. */
  templateDataDepthMax: 100,
  /** Expressions and iterations of one rendering: 100 pull requests × 20 fields are 2,000. */
  templateStepsMax: 50_000,
  /** One rendered text in UTF-16 units; Standard Webhooks advises 20 KB, Slack takes 40,000 characters. */
  templateOutputMax: 262_144,
  /** Standard Webhooks 1.0: the bytes of a signing secret. */
  signingKeyBytesMin: 24,
  signingKeyBytesMax: 64,
  /** Separate connection pools that are kept for receivers with their own certificate authorities or client certificate. */
  tlsIdentitiesMax: 64,
  /** Look-up, TCP and TLS of one connection. */
  connectMs: 5_000,
  /** Idle connections to receivers are kept this long, then closed: most servers close theirs after 5 s or more. */
  keepAliveMs: 4_000,
  /** The length of a receiver's reason for a refusal, as quoted in a condition: reasons are codes or one sentence. */
  receiverReasonMax: 200,
  /** The longest `Retry-After` of a receiver that is honoured. */
  retryAfterMaxMs: 3_600_000,

  // -- kubernetes, telemetry
  /** One read or write of one object; the API server itself ends a request after 60 s. */
  kubernetesRequestMs: 10_000,
  /** The timeout for one page of a list, even if data is still arriving. */
  kubernetesPageMs: 60_000,
  /** Objects asked for in one page: at 5 to 15 KB each a page is about 1 MB. */
  kubernetesPageItemsMax: 100,
  /** One object as JSON: etcd takes 1.5 MB by default, and JSON may need more room than what is stored. */
  kubernetesObjectBytesMax: 8_388_608,
  /** One answer that is read as a whole. */
  kubernetesAnswerBytesMax: 16_777_216,
  /** The longest `Retry-After` of the API server that is honoured. */
  kubernetesRetryAfterMaxMs: 120_000,
  /** Tokens and certificates are read again this often (client-go: a minute), and after a 401. */
  credentialsMs: 30_000,
  /** The range of a watch's random server-side timeout, so that watches do not reconnect together (client-go: 5 to 10 min). */
  watchLifeMinMs: 240_000,
  watchLifeMaxMs: 480_000,
  /** A watch is dead after a random time in this range without data. The server sends a bookmark about every minute. */
  watchIdleMinMs: 90_000,
  watchIdleMaxMs: 120_000,
  /** A watch that was cut after this time was healthy: it is opened again at once. */
  watchShortMs: 10_000,
  /** A watch that lasts this long resets the count of failures. */
  watchHealthyMs: 60_000,
  /** The range of the exponential backoff, with jitter, for failed lists and watches. */
  reconnectMinMs: 500,
  reconnectMaxMs: 30_000,
  /** Everything is listed again this often, ±20 %, to find and count changes that a watch missed. */
  relistMs: 900_000,
  /** Decoding may block the event loop this long; all work of one turn together may take 50 ms. */
  turnMs: 10,
  /** Changes found by a list that are passed on in one turn of the event loop. */
  changesInTurnMax: 500,
  /**
   * The Lease, with client-go's defaults. A holder that does not renew it within the duration loses it, and stops before that.
   */
  leaseDurationMs: 15_000,
  leaseRenewDeadlineMs: 10_000,
  leaseRetryMs: 2_000,
  /** The pause between two checks of a replica's requirements in the cluster: if all are met, and if one is missing. */
  requirementsCheckMs: 60_000,
  requirementsRetryMs: 2_000,
  /** The pause between two checks of a mounted Secret. The kubelet itself takes up to two minutes to update it. */
  restartCheckMs: 10_000,
  /**
   * Two pauses between reads of the Lease plus one read that timed out. After a longer gap a replica may have missed a holder.
   */
  leaseUnwatchedMs: 10_000,
  /** events.k8s.io/v1 refuses longer notes. */
  kubernetesEventNoteBytesMax: 1_024,
  /** The API server deletes events after an hour. An identical event is not written again before that. */
  kubernetesEventRepeatMs: 3_600_000,
  kubernetesEventsRememberedMax: 1_000,

  // -- core/notification
  /** Destinations of one Notification, one per receiver. Each has a stream for each GitRepo. */
  destinationsMax: 20,
  /** Clusters whose target is cached, per set of targets, at about 150 bytes each. A full cache is cleared. */
  claimsMax: 20_000,
  /** `when`, in characters. */
  conditionMax: 1_024,
  /** The nesting depth of brackets in `when`. Real conditions need 5, and CEL's parser is recursive. */
  conditionDepthMax: 50,
  /** Steps of one evaluation of `when`, each 1 µs at most. The longest condition over 100 pull requests takes some 45,000. */
  conditionStepsMax: 50_000,
  /** Steps of all patterns of one `when` together, as RE2 compiles them: typical patterns have 50. */
  patternSizeMax: 500,
  /**
   * Open streams of one destination about one GitRepo's bundles or one namespace's clusters. A stream is open while its subject
   * fails, drifts or is offline, or has a message to send. At some 600 bytes each they fill ten parts. Further subjects wait.
   */
  newsStreamsMax: 1_000,
  /** Subjects that wait for a free stream are checked this often. */
  newsPauseMs: 1_000,
  /**
   * A GitRepo that is already deployed at first sight is not news, unless it was created within this time. A cut watch or a
   * killed process is back within it.
   */
  newGitRepoMs: 60_000,
  /** A GitRepo that is older than this when it is first seen is not reported as added. */
  addedMsMax: 86_400_000,
  /** The minimum pause between two checks of all clusters. A thousand clusters may each check in every 15 min. */
  clustersPauseMs: 1_000,
  /** Targets of one Notification: stages and regions; each is a stream and a status context of every GitRepo. */
  targetsMax: 20,
  /** Names of destinations: part of Kubernetes names and of comment markers (a DNS label). */
  destinationNameMax: 63,
  /** Entries of `gitRepos.names` and `gitRepos.namespaces`. Labels can select more. */
  globsMax: 50,
  /** Kubernetes' limit for a name. */
  globLengthMax: 253,
  /** Entries of `matchLabels`, `matchExpressions`, and values of one expression. */
  labelTermsMax: 20,
  labelValuesMax: 50,
  /** Kubernetes' limits: 253 for the prefix, "/", 63 for the name; 63 for a value. */
  labelKeyMax: 317,
  labelValueMax: 63,
  /** The length that browsers, proxies and servers all accept. */
  urlMax: 2_048,
  /** A URL after its template is rendered: servers accept some 8 KiB for a request's first line. */
  urlRenderedMax: 8_000,
  headersMax: 20,
  headerNameMax: 100,
  /** Servers take 8 KiB for all headers together; ours and 20 of these stay well below. */
  headerValueMax: 256,
  /** The length of a duration such as `1h30m`. Every allowed duration fits. */
  durationTextMax: 20,
  /** A settle time beyond this would hide deployments rather than confirm them. */
  settleMaxMs: 600_000,
  /** Grace and deadlines: a week covers maintenance windows and long canaries. */
  deadlineMaxMs: 604_800_000,
  /** A deadline below this is over before Fleet has polled once. */
  notReadyDeadlineMinMs: 1_000,
  /** The timeout of one webhook attempt: a shorter one is useless, and a longer one would outlive the Lease. */
  webhookTimeoutMinMs: 1_000,
  webhookTimeoutMaxMs: 30_000,
  /** A file of Notifications: 8 MiB of YAML take some 10 s to parse. An endless source (a device, a pipe) is read no further. */
  sourceBytesMax: 8_388_608,
  /** Aliases of one YAML document: enough for any real file, and too few to make a small one huge. */
  yamlAliasesMax: 100,
  /** Problems of one Notification that are reported at once; the others follow when these are fixed. */
  problemsMax: 20,
  /** The length of a wrong value as quoted in an error. */
  foundTextMax: 60,

  // -- core/fleet, core/rollout
  /** Names, ids and label values: Kubernetes allows 253, Fleet's deploymentIDs reach some 200, repository addresses 500. */
  identifierMax: 512,
  /** Labels and expressions of one ClusterGroup's selector, and values of one expression: people write a handful. */
  clusterGroupTermsMax: 1_000,
  /** Count and length of a GitRepo's annotations in messages: a channel, an address, a person. Longer ones come from tools. */
  annotationsMax: 10,
  annotationMax: 200,
  /** Ended Jobs that are remembered for each GitRepo: Fleet deletes a successful one within milliseconds. */
  endedJobsMax: 10,
  /**
   * Changed objects remembered for each GitRepo, so that tracking reads only those. A reader further behind reads all objects.
   */
  changesMax: 4_096,
  /** Strings that BundleDeployments share (ids, commits, names). A full pool starts again empty. */
  sharedTextsMax: 100_000,
  /** A failed Job is a failure after this: Fleet replaces a Job whose commit has moved within 5 s (fleet-facts §1.1, step 3). */
  jobFailedMs: 5_000,
  /** The shortest grace for an error of a bundle or cluster: harmless errors were seen to last 7.3 s (fleet-facts §1.6). */
  errorGraceMinMs: 10_000,
  /** After this, a refusal (Accepted=False) is attributed to the polled commit. Blips of 0.5 s were seen (fleet-facts §1.6). */
  refusedMs: 5_000,
  /** `status.commit` was seen up to 283 ms before its Job (fleet-facts §1.6): without a Job seen, nothing is concluded sooner. */
  watchLagMs: 2_000,
  /** fleet-facts §1.3: with a longer polling interval a confirming poll would never come in time. */
  confirmingPollMaxMs: 60_000,
  /** The wait for Fleet to follow, after GitHub showed another branch head than the commit that was just deployed. */
  branchHeadMovedMs: 60_000,
  /** A branch head that did not confirm a rollback is requested again after this. */
  branchHeadAgainMs: 300_000,
  /** A cluster that was ready for less than this has not recovered (a crash loop): its deadline keeps running. */
  steadyMinMs: 15_000,
  /** A relapse counts as a failure only after it has lasted this long: a short dip is not a crash loop. */
  relapseMinMs: 60_000,
  /**
   * A bundle has recovered once it is ready for as long as it was unhealthy, or for this long: Kubernetes resets a crash loop's
   * back-off after 10 min.
   */
  steadyMaxMs: 600_000,
  /** A problem that lasts this long is stored, so that a restart does not postpone its deadline. Most rollouts have none. */
  storedSinceMs: 30_000,
  /** Group members whose rollout is stored. One failed member fails the group. */
  storedMembersMax: 10,
  /** The stored length of a failed Job's message. */
  storedMessageMax: 300,

  // -- setup
  /** The time for a user to read GitHub's page and press its button. GitHub's code is valid for an hour. */
  setupMs: 900_000,
  /** Tries to store the App's keys, which GitHub returns only once. */
  setupStoreTries: 3,

  // -- wait
  /**
   * The polling interval for a commit's status. A workflow's token has 1,000 requests an hour for its whole repository
   * (github-facts §1.7).
   */
  waitLookMs: 10_000,
  /** GitHub's API may not know a pushed commit for some seconds. A commit that stays unknown is not in this repository. */
  waitUnknownCommitMs: 30_000,
  /** GitHub ends a job on its hosted runners after 6 h; on a self-hosted runner a job may run for days. */
  waitMaxMs: 86_400_000,
  waitDefaultMs: 1_200_000,

  // -- github
  /** GitHub asks for a second between two writes (github-facts §1.7). */
  gitHubWriteGapMs: 1_000,
  /**
   * GitHub allows 900 points a minute (github-facts §1.7). 60 writes of 5 points, each after two reads, leave 480 points for
   * history requests.
   */
  gitHubQuestionGapMs: 125,
  /** Requests that writes may need in an hour: GitHub allows 500 writes (github-facts §1.7), each after up to two reads. */
  gitHubWritesNeedHourly: 1_500,
  /** Writes per owner and hour. GitHub allows 500, including those of people and other programs (github-facts §1.7). */
  gitHubWritesHourly: 480,
  /** A write that exceeds the budget is checked again after this: a more important message may have replaced it. */
  gitHubRoomAskedMs: 60_000,
  /** GitHub asks for at least a minute if a secondary limit names no time (github-facts §1.7). */
  secondaryLimitMs: 60_000,
  /** The length of GitHub's error text as quoted in a log line or a condition. */
  gitHubReasonMax: 300,
  /** Repositories whose installation is cached: an entry costs some 150 bytes, and a miss costs one request. */
  installationsKnownMax: 10_000,
  /** A repository without the App is checked again this often, which costs 60 of GitHub's 5,000 requests an hour. */
  installationAskedMs: 60_000,
  renamesKnownMax: 1_000,
  /** A renamed repository's address is looked up again after this: another repository may have taken the old name. */
  renameKnownMs: 3_600_000,
  /** All webhook bodies that are being read at once: a sender without the secret can send bodies too, and the heap is small. */
  hooksInFlightBytesMax: 67_108_864,
} as const;
