import { z } from "zod";
import type { CommitText } from "../../git/relation.ts";
import { type HistoryData, type GateTime, pickStoredHistoryData } from "../../message/history/history-data.ts";
import type { Message, MessageGitRepo, MessageRollout, NamedPullRequest } from "../../message/message.ts";
import { type EntryState, entryStatuses } from "../../pull-requests/entry-state.ts";
import type { BundleChange, RolloutChanges } from "../../verdict/bundles/bundle-changes.ts";
import { eventTypes } from "../../event-schema/event-types.ts";
import {
  type ClusterCounts,
  type Failure,
  type GitRepoCounts,
  type Reason,
  type Remedy,
  type RolloutKey,
  podFailureKinds,
} from "../../verdict/rollout.ts";
import { hostNames } from "../../destination/host-names.ts";
import { storedAppName, storedAppUpdate, storedNamedApps, storedPlaces, storedStage } from "./stored-named-apps.ts";
import { mapFieldNames, type Renamed } from "./field-names.ts";
import type { Shape } from "./shape.ts";
import { storedVersion } from "../../fleet/stored-version.ts";
import { type LegacyPullRequestLists, migrateLegacyLists } from "../../legacy/message-lists.ts";
import { unconfirmedReasons } from "../../pull-requests/unconfirmed.ts";

const text = z.string();
const number = z.number();
const texts = z.array(text);
const named = z.looseObject({ namespace: text, name: text });
const event = z.enum(eventTypes);

export const storedRemedies = z.array(z.object({ bundle: text, yaml: text } satisfies Shape<Remedy>));

/** A reason from a later release is dropped, so that the rest of the stream stays readable. */
export const storedReason = z.enum(unconfirmedReasons).optional().catch(undefined);

export const entryStateNames = mapFieldNames({
  status: "word",
  otherFailingApps: "failingBeside",
  isRevertPending: "isUnderWay",
  rollback: "departure",
});

export const storedEntryState = z.object({
  word: z.enum(entryStatuses),
  commit: text,
  ms: number,
  ready: number,
  total: number,
  offline: z.object({ count: number, names: texts }).optional(),
  by: texts.optional(),
  sharedWith: texts.optional(),
  hasFailed: z.literal(true).optional(),
  jobError: text.optional(),
  isStalled: z.literal(true).optional(),
  wait: z.object({ ms: number, opening: text, names: texts, count: number, reason: text }).optional(),
  wasDeployed: z.literal(true).optional(),
  isSuperseded: z.literal(true).optional(),
  changedSince: text.optional(),
  failingBeside: z.object({ count: number, names: texts }).optional(),
  failure: z
    .object({
      failed: number,
      failedNames: texts,
      failureMessage: text,
      workloadUrl: text.optional(),
      remedies: storedRemedies.optional(),
      isDrift: z.literal(true).optional(),
    })
    .optional(),
  crash: z.object({ bundle: text, fault: z.enum(podFailureKinds), text }).optional(),
  reason: storedReason,
  isUnderWay: z.literal(true).optional(),
  departure: z.object({ from: text, how: z.enum(["rollback", "rewrite", "switch"]) }).optional(),
} satisfies Shape<Renamed<EntryState, typeof entryStateNames.table>>);

const storedPullRequest = z.looseObject({
  number,
  mergeCommit: text,
  headSha: text,
  title: text,
  url: text,
  author: text.optional(),
  isByApp: z.literal(true).optional(),
  mergedBy: text.optional(),
  copiedAs: text.optional(),
  isPreview: z.literal(true).optional(),
  part: z.enum(["own", "none"]).optional(),
  state: storedEntryState.optional(),
} satisfies Shape<Omit<NamedPullRequest, "isCopy" | "impact"> & { part: string }>);

/** The stored name of `impact` is `part`. */
export const storedNamedPullRequest = storedPullRequest.transform(({ part, state, ...it }) => ({
  ...it,
  ...(state && { state: entryStateNames.restore(state) }),
  ...(part && { impact: part }),
}));

export function storePullRequest({ impact, ...it }: NamedPullRequest): object {
  return { ...it, state: it.state && entryStateNames.store(it.state), part: impact };
}

