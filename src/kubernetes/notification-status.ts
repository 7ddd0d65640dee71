import { isDeepStrictEqual } from "node:util";
import { objectOf } from "../core/fleet/raw-value.ts";
import { forgetOldest } from "../core/git/forget-oldest.ts";
import type { NotificationReport } from "../core/state/core-effect.ts";
import { limits } from "../core/limits.ts";
import { formatProblem } from "../core/notification/schema/problem.ts";
import { oneLine } from "../core/text/one-line.ts";
import type { NotificationIdentity } from "../core/notification/rule.ts";
import { type SavedSpec, describeFallback } from "../core/notification/resolving/spec-in-effect.ts";
import type { Clock } from "../clock/clock.ts";
import { withoutSecrets } from "../secrets/without-secrets.ts";
import type { KubernetesClient } from "./client.ts";
import { hasStatus } from "./kubernetes-error.ts";
import { type KubernetesObject, isoSecond } from "./kubernetes-object.ts";
import { resourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";
import { joinShards, type ShardStatus, type ShardStatuses } from "./shard-status.ts";

/** A write conflicts if the spec was edited or another shard wrote meanwhile. After this many, the caller retries later. */
const statusWritesMax = 4;
/** In bytes. A larger spec is not saved, because the object must fit into etcd with its spec, this copy and kubectl's copy. */
const savedSpecMax = 256 * 1024;
/** Notifications whose status is remembered, at a few KB each; one that was forgotten is read before it is written. */
const statusesKnownMax = 1_000;

export interface Condition {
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
  readonly conditions: readonly Condition[];
  readonly streams: NotificationReport["streams"];
  /** RFC 3339; absent if nothing was sent, since kubectl shows an empty time as `<unknown>`. */
  readonly lastSentTime?: string;
  readonly lastError: string;
  /** The spec in effect. It stays in effect after an invalid edit. */
  readonly lastValid?: SavedSpec;
  /** With several shards, the status of each, by shard name. The other fields combine all shards. */
  readonly shards?: ShardStatuses;
}

/** The result of a write. `gone`: the Notification is not there any more. */
export type StatusAnswer = "written" | "unchanged" | "gone";

const reasonFormat = /^[A-Za-z](?:[A-Za-z0-9_,:]*[A-Za-z0-9_])?$/;

/**
 * Writes the status of a Notification. `Ready` says whether it is valid, `Delivering` whether its messages arrive. An unchanged
 * status is not written, and a condition keeps its `lastTransitionTime` until its status changes. The caller must limit the rate
 * of calls.
 *
 * Each shard writes its own part and the combined status. Each write is conditional on the resourceVersion, so a shard that lags
 * cannot set `lastValid` or `lastSentTime` back.
 */
export class NotificationStatusWriter {
  readonly #client: KubernetesClient;
  readonly #clock: Clock;
  readonly #shard: string;
  /** The last status read or written, by path. So a process reads a Notification again only after a conflict. */
  readonly #last = new Map<string, Stored>();

  constructor({ client, clock, shard }: { client: KubernetesClient; clock: Clock; shard: string }) {
    this.#client = client;
    this.#clock = clock;
    this.#shard = shard;
  }

  /** Throws KubernetesError; the next report then begins by reading. */
  async write(report: NotificationReport, signal: AbortSignal): Promise<StatusAnswer> {
    const address = addressOf(report.notification);
    const path = resourcePath(address.resource, address);
    const last = this.#last.get(path);
    // The least recently used entry is evicted. Deleted Notifications go first, because they get no more writes.
    this.#last.delete(path);
    let remembered = last?.uid === report.uid ? last : null;
    for (let writes = 1; ; writes += 1) {
      try {
        const before = remembered ?? storedOf(await this.#client.get(path, { signal }));
        // A Notification that was created again must not get the spec of its predecessor.
        if (before.uid !== report.uid) return "gone";
        const status = statusFrom(report, { before: before.status, now: this.#clock.now(), shard: this.#shard });
        const isUnchanged = isSame(before.status, status);
        const patch = patchOf(status, before);
        this.#last.set(path, isUnchanged ? before : storedOf(await this.#client.patch(`${path}/status`, patch, { signal })));
        forgetOldest(this.#last, statusesKnownMax);
        return isUnchanged ? "unchanged" : "written";
      } catch (error) {
        if (hasStatus(error, 404)) return "gone";
        if (!hasStatus(error, 409) || writes === statusWritesMax) throw error;
        remembered = null;
      }
    }
  }
}

function addressOf({ kind, namespace, name }: NotificationIdentity) {
  return kind === "Notification"
    ? { resource: resources.notifications, namespace, name }
    : { resource: resources.clusterNotifications, name };
}

interface Stored {
  readonly uid: string | undefined;
  readonly resourceVersion: string | undefined;
  readonly status: Partial<NotificationStatus>;
}

function storedOf({ metadata: { uid, resourceVersion }, status }: KubernetesObject): Stored {
  return { uid, resourceVersion, status: objectOf(status) };
}

interface Writing {
  readonly before: Partial<NotificationStatus>;
  readonly shard: string;
}

function statusFrom(report: NotificationReport, { before, now, shard }: Writing & { now: number }): NotificationStatus {
  const known = conditionsOf(before);
  const part = partOf(report, { before, shard });
  const others = othersOf({ before, shard });
  const isAlone = shard === "" && before.shards === undefined;
  const { streams, lastSentTime, lastError, ...failing } = joinShards(part, others);
  const lastValid = newestSpecOf(report, before.lastValid);
  const own = [ready(report), delivering(report, failing)].map((state) => {
    const earlier = known.find(({ type }) => type === state.type);
    const since = earlier?.status === state.status ? earlier.lastTransitionTime : undefined;
    return condition(state, { generation: report.generation, lastTransitionTime: since ?? isoSecond(now) });
  });
  return {
    observedGeneration: report.generation,
    // Keep the conditions of other controllers, because a merge patch replaces the whole list.
    conditions: [...known.filter(({ type }) => own.every((it) => it.type !== type)), ...own],
    streams,
    ...(lastSentTime !== "" && { lastSentTime }),
    lastError,
    ...(lastValid !== undefined && { lastValid }),
    ...(!isAlone && { shards: { ...others, [shard]: part } }),
  };
}

function newestSpecOf({ lastValid }: NotificationReport, stored: SavedSpec | undefined): SavedSpec | undefined {
  if (lastValid === undefined || (stored?.uid === lastValid.uid && stored.generation >= lastValid.generation)) return stored;
  return Buffer.byteLength(lastValid.spec) > savedSpecMax ? { ...lastValid, spec: "" } : lastValid;
}

function conditionsOf({ conditions }: Partial<NotificationStatus>): readonly Condition[] {
  return Array.isArray(conditions) ? (conditions as readonly Condition[]) : [];
}

function partOf({ streams, lastSentMs, lastError, failing }: NotificationReport, { before, shard }: Writing): ShardStatus {
  const earlier = before.shards?.[shard]?.lastSentTime ?? (shard === "" ? before.lastSentTime : "") ?? "";
  const sent = lastSentMs === 0 ? "" : isoSecond(lastSentMs);
  return {
    streams,
    lastSentTime: sent > earlier ? sent : earlier,
    lastError: textOf(lastError),
    reason: failing === null ? "" : validReason(failing.code),
    message: textOf(failing?.message ?? ""),
  };
}

/** The parts of other shards. A status without parts was written by the unsharded process before it knew of other shards. */
function othersOf({ before, shard }: Writing): ShardStatuses {
  if (before.shards !== undefined) return Object.fromEntries(Object.entries(before.shards).filter(([name]) => name !== shard));
  if (shard === "" || before.streams === undefined) return {};
  const state = conditionsOf(before).find((it) => it.type === "Delivering" && it.status === "False" && it.reason !== "Invalid");
  const { streams, lastSentTime = "", lastError = "" } = before;
  return { "": { streams, lastSentTime, lastError, reason: state?.reason ?? "", message: state?.message ?? "" } };
}

/** null removes a field. */
function patchOf(status: NotificationStatus, { resourceVersion }: Stored): object {
  return { metadata: { resourceVersion }, status: { ...status, lastSentTime: status.lastSentTime ?? null } };
}

type ConditionState = Pick<Condition, "type" | "status" | "reason" | "message">;

function condition(
  { type, status, reason, message }: ConditionState,
  { generation, lastTransitionTime }: { generation: number; lastTransitionTime: string },
): Condition {
  return {
    type,
    status,
    reason: validReason(reason),
    message: withoutSecrets(message).slice(0, limits.conditionMessageMax),
    lastTransitionTime,
    observedGeneration: generation,
  };
}

function ready({ problems, warnings = [], isRefused, fallback, lastValid }: NotificationReport): ConditionState {
  const found = [...problems, ...warnings];
  const opening = isRefused || fallback !== undefined ? `${describeFallback(lastValid?.generation)} ` : "";
  // The rejected spec and the one in effect may have the same problem.
  const message = opening + [...new Set(found.map((it) => oneLine(formatProblem(it))))].join("\n");
  return { type: "Ready", status: problems.length === 0 ? "True" : "False", reason: found[0]?.code ?? "Valid", message };
}

/** Describes the spec in effect, so a rejected edit does not make it False. */
function delivering(report: NotificationReport, { reason, message }: Pick<ShardStatus, "reason" | "message">): ConditionState {
  const { problems } = report.fallback ?? report;
  if (problems.length > 0) {
    const rest = reason === "" ? "All other parts are delivered." : `Another part also fails: ${message}`;
    const lacksOnlySecrets = problems.every((it) => it.code === "SecretNotInherited");
    const lack = lacksOnlySecrets
      ? "Some parts do not inherit the ClusterNotification's Secrets"
      : "Nothing is sent for the invalid parts";
    const kept = report.isRefused ? "Nothing is sent: see the Ready condition." : `${lack}: see the Ready condition. ${rest}`;
    return { type: "Delivering", status: "False", reason: "Invalid", message: kept };
  }
  if (reason === "") return { type: "Delivering", status: "True", reason: "Delivering", message: "" };
  return { type: "Delivering", status: "False", reason, message };
}

/** The API server refuses reasons of another form. */
function validReason(reason: string): string {
  return reasonFormat.test(reason) ? reason : "Unknown";
}

function textOf(text: string): string {
  return oneLine(withoutSecrets(text)).slice(0, limits.conditionMessageMax);
}

/** Compares only the fields that we write. Ignores their order, which the API server does not preserve. */
function isSame(before: Partial<NotificationStatus>, status: NotificationStatus): boolean {
  const fields = ["observedGeneration", "conditions", "streams", "lastSentTime", "lastError", "lastValid", "shards"] as const;
  return fields.every((it) => isDeepStrictEqual(before[it], status[it]));
}
