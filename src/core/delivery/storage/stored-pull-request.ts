import { z } from "zod";
import type { NamedPullRequest } from "../../message/message.ts";
import { type EntryState, entryStatuses } from "../../pull-requests/entry-state.ts";
import { unconfirmedReasons } from "../../pull-requests/unconfirmed.ts";
import { podFailureKinds } from "../../verdict/rollout.ts";
import { mapFieldNames, type Renamed } from "./field-names.ts";
import type { Shape } from "./shape.ts";
import { storedRemedies } from "./stored-rollout.ts";

const text = z.string();
const number = z.number();
const texts = z.array(text);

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
