import type { z } from "zod";
import { findClosestMatch } from "../../text/suggest.ts";
import type { Notification } from "./notification.ts";
import { toSchemaProblems } from "./problem.ts";
import { formatFoundValue } from "../../fields/format-value.ts";
import { clusterNotificationSchema, notificationSchema } from "./resource-schema.ts";
import type { NotificationIdentity, Problem } from "../rule.ts";
import { toOriginalPath, renameLegacyEvents } from "./legacy-events.ts";

/** `identity` may be incomplete: a name that could not be read is "". */
export type ParsedNotification =
  | { readonly kind: "valid"; readonly notification: Notification }
  | {
      readonly kind: "invalid";
      readonly identity: NotificationIdentity;
      readonly generation: number;
      readonly problems: readonly Problem[];
    };

/**
 * Parses a raw object (from the API server or a file) as a Notification or ClusterNotification. Never throws, so an invalid
 * Notification does not stop the others. Returns at most `limits.problemsMax` problems. Fields that are missing on every level,
 * and two destinations with one context, are found later by `resolveRules`.
 */
export function parseNotification(raw: unknown): ParsedNotification {
  const identity = readIdentity(raw);
  const metadata = toRecord(toRecord(raw)["metadata"]);
  const generation = toNumber(metadata["generation"]);
  const invalid = (problems: readonly Problem[]) => ({ kind: "invalid", identity, generation, problems }) as const;
  if (raw === null || typeof raw !== "object" || Array.isArray(raw)) {
    const message = `Found ${formatFoundValue(raw)}; expected an object of kind Notification or ClusterNotification.`;
    return invalid([{ code: "NotAnObject", path: [], message }]);
  }
  const schema: z.ZodType<{ spec: Notification["spec"] }> =
    identity.kind === "Notification" ? notificationSchema : clusterNotificationSchema;
  const original = toRecord(raw);
  const renamed = renameLegacyEvents(original);
  const parsed = schema.safeParse(renamed);
  if (!parsed.success) {
    const problems = toSchemaProblems(schema, { raw: renamed, issues: parsed.error.issues });
    return invalid(problems.map((it) => ({ ...it, path: toOriginalPath(original, it.path) })));
  }
  const creationMs = Date.parse(String(metadata["creationTimestamp"])) || 0;
  return { kind: "valid", notification: { identity, generation, creationMs, spec: parsed.data.spec } };
}

/** Reads kind, namespace and name. Any kind except ClusterNotification, or a misspelling of it, counts as Notification. */
function readIdentity(raw: unknown): NotificationIdentity {
  const { kind, metadata } = toRecord(raw);
  const { name, namespace } = toRecord(metadata);
  const isCluster =
    typeof kind === "string" && findClosestMatch(kind, ["Notification", "ClusterNotification"]) === "ClusterNotification";
  return {
    kind: isCluster ? "ClusterNotification" : "Notification",
    namespace: isCluster ? "" : toText(namespace),
    name: toText(name),
  };
}

function toRecord(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null ? (value as Record<string, unknown>) : {};
}

function toText(value: unknown): string {
  return typeof value === "string" ? value : "";
}

function toNumber(value: unknown): number {
  return typeof value === "number" ? value : 0;
}
