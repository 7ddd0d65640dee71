import { z } from "zod";
import type { Copy } from "../../history/copies.ts";
import type { CommitText } from "../../history/relation.ts";
import type { Revert } from "../../history/reverts.ts";
import type { BundleChange, Changes } from "../../message/changes.ts";
import type { CommentRow } from "../../message/comment-row.ts";
import type { ForHistory, GateTime } from "../../message/for-history.ts";
import type { Departed, Message, MessageGitRepo, MessageRollout, Missed, NamedPullRequest } from "../../message/message.ts";
import { eventTypes } from "../../destination/event-types.ts";
import type { ClusterCounts, Failure, GitRepoCounts, Reason, RolloutKey } from "../../rollout/rollout.ts";
import { hostNames } from "../../destination/host-names.ts";

/** Requires a schema for every field, so none is forgotten. A field that an earlier version did not store must be optional. */
type Shape<Stored> = Readonly<Record<keyof Stored, z.ZodType>>;

const text = z.string();
const number = z.number();
const texts = z.array(text);
const named = z.looseObject({ namespace: text, name: text });
const event = z.enum(eventTypes);

export const storedCopy = z.object({
  of: text,
  commit: text,
  name: text,
  isPartial: z.literal(true).optional(),
} satisfies Shape<Copy>);

const pullRequest = z.looseObject({
  number,
  mergeCommit: text,
  headSha: text,
  title: text,
  url: text,
  author: text.optional(),
  isByApp: z.literal(true).optional(),
  copy: storedCopy.optional(),
  isPreview: z.literal(true).optional(),
  part: z.enum(["own", "none"]).optional(),
  sharedWith: text.optional(),
  revertedInPartBy: text.optional(),
} satisfies Shape<Omit<NamedPullRequest, "folders" | "isBackAtOnce">>);

export const storedRevert = z.object({
  commit: text,
  by: text,
  byName: text,
  pullRequest: pullRequest.optional(),
} satisfies Shape<Omit<Revert, "isRepeated">>);

export const storedMissed = z.object({ cluster: text, after: text } satisfies Shape<Missed>);

const bundleChanges = z.array(
  z.object({
    name: text,
    chartVersion: z.object({ before: text, after: text }).optional(),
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
} satisfies Shape<Changes>);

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
    } satisfies Shape<Failure>)
    .nullable(),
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
  } satisfies Shape<MessageGitRepo>),
  pages: z.object({ host: z.enum(hostNames), webUrl: z.url() }).optional(),
  target: text,
  cluster: named.optional(),
  bundle: named.optional(),
  rollout,
  pullRequests: z.array(pullRequest),
  arrivedPullRequests: z.array(pullRequest).optional(),
  departed: z
    .looseObject({
      commit: text,
      pullRequests: z.array(pullRequest),
      isSwitched: z.literal(true).optional(),
    } satisfies Shape<Departed>)
    .optional(),
  reverts: z.array(storedRevert).optional(),
  untouched: z.array(number).optional(),
  missed: z.array(storedMissed).optional(),
  blamed: texts.optional(),
  fates: z.array(z.looseObject({ commit: text, fate: text })),
  commitText: z.looseObject({ author: text, firstLine: text } satisfies Shape<CommitText>).optional(),
  forHistory: z
    .object({
      change: z.enum(["some", "none"]).optional(),
      title: text,
      author: text,
      error: text,
      readyMs: number.optional(),
      mayLackPullRequests: z.literal(true).optional(),
      gate: storedGateTime.optional(),
      paths: texts.optional(),
    } satisfies Shape<ForHistory>)
    .optional(),
  endedIn: event.optional(),
  unheard: text.optional(),
  endsFailure: z.literal(true).optional(),
  mayHaveOutcome: z.literal(true).optional(),
  isUnchanged: z.literal(true).optional(),
  isRestated: z.literal(true).optional(),
} satisfies Shape<Omit<Message, "runningUnreported" | "gate" | "sharedWith"> & { unheard: string }>);

/** `storeMessage` and `restoreMessage` translate the two fields that the stored format, v1alpha1, names differently. */
export function storeMessage({ runningUnreported, rollout: { confirming, ...rollout }, ...message }: Message): unknown {
  return { ...message, rollout: { ...rollout, holding: confirming }, unheard: runningUnreported };
}

export function restoreMessage({ unheard, rollout: { holding, ...rollout }, ...stored }: z.infer<typeof storedMessage>): Message {
  const message = { ...stored, rollout: { ...rollout, confirming: holding } } as Message;
  return unheard === undefined ? message : { ...message, runningUnreported: unheard };
}

export const storedRow = z.looseObject({
  gitRepo: text,
  target: text,
  state: z.enum(["deployed", "inProgress", "failed", "rolledBack", "rewritten"]),
  commit: text,
  rolledBackTo: text,
  headline: text.optional(),
  causeCommit: text.optional(),
  isDrift: z.literal(true).optional(),
  replaced: text.optional(),
  isSwitched: z.literal(true).optional(),
  named: z.array(z.object({ number, sharedWith: text.optional(), revertedInPartBy: text.optional() })).optional(),
  owners: z.array(number).optional(),
  changes: storedChanges.optional(),
  previewOf: pullRequest.optional(),
  ready: number,
  total: number,
  offline: number,
  failed: number,
  failedNames: texts,
  failureMessage: text,
  changed: z.boolean(),
  updatedMs: number,
} satisfies Shape<
  Omit<CommentRow, "deployedAs" | "sharedWith" | "revertedInPartBy" | "isAlarming" | "mayHaveChangedEarlier" | "link">
>);
