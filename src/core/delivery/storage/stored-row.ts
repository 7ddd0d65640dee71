import * as z from "zod";
import type { CommentRow } from "../../message/comment/comment-row.ts";
import { storedNamedPullRequest, storePullRequest } from "./stored-pull-request.ts";
import { storedChanges, storedRemedies } from "./stored-rollout.ts";
import { storedNamedApps } from "./stored-named-apps.ts";
import type { Shape } from "./shape.ts";
import { parseLegacyHeadline, formatLegacyHeadline } from "../../legacy/row-headline.ts";

const [text, number] = [z.string(), z.number()];
const texts = z.array(text);

/** A detail whose kind comes from a later version is dropped, and the headline is parsed instead. */
const storedDetail = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("offline"), names: texts }),
  z.object({ kind: z.literal("waiting"), opening: text, names: texts, count: number, reason: text }),
  z.object({
    kind: z.literal("standing"),
    sinceMs: number,
    beganLater: z.literal(true).optional(),
    change: z.enum(["none", "open", "heldBack", "deployed"]),
  }),
]);

export const storedRow = z.looseObject({
  gitRepo: text,
  target: text,
  state: z.enum(["deployed", "inProgress", "failed", "rolledBack", "rewritten"]),
  commit: text,
  rolledBackTo: text,
  detail: storedDetail.optional().catch(undefined),
  headline: text.optional(),
  isDrift: z.literal(true).optional(),
  isSwitched: z.literal(true).optional(),
  owners: z.array(number).optional(),
  changes: storedChanges.optional(),
  apps: storedNamedApps.optional(),
  remedies: storedRemedies.optional(),
  previewOf: storedNamedPullRequest.optional(),
  ready: number,
  total: number,
  offline: number,
  failed: number,
  failedNames: texts,
  failureMessage: text,
  workloadUrl: text.optional(),
  changed: z.boolean(),
  updatedMs: number,
} satisfies Shape<
  Omit<
    CommentRow & { headline: string },
    | "deployedAs"
    | "sharedWith"
    | "by"
    | "isUnderWay"
    | "unconfirmedReason"
    | "podFault"
    | "hasRun"
    | "previousCause"
    | "moves"
    | "errorPolicy"
    | "notes"
    | "needsAnnouncement"
    | "link"
    | "gitRepoApp"
    | "getAppName"
  >
>);

export function storeCommentRow(row: CommentRow | null): unknown {
  return row && { ...row, previewOf: row.previewOf && storePullRequest(row.previewOf), headline: formatLegacyHeadline(row) };
}

export function restoreCommentRow(stored: z.infer<typeof storedRow> | null): CommentRow | null {
  if (stored === null) return null;
  const { headline = "", detail = parseLegacyHeadline(headline, stored), ...row } = stored;
  return { ...row, ...(detail && { detail }) } as CommentRow;
}
