import { isDeepStrictEqual } from "node:util";
import type { NotificationReport } from "../core/state/core-effect.ts";
import { limits } from "../core/limits.ts";
import { formatProblem } from "../core/notification/problem.ts";
import { oneLine } from "../core/template/one-line.ts";
import type { NotificationIdentity } from "../core/notification/rule.ts";
import type { Clock } from "../clock/clock.ts";
import { withoutSecrets } from "../secrets/without-secrets.ts";
import type { KubernetesClient } from "./client.ts";
import { KubernetesError } from "./kubernetes-error.ts";
import { resourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";
import { joinShards, type ShardStatus, type ShardStatuses } from "./shard-status.ts";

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
  /** RFC 3339; absent where nothing was sent, since kubectl shows an empty time as `<unknown>`. */
  readonly lastSentTime?: string;
  readonly lastError: string;
  /** Where there are several shards: what each of them tells, by its name. The rest is what they tell together. */
  readonly shards?: ShardStatuses;
}

/** The result of a write. `gone`: the Notification is not there any more. */
export type StatusAnswer = "written" | "unchanged" | "gone";

const reasonFormat = /^[A-Za-z](?:[A-Za-z0-9_,:]*[A-Za-z0-9_])?$/;

/**
 * Writes what became of a Notification into its status: `Ready` says whether it can be used, `Delivering` whether what it asks for arrives.
 * A status that says already what is to be said is left alone; when a condition has changed is kept where it has not. How often this is
 * called is the caller's to bound.
 *
 * Each shard writes its own part, and what all of them tell together. The answer to a write shows what the others have written meanwhile.
 */
export class NotificationStatusWriter {
  readonly #client: KubernetesClient;
  readonly #clock: Clock;
  readonly #shard: string;
  /** The last status that was read or written, by path, with whose it is: one read for each Notification and process. */
  readonly #last = new Map<string, { readonly uid: string; readonly status: Partial<NotificationStatus> }>();

  constructor({ client, clock, shard }: { client: KubernetesClient; clock: Clock; shard: string }) {
    this.#client = client;
    this.#clock = clock;
    this.#shard = shard;
  }

