import * as z from "zod";
import type { CommentRow } from "../../message/comment/comment-row.ts";
import { namedPullRequest, storedChanges, storedRemedies } from "./stored-message.ts";
import { storedApps } from "./stored-named-apps.ts";
import type { Shape } from "./shape.ts";

const [text, number] = [z.string(), z.number()];
const texts = z.array(text);

export const storedRow = z.looseObject({
  gitRepo: text,
  target: text,
  state: z.enum(["deployed", "inProgress", "failed", "rolledBack", "rewritten"]),
  commit: text,
  rolledBackTo: text,
  headline: text.optional(),
  isDrift: z.literal(true).optional(),
  isSwitched: z.literal(true).optional(),
  owners: z.array(number).optional(),
  changes: storedChanges.optional(),
  apps: storedApps.optional(),
  remedies: storedRemedies.optional(),
  previewOf: namedPullRequest.optional(),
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
    CommentRow,
    | "deployedAs"
    | "sharedWith"
    | "by"
    | "isUnderWay"
    | "podFault"
    | "hasRun"
    | "formerCause"
    | "moves"
    | "remarks"
    | "isAlarming"
    | "link"
    | "whole"
    | "appNameOf"
  >
>);