/** The lists that an earlier version of Signalman, which had no ledger, stored in place of `alsoAffected`. */
const legacyLists = z.object({
  arrivedPullRequests: z.array(storedNamedPullRequest).optional(),
  departed: z
    .object({ commit: text, pullRequests: z.array(storedNamedPullRequest), isSwitched: z.literal(true).optional() })
    .optional(),
  reverts: z.array(z.object({ byName: text, pullRequest: storedNamedPullRequest.optional() })).optional(),
});

const bundleChanges = z.array(
  z.object({
    name: text,
    app: storedAppName.optional(),
    places: storedPlaces.optional(),
    chartVersion: z.object({ before: text, after: text }).optional(),
    images: z.array(z.object({ name: text, before: text, after: text, isSetInValues: z.literal(true).optional() })).optional(),
    sources: z.array(z.object({ name: text, before: text, after: text })).optional(),
    keepsResources: z.literal(true).optional(),
  } satisfies Shape<BundleChange>),
);

export const storedChanges = z.object({
  added: bundleChanges,
  changed: bundleChanges,
  removed: bundleChanges,
  addedCount: number,
  changedCount: number,
  removedCount: number,
} satisfies Shape<RolloutChanges>);

export const storedGateTime = z.object({
  commit: text,
  state: z.enum(["pending", "passed", "failed"]),
  healthyForMs: number,
  healthySinceMs: number.optional(),
  opensAtMs: number.optional(),
} satisfies Shape<GateTime>);

const rollout = z.looseObject({
  key: z.looseObject({
    gitRepoUid: text,
    commit: text,
    generation: number,
    forceSyncGeneration: number,
  } satisfies Shape<RolloutKey>),
  phase: z.enum(["deploying", "ready", "failed", "removed"]),
  applied: z.boolean(),
  holding: z.boolean(),
  changed: z.boolean(),
  changes: storedChanges.optional(),
  clusters: z.looseObject({
    total: number,
    ready: number,
    failed: number,
    offline: number,
    paused: number,
    updating: number,
    offlineNames: texts,
    pausedNames: texts,
    failedNames: texts,
    updatingNames: texts,
  } satisfies Shape<ClusterCounts>),
  bundles: number,
  startedMs: number,
  failure: z
    .looseObject({
      kind: text,
      message: text,
      clusters: z.array(z.looseObject({ cluster: text, bundle: text, message: text })),
      standingSinceMs: number.optional(),
      causeCommit: text.optional(),
      beganLater: z.literal(true).optional(),
      hasOpenChange: z.literal(true).optional(),
      holdsChangeBack: z.literal(true).optional(),
      isOnlyModified: z.literal(true).optional(),
      isDrift: z.literal(true).optional(),
      uninstalled: texts.optional(),
      isStall: z.literal(true).optional(),
    } satisfies Shape<Failure>)
    .nullable(),
  remedies: storedRemedies.optional(),
  workloadUrl: text.optional(),
  causeId: text.optional(),
  waitingFor: z.array(
    z.looseObject({
      code: text,
      bundle: text,
      cluster: text,
      message: text,
      sinceMs: number,
      checkinMs: number.optional(),
    } satisfies Shape<Reason>),
  ),
  gitRepos: z
    .looseObject({
      total: number,
      ready: number,
      failed: number,
      failedNames: texts,
      waitingNames: texts,
    } satisfies Shape<GitRepoCounts>)
    .optional(),
} satisfies Shape<Omit<MessageRollout, "confirming"> & { holding: boolean }>);

const messageNames = mapFieldNames({ appUpdate: "appNews", sharedUpdate: "sharedNews", alsoAffected: "alsoConcerned" });

