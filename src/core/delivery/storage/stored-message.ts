import { z } from "zod";
import type { CommitText } from "../../git/relation.ts";
import { type HistoryData, type GateTime, pickStoredHistoryData } from "../../message/history/history-data.ts";
import type { Message, MessageGitRepo } from "../../message/message.ts";
import { eventTypes } from "../../event-schema/event-types.ts";
import { hostNames } from "../../destination/host-names.ts";
import { storedAppName, storedAppUpdate, storedNamedApps, storedStage } from "./stored-named-apps.ts";
import { mapFieldNames, type Renamed } from "./field-names.ts";
import type { Shape } from "./shape.ts";
import { storedVersion } from "../../fleet/stored-version.ts";
import { type LegacyPullRequestLists, migrateLegacyLists } from "../../legacy/message-lists.ts";
import { storedNamedPullRequest, storedReason, storePullRequest } from "./stored-pull-request.ts";
import { storedRollout } from "./stored-rollout.ts";

const text = z.string();
const number = z.number();
const texts = z.array(text);
const named = z.looseObject({ namespace: text, name: text });
const event = z.enum(eventTypes);

/** The lists that an earlier version of Signalman, which had no ledger, stored in place of `alsoAffected`. */
const legacyLists = z.object({
  arrivedPullRequests: z.array(storedNamedPullRequest).optional(),
  departed: z
    .object({ commit: text, pullRequests: z.array(storedNamedPullRequest), isSwitched: z.literal(true).optional() })
    .optional(),
  reverts: z.array(z.object({ byName: text, pullRequest: storedNamedPullRequest.optional() })).optional(),
});

export const storedGateTime = z.object({
  commit: text,
  state: z.enum(["pending", "passed", "failed"]),
  healthyForMs: number,
  healthySinceMs: number.optional(),
  opensAtMs: number.optional(),
} satisfies Shape<GateTime>);

const messageNames = mapFieldNames({ appUpdate: "appNews", sharedUpdate: "sharedNews", alsoAffected: "alsoConcerned" });

type UnstoredField = "isTest" | "gate" | "sharedWith" | "boardUrl" | "joined";
/** `runningUnreported` is stored as `unheard`, and `commitResults` as `fates`. */
type StoredFields = Omit<Renamed<Message, typeof messageNames.table>, UnstoredField | "runningUnreported" | "commitResults"> &
  Record<"unheard" | "fates", unknown>;

const storedOwnStatus = z.looseObject({
  state: z.enum(["pending", "success", "failure", "error"]),
  description: text,
  overwrites: z.enum(["anything", "unlessSuccess", "unlessPending", "unsuccessful", "pending"]),
});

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
  rollout: storedRollout,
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
  // 0.6.0 stored `heads` as an empty object.
  own: z
    .object({
      commits: z.array(storedOwnStatus.extend({ commit: text })),
      heads: z.array(z.tuple([number, storedOwnStatus])).catch([]),
    })
    .optional(),
} satisfies Shape<StoredFields>);

/** `storeMessage` and `restoreMessage` translate the fields that the stored format, v1alpha1, names differently. */
export function storeMessage({
  runningUnreported,
  commitResults,
  rollout: { confirming, ...rollout },
  ...message
}: Message): unknown {
  const { pullRequests, alsoAffected, forHistory, own } = message;
  return messageNames.store({
    ...message,
    pullRequests: pullRequests.map(storePullRequest),
    alsoAffected: alsoAffected?.map(storePullRequest),
    forHistory: forHistory && { ...pickStoredHistoryData(forHistory), pushes: forHistory.pushes?.map(storePullRequest) },
    own: own && { ...own, heads: [...own.heads] },
    rollout: { ...rollout, holding: confirming },
    unheard: runningUnreported,
    fates: commitResults.map(({ result, ...it }) => ({ ...it, fate: result })),
  });
}

export function restoreMessage({
  unheard,
  fates,
  own,
  rollout: { holding, ...rollout },
  ...stored
}: z.infer<typeof storedMessage>): Message {
  const commitResults = fates.map(({ fate, ...it }) => ({ ...it, result: fate }));
  const ownStatuses: object | undefined = own && { own: { ...own, heads: new Map(own.heads) } };
  const restored = {
    ...messageNames.restore(stored),
    ...ownStatuses,
    commitResults,
    rollout: { ...rollout, confirming: holding },
  };
  const {
    arrivedPullRequests: _arrived,
    departed: _departed,
    reverts: _reverts,
    ...withoutLists
  } = restored as typeof restored & LegacyPullRequestLists;
  const message = migrateLegacyLists(withoutLists as Message, legacyLists.safeParse(stored).data ?? {});
  return unheard === undefined ? message : { ...message, runningUnreported: unheard };
}
