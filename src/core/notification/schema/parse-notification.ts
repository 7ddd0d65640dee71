import type { z } from "zod";
import { nearest } from "../../text/suggest.ts";
import type { Notification } from "./notification.ts";
import { toProblems } from "./problem.ts";
import { found } from "../../fields/found.ts";
import { clusterNotificationSchema, notificationSchema } from "./resource-schema.ts";
import type { NotificationIdentity, Problem } from "../rule.ts";
import { pathAsWritten, withEvents } from "./former-events.ts";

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
  const identity = identityOf(raw);
  const metadata = recordOf(recordOf(raw)["metadata"]);
  const generation = numberOf(metadata["generation"]);
  const invalid = (problems: readonly Problem[]) => ({ kind: "invalid", identity, generation, problems }) as const;
  if (raw === null || typeof raw !== "object" || Array.isArray(raw)) {
    const message = `Found ${found(raw)}; expected an object of kind Notification or ClusterNotification.`;
    return invalid([{ code: "NotAnObject", path: [], message }]);
  }
  const schema: z.ZodType<{ spec: Notification["spec"] }> =
    identity.kind === "Notification" ? notificationSchema : clusterNotificationSchema;
  const written = recordOf(raw);
  const renamed = withEvents(written);
  const parsed = schema.safeParse(renamed);
  if (!parsed.success) {
    const problems = toProblems(schema, { raw: renamed, issues: parsed.error.issues });
    return invalid(problems.map((it) => ({ ...it, path: pathAsWritten(written, it.path) })));
  }
  const creationMs = Date.parse(String(metadata["creationTimestamp"])) || 0;
  return { kind: "valid", notification: { identity, generation, creationMs, spec: parsed.data.spec } };
}

/** Reads kind, namespace and name. Any kind except ClusterNotification, or a misspelling of it, counts as Notification. */
function identityOf(raw: unknown): NotificationIdentity {
  const { kind, metadata } = recordOf(raw);
  const { name, namespace } = recordOf(metadata);
  const isCluster = typeof kind === "string" && nearest(kind, ["Notification", "ClusterNotification"]) === "ClusterNotification";
  return {
    kind: isCluster ? "ClusterNotification" : "Notification",
    namespace: isCluster ? "" : textOf(namespace),
    name: textOf(name),
  };
}

function recordOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null ? (value as Record<string, unknown>) : {};
}

function textOf(value: unknown): string {
  return typeof value === "string" ? value : "";
}

function numberOf(value: unknown): number {
  return typeof value === "number" ? value : 0;
}