/** A message in a Delivery. A user or another version may have written it, so it is invalid without the fields the core reads. */
export const storedMessage = z.looseObject({
  id: text,
  sequence: number,
  installation: text.optional(),
  event,
  epoch: number,
  commit: text,
  previousCommit: text,
  lastDeployedCommit: text.optional(),
  relation: text,
  rolledBackTo: text,
  rolledBackFrom: text,
  createdMs: number,
  gitRepo: z.looseObject({
    uid: text,
    namespace: text,
    name: text,
    repo: text,
    branch: text,
    revision: text,
    labels: z.record(text, text).optional(),
    annotations: z.record(text, text).optional(),
    app: storedAppName.optional(),
  } satisfies Shape<MessageGitRepo>),
  pages: z.object({ host: z.enum(hostNames), webUrl: z.url() }).optional(),
  target: text,
  stages: z.array(storedStage).optional(),
  cluster: named.extend({ apps: texts.optional(), appCount: number.optional() }).optional(),
  bundle: named.optional(),
  rollout,
  apps: storedNamedApps.optional(),
  appNews: storedAppUpdate.optional(),
  sharedNews: z.object({ cause: text, alertKey: text.optional() }).optional(),
  failing: texts.optional(),
  pullRequests: z.array(storedNamedPullRequest),
  pullRequestsPending: z.literal(true).optional(),
  alsoConcerned: z.array(storedNamedPullRequest).optional(),
  ledgerVersion: number.optional(),
  blamed: texts.optional(),
  listsCulprits: z.boolean().optional(),
  pushers: z.array(text).optional(),
  fates: z.array(z.looseObject({ commit: text, fate: text, reason: storedReason })),
  commitText: z.looseObject({ author: text, firstLine: text } satisfies Shape<CommitText>).optional(),
  forHistory: z
    .object({
      change: z.enum(["some", "none"]).optional(),
      title: text,
      author: text,
      error: text,
      readyMs: number.optional(),
      mayLackPullRequests: z.literal(true).optional(),
      listedAfter: z.string().optional(),
      gate: storedGateTime.optional(),
      paths: texts.optional(),
      versions: z.array(storedVersion).optional(),
      pushes: z.array(storedNamedPullRequest).optional(),
      lastChange: storedNamedPullRequest.optional(),
      mergedMs: z.record(text, number).optional(),
      isCommitIdle: z.literal(true).optional(),
    } satisfies Shape<Omit<HistoryData, "clusters" | "bundles" | "causes" | "isOtherContent" | "unapplied" | "blockedBy">>)
    .optional(),
  endedIn: event.optional(),
  unheard: text.optional(),
  endsFailure: z.literal(true).optional(),
  endsRollout: z.enum(["gitRepo", "target"]).optional(),
  mayHaveOutcome: z.literal(true).optional(),
  isUnchanged: z.literal(true).optional(),
  isRestated: z.literal(true).optional(),
} satisfies Shape<
  Omit<
    Renamed<Message, typeof messageNames.table>,
    "isTest" | "runningUnreported" | "gate" | "own" | "sharedWith" | "boardUrl" | "joined" | "commitResults"
  > & {
    unheard: string;
    fates: unknown;
  }
>);

/** `storeMessage` and `restoreMessage` translate the fields that the stored format, v1alpha1, names differently. */
export function storeMessage({
  runningUnreported,
  commitResults,
  rollout: { confirming, ...rollout },
  ...message
}: Message): unknown {
  const { pullRequests, alsoAffected, forHistory } = message;
  return messageNames.store({
    ...message,
    pullRequests: pullRequests.map(storePullRequest),
    alsoAffected: alsoAffected?.map(storePullRequest),
    forHistory: forHistory && { ...pickStoredHistoryData(forHistory), pushes: forHistory.pushes?.map(storePullRequest) },
    rollout: { ...rollout, holding: confirming },
    unheard: runningUnreported,
    fates: commitResults.map(({ result, ...it }) => ({ ...it, fate: result })),
  });
}

export function restoreMessage({
  unheard,
  fates,
  rollout: { holding, ...rollout },
  ...stored
}: z.infer<typeof storedMessage>): Message {
  const commitResults = fates.map(({ fate, ...it }) => ({ ...it, result: fate }));
  const restored = { ...messageNames.restore(stored), commitResults, rollout: { ...rollout, confirming: holding } };
  const {
    arrivedPullRequests: _arrived,
    departed: _departed,
    reverts: _reverts,
    ...own
  } = restored as typeof restored & LegacyPullRequestLists;
  const message = migrateLegacyLists(own as Message, legacyLists.safeParse(stored).data ?? {});
  return unheard === undefined ? message : { ...message, runningUnreported: unheard };
}
