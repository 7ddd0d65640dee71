import type { CoreEffect, NotificationReport, NotificationWarning } from "../core/state/core-effect.ts";
import type { DeliveryNote } from "../core/delivery/stream/effect.ts";
import type { Log } from "../telemetry/log.ts";
import type { Metrics } from "../telemetry/metrics.ts";

export interface NoteHandlerOptions {
  readonly log: Log;
  readonly metrics: Metrics;
  /** Milliseconds since the epoch. */
  readonly now: () => number;
  /** Writes the Notification's status and, if something is wrong, a Kubernetes event. Must not throw. */
  readonly report: (report: NotificationReport) => void;
  /** Writes a Kubernetes event. Must not throw. */
  readonly warn: (warning: NotificationWarning) => void;
}

/** Turns the core's decisions into logs, metrics and reports. This is the only place that shows their reasons to users. */
export function createNoteHandler(
  options: NoteHandlerOptions,
): (effect: Extract<CoreEffect, { kind: "note" | "report" | "warn" }>) => void {
  return (effect) => {
    if (effect.kind === "report") options.report(effect.report);
    else if (effect.kind === "warn") warn(effect.warning, options);
    else recordNote(effect.note, options);
  };
}

function warn(warning: NotificationWarning, options: NoteHandlerOptions): void {
  const { notification, code, message } = warning;
  // Each abandoned message has its own line in the log already.
  if (code !== "Abandoned") options.log.warn({ notification, code }, message);
  options.warn(warning);
}

function recordNote(note: DeliveryNote, { log, metrics, now }: NoteHandlerOptions): void {
  switch (note.kind) {
    case "dropped":
      metrics.count("signalman_messages_withheld_total", { reason: "dropped" });
      log.info(
        { stream: note.stream, commit: note.commit, reason: note.reason },
        "not reported: the commit is older than a reported commit, and is not a confirmed rollback",
      );
      return;
    case "superseded":
    case "fellOff":
      metrics.count("signalman_messages_withheld_total", { reason: note.kind }, note.count);
      log.debug({ stream: note.stream, count: note.count }, note.kind);
      return;
    case "undecided":
      log.warn({ stream: note.stream, event: note.message.event, reason: note.reason }, "not sent: `when` cannot be evaluated");
      return;
    case "handover":
      log[note.outcome === "taken" ? "info" : "warn"](
        { gitRepo: note.gitRepo, reason: note.reason },
        handoverMessages[note.outcome],
      );
      return;
    case "defect":
      metrics.count("signalman_defects_total", {});
      log.error(
        { gitRepo: note.gitRepo, reason: note.reason },
        "cannot evaluate this GitRepo because of a bug in Signalman; other GitRepos are not affected. Please report the bug",
      );
      return;
    case "saved":
      metrics.count("signalman_delivery_writes_total", { outcome: "saved" });
      return;
    case "saveFailed":
    case "saveConflicted":
      metrics.count("signalman_delivery_writes_total", { outcome: note.kind === "saveFailed" ? "failed" : "conflict" });
      log.warn(
        { delivery: note.delivery, reason: note.reason },
        "the Delivery could not be written; nothing that depends on it is sent",
      );
      return;
    default:
      recordMessageNote(note, { log, metrics, now });
  }
}

const handoverMessages: Readonly<Record<Extract<DeliveryNote, { kind: "handover" }>["outcome"], string>> = {
  taken: "the GitRepo moved from another shard: continuing from that shard's state",
  awaited: "the GitRepo moved from another shard: waiting for that shard to release it",
  forced: "the GitRepo moved from another shard, which did not release it: continuing without that shard's final state",
  unread: "cannot read the GitRepo's state from other shards: waiting",
};

type MessageNote = Extract<DeliveryNote, { message: unknown }>;

function recordMessageNote(note: MessageNote, { log, metrics, now }: Pick<NoteHandlerOptions, "log" | "metrics" | "now">): void {
  const { message, rule, stream, kind } = note;
  const destination = rule.config.type;
  metrics.count("signalman_messages_total", { destination, event: message.event, outcome: kind });
  const fields = { stream, event: message.event, commit: message.commit, id: message.id };
  if (kind === "delivered") {
    metrics.observe("signalman_delivery_seconds", { destination }, (now() - message.createdMs) / 1_000);
    if (note.remark === undefined) log.info(fields, "told");
    else log.warn({ ...fields, reason: note.remark }, "partially delivered");
    return;
  }
  const level = kind === "parked" || kind === "abandoned" ? "warn" : "info";
  log[level]({ ...fields, reason: note.reason }, kind);
}
