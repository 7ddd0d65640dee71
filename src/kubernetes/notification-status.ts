import { isDeepStrictEqual } from "node:util";
import { toObject } from "../core/fleet/raw-value.ts";
import { evictOldest } from "../core/git/evict-oldest.ts";
import type { NotificationReport } from "../core/state/core-effect.ts";
import { limits } from "../core/limits.ts";
import { formatProblem } from "../core/notification/schema/problem.ts";
import { toOneLine } from "../core/text/one-line.ts";
import type { NotificationIdentity } from "../core/notification/rule.ts";
import { type SavedSpec, describeFallback } from "../core/notification/resolving/spec-in-effect.ts";
import type { Clock } from "../clock/clock.ts";
import { redactSecrets } from "../secrets/redact-secrets.ts";
import type { KubernetesClient } from "./client.ts";
import { hasStatus } from "./kubernetes-error.ts";
import { type KubernetesObject, toKubernetesTime } from "./kubernetes-object.ts";
import { toResourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";
import { mergeShardStatuses, type ShardStatus, type ShardStatuses } from "./shard-status.ts";

/** A write conflicts if the spec was edited or another shard wrote meanwhile. After this many, the caller retries later. */
const statusWritesMax = 4;
/** In bytes. A larger spec is not saved, because the object must fit into etcd with its spec, this copy and kubectl's copy. */
const savedSpecMax = 256 * 1024;
/** The number of cached statuses, at a few KB each. An evicted status is read again before it is written. */
const statusesCachedMax = 1_000;

export interface StatusCondition {
  readonly type: string;
  readonly status: "True" | "False" | "Unknown";
  readonly reason: string;
  readonly message: string;
  readonly lastTransitionTime: string;
  readonly observedGeneration?: number;
}

/** `status` of a Notification as Signalman writes it. */
export interface NotificationStatus {
  readonly observedGeneration: number;
  readonly conditions: readonly StatusCondition[];
  readonly streams: NotificationReport["streams"];
  /** RFC 3339; absent if nothing was sent, since kubectl shows an empty time as `<unknown>`. */
  readonly lastSentTime?: string;
  readonly lastError: string;
  /** The spec in effect. It stays in effect after an invalid edit. */
  readonly lastValid?: SavedSpec;
  /** With several shards, the status of each, by shard name. The other fields combine all shards. */
  readonly shards?: ShardStatuses;
}

/** The result of a write. `gone`: the Notification was deleted. */
export type StatusWriteResult = "written" | "unchanged" | "gone";

const reasonFormat = /^[A-Za-z](?:[A-Za-z0-9_,:]*[A-Za-z0-9_])?$/;

/**
 * Writes the status of a Notification. `Ready` shows whether it is valid, `Delivering` whether its messages arrive. An unchanged
 * status is not written, and a condition keeps its `lastTransitionTime` until its status changes. The caller must limit the rate
 * of calls.
 * Each shard writes its own part and the combined status. Each write is conditional on the resourceVersion, so a shard that lags
 * cannot set `lastValid` or `lastSentTime` back.
 */
export class NotificationStatusWriter {
  readonly #client: KubernetesClient;
  readonly #clock: Clock;
  readonly #shard: string;
  /** The last status read or written, by path. So a process reads a Notification again only after a conflict. */
  readonly #last = new Map<string, StoredStatus>();

  constructor({ client, clock, shard }: { client: KubernetesClient; clock: Clock; shard: string }) {
    this.#client = client;
    this.#clock = clock;
    this.#shard = shard;
  }

  /** Throws KubernetesError; the next report then begins by reading. */
  async write(report: NotificationReport, signal: AbortSignal): Promise<StatusWriteResult> {
    const address = getAddress(report.notification);
    const path = toResourcePath(address.resource, address);
    const last = this.#last.get(path);
    // The least recently used entry is evicted. Deleted Notifications go first, because they get no more writes.
    this.#last.delete(path);
    let cached = last?.uid === report.uid ? last : null;
    for (let writes = 1; ; writes += 1) {
      try {
        const before = cached ?? toStoredStatus(await this.#client.get(path, { signal }));
        // A Notification that was created again must not get the spec of its predecessor.
        if (before.uid !== report.uid) return "gone";
        const status = buildStatus(report, { before: before.status, now: this.#clock.now(), shard: this.#shard });
        const isUnchanged = isSameStatus(before.status, status);
        const patch = buildPatch(status, before);
        const after = isUnchanged ? before : toStoredStatus(await this.#client.patch(`${path}/status`, patch, { signal }));
        this.#last.set(path, after);
        evictOldest(this.#last, statusesCachedMax);
        return isUnchanged ? "unchanged" : "written";
      } catch (error) {
        if (hasStatus(error, 404)) return "gone";
        if (!hasStatus(error, 409) || writes === statusWritesMax) throw error;
        cached = null;
      }
    }
  }
}

function getAddress({ kind, namespace, name }: NotificationIdentity) {
  return kind === "Notification"
    ? { resource: resources.notifications, namespace, name }
    : { resource: resources.clusterNotifications, name };
}

interface StoredStatus {
  readonly uid: string | undefined;
  readonly resourceVersion: string | undefined;
  readonly status: Partial<NotificationStatus>;
}

function toStoredStatus({ metadata: { uid, resourceVersion }, status }: KubernetesObject): StoredStatus {
  return { uid, resourceVersion, status: toObject(status) };
}

interface WriteContext {
  readonly before: Partial<NotificationStatus>;
  readonly shard: string;
}

function buildStatus(report: NotificationReport, { before, now, shard }: WriteContext & { now: number }): NotificationStatus {
  const existing = getConditions(before);
  const part = buildShardStatus(report, { before, shard });
  const others = getOtherShards({ before, shard });
  const isUnsharded = shard === "" && before.shards === undefined;
  const { streams, lastSentTime, lastError, ...failing } = mergeShardStatuses(part, others);
  const lastValid = selectNewestSpec(report, before.lastValid);
  const own = [getReadyState(report), getDeliveringState(report, failing)].map((state) => {
    const earlier = existing.find(({ type }) => type === state.type);
    const since = earlier?.status === state.status ? earlier.lastTransitionTime : undefined;
    return buildCondition(state, { generation: report.generation, lastTransitionTime: since ?? toKubernetesTime(now) });
  });
  return {
    observedGeneration: report.generation,
    // Keep the conditions of other controllers, because a merge patch replaces the whole list.
    conditions: [...existing.filter(({ type }) => own.every((it) => it.type !== type)), ...own],
    streams,
    ...(lastSentTime !== "" && { lastSentTime }),
    lastError,
    ...(lastValid !== undefined && { lastValid }),
    ...(!isUnsharded && { shards: { ...others, [shard]: part } }),
  };
}

function selectNewestSpec({ lastValid }: NotificationReport, stored: SavedSpec | undefined): SavedSpec | undefined {
  if (lastValid === undefined || (stored?.uid === lastValid.uid && stored.generation >= lastValid.generation)) return stored;
  return Buffer.byteLength(lastValid.spec) > savedSpecMax ? { ...lastValid, spec: "" } : lastValid;
}

function getConditions({ conditions }: Partial<NotificationStatus>): readonly StatusCondition[] {
  return Array.isArray(conditions) ? (conditions as readonly StatusCondition[]) : [];
}

function buildShardStatus(
  { streams, lastSentMs, lastError, failing }: NotificationReport,
  { before, shard }: WriteContext,
): ShardStatus {
  const earlier = before.shards?.[shard]?.lastSentTime ?? (shard === "" ? before.lastSentTime : "") ?? "";
  const sent = lastSentMs === 0 ? "" : toKubernetesTime(lastSentMs);
  return {
    streams,
    lastSentTime: sent > earlier ? sent : earlier,
    lastError: sanitizeMessage(lastError),
    reason: failing === null ? "" : toValidReason(failing.code),
    message: sanitizeMessage(failing?.message ?? ""),
  };
}

/** The parts of other shards. A status without parts was written by the unsharded process before any other shard wrote. */
function getOtherShards({ before, shard }: WriteContext): ShardStatuses {
  if (before.shards !== undefined) return Object.fromEntries(Object.entries(before.shards).filter(([name]) => name !== shard));
  if (shard === "" || before.streams === undefined) return {};
  const state = getConditions(before).find((it) => it.type === "Delivering" && it.status === "False" && it.reason !== "Invalid");
  const { streams, lastSentTime = "", lastError = "" } = before;
  return { "": { streams, lastSentTime, lastError, reason: state?.reason ?? "", message: state?.message ?? "" } };
}

/** null removes a field. */
function buildPatch(status: NotificationStatus, { resourceVersion }: StoredStatus): object {
  return { metadata: { resourceVersion }, status: { ...status, lastSentTime: status.lastSentTime ?? null } };
}

type ConditionState = Pick<StatusCondition, "type" | "status" | "reason" | "message">;

function buildCondition(
  { type, status, reason, message }: ConditionState,
  { generation, lastTransitionTime }: { generation: number; lastTransitionTime: string },
): StatusCondition {
  return {
    type,
    status,
    reason: toValidReason(reason),
    message: redactSecrets(message).slice(0, limits.conditionMessageMax),
    lastTransitionTime,
    observedGeneration: generation,
  };
}

function getReadyState({ problems, warnings = [], isRejected, fallback, lastValid }: NotificationReport): ConditionState {
  const found = [...problems, ...warnings];
  const prefix = isRejected || fallback !== undefined ? `${describeFallback(lastValid?.generation)} ` : "";
  // The rejected spec and the one in effect may have the same problem.
  const message = prefix + [...new Set(found.map((it) => toOneLine(formatProblem(it))))].join("\n");
  return { type: "Ready", status: problems.length === 0 ? "True" : "False", reason: found[0]?.code ?? "Valid", message };
}

/** Describes the spec in effect, so a rejected edit does not make it False. */
function getDeliveringState(
  report: NotificationReport,
  { reason, message }: Pick<ShardStatus, "reason" | "message">,
): ConditionState {
  const { problems } = report.fallback ?? report;
  if (problems.length > 0) {
    const rest = reason === "" ? "All other parts are delivered." : `Another part also fails: ${message}`;
    const isOnlySecrets = problems.every((it) => it.code === "SecretNotInherited");
    const summary = isOnlySecrets
      ? "Some parts do not inherit the ClusterNotification's Secrets"
      : "Nothing is sent for the invalid parts";
    const text = report.isRejected ? "Nothing is sent: see the Ready condition." : `${summary}: see the Ready condition. ${rest}`;
    return { type: "Delivering", status: "False", reason: "Invalid", message: text };
  }
  if (reason === "") return { type: "Delivering", status: "True", reason: "Delivering", message: "" };
  return { type: "Delivering", status: "False", reason, message };
}

/** The API server rejects reasons of any other format. */
function toValidReason(reason: string): string {
  return reasonFormat.test(reason) ? reason : "Unknown";
}

function sanitizeMessage(text: string): string {
  return toOneLine(redactSecrets(text)).slice(0, limits.conditionMessageMax);
}

/** Compares only the fields that we write. Ignores their order, which the API server does not preserve. */
function isSameStatus(before: Partial<NotificationStatus>, status: NotificationStatus): boolean {
  const fields = ["observedGeneration", "conditions", "streams", "lastSentTime", "lastError", "lastValid", "shards"] as const;
  return fields.every((it) => isDeepStrictEqual(before[it], status[it]));
}
