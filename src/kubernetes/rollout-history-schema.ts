import { z } from "zod";
import { storedGateTime } from "../core/delivery/storage/stored-message.ts";
import { storedReason as reason } from "../core/delivery/storage/stored-pull-request.ts";
import type { Shape } from "../core/delivery/storage/shape.ts";
import { storedAppName } from "../core/delivery/storage/stored-named-apps.ts";
import type { BundleNames } from "../core/message/history/bundles-report.ts";
import {
  type ApplyBlock,
  type CurrentCommit,
  type RolloutHistory,
  type RunningCommit,
  type RemovedPullRequest,
  currentStates,
} from "../core/history/rollout-history.ts";
import { storedVersion } from "../core/fleet/stored-version.ts";
import type { CauseFields } from "../core/message/sentences/cause-first.ts";

const text = z.string();
/** The maximum is the greatest value that Date accepts. */
const time = z.number().min(0).max(8.64e15);
const flag = z.literal(true).optional();

const change = z.object({ number: z.number().optional(), commit: text, title: text, author: text, url: text });

const versionFields = {
  versions: z
    .array(storedVersion)
    .optional()
    .describe("The pinned tag, chart versions and image tags, where they can be determined."),
  lastChange: change.optional().describe("The newest pull request or push that changed the target."),
};

const causeFields = z
  .object({ error: text, places: text } satisfies Shape<CauseFields>)
  .optional()
  .describe("The last parts of cause: the error from Fleet or the Pods, and the affected clusters.");

const groups = z
  .array(z.object({ versions: z.array(storedVersion), clusters: z.array(text).optional() }))
  .optional()
  .describe("Set if the clusters run different versions. The last group contains all remaining clusters.");

export const bundleNamesSchema = z.object({
  name: text,
  shortName: text,
  releaseName: text.optional(),
  releaseNamespace: text.optional(),
  isConfiguration: flag.describe("Set if the bundle has only CRDs and configuration."),
  app: storedAppName
    .optional()
    .describe("The name of the bundle's app. The stage is set only if it differs from the GitRepo's stage."),
} satisfies Shape<BundleNames>);

/** The fields of a history that are stored in the object's metadata, or that only readers add. */
type NotInSpec = "namespace" | "isGranted" | "lease" | "parent" | "isRetired" | "unreadyCause" | "isSkipped";