  /** Throws KubernetesError; the next report then begins by reading. */
  async write(report: NotificationReport, signal: AbortSignal): Promise<StatusAnswer> {
    const address = addressOf(report.notification);
    const path = resourcePath(address.resource, address);
    try {
      const last = this.#last.get(path);
      // One that was deleted and applied again has no status yet.
      let before = last?.uid === report.uid ? last.status : statusOf(await this.#client.get(path, { signal }));
      let answer: StatusAnswer = "unchanged";
      for (let writes = 0; writes < limits.statusWritesMax; writes += 1) {
        const status = statusFrom(report, { before, now: this.#clock.now(), shard: this.#shard });
        if (isSame(before, status)) break;
        before = statusOf(
          await this.#client.patch(`${path}/status`, { status: patchOf(status, { before, shard: this.#shard }) }, { signal }),
        );
        answer = "written";
      }
      this.#keep(path, { uid: report.uid, status: before });
      return answer;
    } catch (error) {
      this.#last.delete(path);
      if (error instanceof KubernetesError && error.status === 404) return "gone";
      throw error;
    }
  }

  /** Those of Notifications that are gone are the first to be forgotten: nothing is written about them. */
  #keep(path: string, last: { readonly uid: string; readonly status: Partial<NotificationStatus> }): void {
    this.#last.delete(path);
    this.#last.set(path, last);
    const [oldest] = this.#last.keys();
    if (this.#last.size > limits.statusesKnownMax && oldest !== undefined) this.#last.delete(oldest);
  }
}

function addressOf({ kind, namespace, name }: NotificationIdentity) {
  return kind === "Notification"
    ? { resource: resources.notifications, namespace, name }
    : { resource: resources.clusterNotifications, name };
}

function statusOf({ status }: { readonly status?: unknown }): Partial<NotificationStatus> {
  return typeof status === "object" && status !== null ? status : {};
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
  const own = [ready(report), delivering(report, failing)].map((told) => {
    const earlier = known.find(({ type }) => type === told.type);
    const since = earlier?.status === told.status ? earlier.lastTransitionTime : undefined;
    return condition(told, { generation: report.generation, lastTransitionTime: since ?? seconds(now) });
  });
  return {
    observedGeneration: report.generation,
    // Somebody else's conditions are kept: a merge patch replaces the list as a whole.
    conditions: [...known.filter(({ type }) => own.every((it) => it.type !== type)), ...own],
    streams,
    ...(lastSentTime !== "" && { lastSentTime }),
    lastError,
    ...(!isAlone && { shards: { ...others, [shard]: part } }),
  };
}

function conditionsOf({ conditions }: Partial<NotificationStatus>): readonly Condition[] {
  return Array.isArray(conditions) ? (conditions as readonly Condition[]) : [];
}

function partOf({ streams, lastSentMs, lastError, failing }: NotificationReport, { before, shard }: Writing): ShardStatus {
  const earlier = before.shards?.[shard]?.lastSentTime ?? (shard === "" ? before.lastSentTime : "") ?? "";
  return {
    streams,
    lastSentTime: lastSentMs === 0 ? earlier : seconds(lastSentMs),
    lastError: textOf(lastError),
    reason: failing === null ? "" : wordOf(failing.code),
    message: textOf(failing?.message ?? ""),
  };
}

/** The parts of other shards. A status without parts is of the process without a shard, which did not know of others. */
function othersOf({ before, shard }: Writing): ShardStatuses {
  if (before.shards !== undefined) return Object.fromEntries(Object.entries(before.shards).filter(([name]) => name !== shard));
  if (shard === "" || before.streams === undefined) return {};
  const told = conditionsOf(before).find((it) => it.type === "Delivering" && it.status === "False" && it.reason !== "Invalid");
  const { streams, lastSentTime = "", lastError = "" } = before;
  return { "": { streams, lastSentTime, lastError, reason: told?.reason ?? "", message: told?.message ?? "" } };
}

/** Of the parts only those that are not there yet, and the own one: the others may have changed since. Null takes away what was there. */
function patchOf(status: NotificationStatus, { before, shard }: Writing): object {
  const patch = { ...status, lastSentTime: status.lastSentTime ?? null };
  if (status.shards === undefined) return patch;
  const fresh = Object.entries(status.shards).filter(([name]) => name === shard || before.shards?.[name] === undefined);
  return { ...patch, shards: Object.fromEntries(fresh) };
}

type Told = Pick<Condition, "type" | "status" | "reason" | "message">;

function condition(
  { type, status, reason, message }: Told,
  { generation, lastTransitionTime }: { generation: number; lastTransitionTime: string },
): Condition {
  return {
    type,
    status,
    reason: wordOf(reason),
    message: withoutSecrets(message).slice(0, limits.conditionMessageMax),
    lastTransitionTime,
    observedGeneration: generation,
  };
}

function ready({ problems }: NotificationReport): Told {
  const [first] = problems;
  if (first === undefined) return { type: "Ready", status: "True", reason: "Valid", message: "" };
  const message = problems.map((it) => oneLine(formatProblem(it))).join("\n");
  return { type: "Ready", status: "False", reason: first.code, message };
}

function delivering(
  { problems, isRefused }: NotificationReport,
  { reason, message }: Pick<ShardStatus, "reason" | "message">,
): Told {
  if (problems.length > 0) {
    const rest = reason === "" ? "Everything else is." : `Of everything else: ${message}`;
    const kept = isRefused ? "Nothing is sent: see the condition Ready." : `What the condition Ready names is not sent. ${rest}`;
    return { type: "Delivering", status: "False", reason: "Invalid", message: kept };
  }
  if (reason === "") return { type: "Delivering", status: "True", reason: "Delivering", message: "" };
  return { type: "Delivering", status: "False", reason, message };
}

/** The API server refuses reasons of another form. */
function wordOf(reason: string): string {
  return reasonFormat.test(reason) ? reason : "Unknown";
}

function textOf(text: string): string {
  return oneLine(withoutSecrets(text)).slice(0, limits.conditionMessageMax);
}

/** Kubernetes' times have no fractions of a second. */
function seconds(ms: number): string {
  return `${new Date(ms).toISOString().slice(0, 19)}Z`;
}

/** Compares what we write; the order of fields is not the API server's to keep. */
function isSame(before: Partial<NotificationStatus>, status: NotificationStatus): boolean {
  const { observedGeneration, conditions, streams, lastSentTime, lastError, shards } = before;
  const optional = { ...(lastSentTime !== undefined && { lastSentTime }), ...(shards !== undefined && { shards }) };
  const told = { observedGeneration, conditions, streams, lastError, ...optional };
  return isDeepStrictEqual(told, status);
}
