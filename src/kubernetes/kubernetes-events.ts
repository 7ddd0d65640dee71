import { getObjectName, getSourceKind } from "../core/fleet/helm-op.ts";
import { evictOldest } from "../core/git/evict-oldest.ts";
import type { NotificationIdentity } from "../core/notification/rule.ts";
import { toOneLine } from "../core/text/one-line.ts";
import type { Clock } from "../clock/clock.ts";
import { redactSecrets } from "../secrets/redact-secrets.ts";
import type { KubernetesClient } from "./client.ts";
import { toResourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";

/** events.k8s.io/v1 rejects longer notes. */
const kubernetesEventNoteBytesMax = 1_024;
/** The API server deletes events after an hour. An identical event is not written again before that. */
const kubernetesEventRepeatMs = 3_600_000;
const eventsCachedMax = 1_000;

/** An event about a Notification that `kubectl describe` should show. */
export interface KubernetesEventInput {
  readonly notification: NotificationIdentity;
  /** Set if the event is shown on this GitRepo or HelmOp instead. */
  readonly gitRepo?: { readonly namespace: string; readonly name: string };
  /** The object's uid, so that a recreated one does not show the events of the deleted one. */
  readonly uid: string;
  readonly type: "Normal" | "Warning";
  /** CamelCase, stable: "ContextConflict". */
  readonly reason: string;
  /** The action of Signalman that the event is about: "Deliver", "Validate". */
  readonly action: string;
  readonly note: string;
}

export interface KubernetesEventsOptions {
  readonly client: KubernetesClient;
  readonly clock: Clock;
  /** Identifies this process in `reportingInstance`: the Pod's name. */
  readonly instance: string;
  /** Returns a unique suffix for each event's name. */
  readonly nonce: () => string;
}

/** The maximum length of `action`, `reason` and `reportingInstance` in events.k8s.io/v1. */
const fieldLengthMax = 128;

/**
 * Writes Kubernetes events, best effort. The same event is written at most once an hour. A failed write is not retried.
 */
export class KubernetesEvents {
  readonly #options: KubernetesEventsOptions;
  /** When each event was last written, oldest first. */
  readonly #written = new Map<string, number>();

  constructor(options: KubernetesEventsOptions) {
    this.#options = options;
  }

  /** Never rejects. A recent duplicate is not written. */
  async write(input: KubernetesEventInput, signal: AbortSignal): Promise<"written" | "duplicate" | "failed"> {
    const { client, clock } = this.#options;
    const note = truncateToBytes(toOneLine(redactSecrets(input.note)), kubernetesEventNoteBytesMax);
    const key = JSON.stringify([input.uid, input.type, input.reason, note]);
    if (!this.#isNew(key, clock.now())) return "duplicate";
    // By Kubernetes convention, events of cluster-scoped objects go to the namespace "default".
    const namespace = (input.gitRepo ?? input.notification).namespace || "default";
    try {
      const path = toResourcePath(resources.kubernetesEvents, { namespace });
      await client.create(path, this.#buildEvent(input, { namespace, note }), { signal });
      return "written";
    } catch {
      this.#written.delete(key);
      return "failed";
    }
  }

  #isNew(key: string, now: number): boolean {
    const before = this.#written.get(key);
    if (before !== undefined && now - before < kubernetesEventRepeatMs) return false;
    this.#written.delete(key);
    this.#written.set(key, now);
    evictOldest(this.#written, eventsCachedMax);
    return true;
  }

  #buildEvent(input: KubernetesEventInput, { namespace, note }: { namespace: string; note: string }) {
    const { type, reason, action } = input;
    const regarding = buildRegarding(input);
    const { clock, instance, nonce } = this.#options;
    return {
      apiVersion: "events.k8s.io/v1",
      kind: "Event",
      // Leave room for the suffix: the names of Notifications and of events both have at most 253 characters.
      metadata: { namespace, name: `${regarding.name.slice(0, 200)}.${nonce()}` },
      // MicroTime: six digits.
      eventTime: new Date(clock.now()).toISOString().replace("Z", "000Z"),
      reportingController: "signalman.dev/signalman",
      reportingInstance: instance.slice(0, fieldLengthMax) || "signalman",
      action: action.slice(0, fieldLengthMax),
      reason: reason.slice(0, fieldLengthMax),
      regarding,
      note,
      type,
    };
  }
}

function buildRegarding({ notification: { kind, namespace, name }, gitRepo, uid }: KubernetesEventInput) {
  if (gitRepo === undefined)
    return { apiVersion: "signalman.dev/v1alpha1", kind, name, uid, ...(namespace !== "" && { namespace }) };
  const object = { kind: getSourceKind(gitRepo.name), name: getObjectName(gitRepo.name) };
  return { apiVersion: "fleet.cattle.io/v1alpha1", ...object, uid, namespace: gitRepo.namespace };
}

/** Truncates to `bytesMax` bytes of UTF-8 without splitting a character. A truncated string ends with "…". */
function truncateToBytes(text: string, bytesMax: number): string {
  const bytes = Buffer.from(text);
  if (bytes.length <= bytesMax) return text;
  const ellipsis = "…";
  let end = bytesMax - Buffer.byteLength(ellipsis);
  // A byte of the form 10xxxxxx continues a character.
  while (end > 0 && ((bytes[end] ?? 0) & 0xc0) === 0x80) end -= 1;
  return bytes.toString("utf8", 0, end) + ellipsis;
}