/** The spec of a RolloutHistory. The fields are those of core/history/rollout-history.ts. */
export const rolloutHistorySpecSchema = z
  .object({
    gitRepo: text.describe("The GitRepo's name."),
    target: text.describe('The name of the target, or "" for the unnamed target.'),
    targetIndex: z.number().describe("The target's zero-based index in its Notification."),
    repo: text.describe("spec.repo of the GitRepo, without credentials."),
    branch: text.describe("The branch that the GitRepo follows, or the revision that it is pinned to."),
    isPinned: flag.describe("Set if branch is a revision."),
    labels: z
      .object({ app: text.optional(), stage: text.optional(), order: z.number().optional() })
      .optional()
      .describe("The GitRepo's labels signalman.dev/app, signalman.dev/stage and signalman.dev/stage-order."),
    app: storedAppName.optional().describe("The GitRepo's name as a single app, and the stage derived from its label or name."),
    clusters: z
      .array(z.object({ name: text, key: text.optional(), isBehind: flag }))
      .optional()
      .describe(
        "The target's clusters. key is NAMESPACE/NAME, if it differs from name. isBehind marks a cluster that has not run the current commit successfully.",
      ),
    paths: z.array(text).optional().describe("The first folders that the GitRepo reads. Omitted for the entire repository."),
    summary: z
      .object({ runs: text, state: text, clusters: text, since: text, cause: text })
      .describe("The columns shown by kubectl get."),
    knownSinceMs: time.describe("When the history starts. There is no data before this time."),
    current: z
      .object({
        commit: text,
        title: text,
        state: z.enum(currentStates),
        sinceMs: time,
        clusters: z.object({ total: z.number(), ready: z.number(), failed: z.number(), offline: z.number() }),
        cause: text,
        causeFields,
        ...versionFields,
        groups,
      } satisfies Shape<CurrentCommit>)
      .describe("Fleet's current commit, even if it changed nothing."),
    running: z
      .object({ commit: text, title: text, sinceMs: time, ...versionFields, groups } satisfies Shape<RunningCommit>)
      .optional()
      .describe("The last commit that ran on every cluster."),
    blocked: z
      .object({
        sinceMs: time,
        cause: text,
        apps: z.array(text),
        waiting: z.array(change),
        waitingCount: z.number(),
      } satisfies Shape<ApplyBlock>)
      .optional()
      .describe("Set while Fleet cannot apply commits: the apps that it cannot read, and the oldest pending changes."),
    settleMs: z.number().optional().describe("The target's settle time in milliseconds, if it is longer than the default."),
    gate: storedGateTime.optional().describe("The state and soak time of the target's gate."),
    deletedMs: time.optional().describe("When the GitRepo was deleted, or the target lost its last cluster."),
    unkeptMs: time
      .optional()
      .describe("Set if no Notification updates the history anymore. current and running are then out of date."),
    last: z
      .object({ writer: text, sequence: z.number(), createdMs: time })
      .describe("The last message that changed the history."),
    stamp: text
      .optional()
      .describe("Hashes of the clusters' desired state, used to detect content changes under the same commit."),
    hasOwnValues: flag.describe("Set if Helm values from git differ between clusters, and so may hide a version."),
    bundle: bundleNamesSchema.optional().describe("The GitRepo's only bundle."),
    bundleCount: z.number().optional().describe("Set if the GitRepo has several bundles."),
    bundles: text.optional().describe("The history of each bundle, compressed. Absent if there are too many bundles."),
    rollouts: text.describe("The rollouts, compressed. signalman history prints them as text or JSON."),
  } satisfies Shape<Omit<RolloutHistory, NotInSpec> & Record<"summary" | "last" | "unkeptMs", unknown>>)
  .describe("Times are in milliseconds since the Unix epoch.");

const pullRequest = z.object({ number: z.number(), title: text, url: text, mergeCommit: text, author: text.optional() });

/** Earlier versions drop all rollouts if a `by` has an unknown value, so newer causes are stored in a separate field. */
const takenAway = pullRequest
  .extend({
    by: z.enum(["rollback", "revert", "rewrite"]),
    cause: z.enum(["overwrite", "doubt"]).optional().catch(undefined),
    reason,
  })
  .transform(({ cause, by, ...it }): RemovedPullRequest => ({ ...it, by: cause ?? by }));

export function toStoredTakenAway(it: RemovedPullRequest): z.input<typeof takenAway> {
  return it.by === "overwrite" || it.by === "doubt" ? { ...it, by: "revert", cause: it.by } : { ...it, by: it.by };
}

/** The fields that most rollouts do not have (packed-rollouts.ts). */
export const rareFieldsSchema = z.object({
  removedMs: time.optional(),
  wasFound: flag,
  rolledBackFrom: text.optional(),
  failure: z
    .object({
      sinceMs: time,
      untilMs: time.optional(),
      cause: text,
      causeFields,
      error: text,
      unreadApps: z.array(text).optional(),
    })
    .optional(),
  takenAway: z.array(takenAway).optional(),
  pushesTakenAway: z
    .array(
      z.object({
        commit: text,
        title: text,
        author: text,
        url: text,
        by: z.enum(["rollback", "revert", "rewrite", "overwrite", "doubt"]).catch("doubt"),
        reason,
      }),
    )
    .optional(),
  mayLackPullRequests: flag,
  pullRequestsPending: flag,
  isCommitIdle: flag,
  isHeldUp: flag,
  edits: z.array(z.object({ id: text, by: text, isSuperseded: flag })).optional(),
});
