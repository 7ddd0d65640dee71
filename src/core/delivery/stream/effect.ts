import type { Message } from "../../message/message.ts";
import type { WebhookThread } from "../../message/webhook/webhook-thread.ts";
import type { Rule } from "../../notification/rule.ts";
import type { DeliveryDocument } from "./delivery-document.ts";
import type { SendOutcome, ParkCode } from "./outcome.ts";

/**
 * An action for the engine. The contract on the order of effects:
 *
 * - A `send` is returned only after the `saved` input that covers it, so the engine may send at once.
 * - Effects of one call of `step` are independent: they may run in any order, or at the same time.
 * - Every `save`, `remove` and `send` results in exactly one input (`saved`, `saveConflicted`, `saveFailed` or `sent`). Until
 *   then, `step` returns no second effect for the same Delivery or stream.
 * - No effect runs after the Lease's deadline: the engine aborts its requests and discards the state. A new holder starts from
 *   the stored state.
 */
export type DeliveryEffect =
  | { readonly kind: "save"; readonly document: DeliveryDocument }
  | { readonly kind: "remove"; readonly namespace: string; readonly name: string }
  | { readonly kind: "send"; readonly send: Send }
  | { readonly kind: "note"; readonly note: DeliveryNote };

interface MessageRef {
  readonly stream: string;
  readonly rule: Rule;
  readonly message: Message;
}

export interface Send extends MessageRef {
  /** True if an earlier try may have arrived. */
  readonly verify: boolean;
  /** True if a pending status at the receiver is not overwritten with another one, because only its wording may differ. */
  readonly keepsPending?: boolean;
  /** Set if `message` is joined from the stored messages of several streams. The single response counts for all of them. */
  readonly parts?: readonly MessageRef[];
  /** The thread that the last delivered message created for follow-ups. */
  readonly thread?: WebhookThread;
  /** For a webhook with `perCommit`: the commits that the receiver may show as pending. */
  readonly pendingCommits?: readonly string[];
}

/** A decision with its reason. engine/notes.ts turns it into metrics, logs and Kubernetes events. */
export type DeliveryNote =
  | { readonly kind: "dropped"; readonly stream: string; readonly commit: string; readonly reason: "behind" | "diverged" }
  /** superseded: replaced by a newer message · fellOff: dropped from a full queue. */
  | { readonly kind: "superseded" | "fellOff"; readonly stream: string; readonly count: number }
  /** `remark` is set if the message can never be shown, see `SendOutcome`. */
  | (MessageRef & Omit<Extract<SendOutcome, { kind: "delivered" }>, "thread">)
  /** undecided: the rule's `when` could not be evaluated, so the message is not sent. */
  | (MessageRef & { readonly kind: "undecided" | "retried" | "unknown" | "abandoned"; readonly reason: string })
  | (MessageRef & { readonly kind: "parked"; readonly code: ParkCode; readonly reason: string })
  /**
   * A GitRepo came from another shard. taken: it continues here · awaited: the other shard has not released it yet · forced: that
   * shard's process is gone and will never release it · unread: that shard's stored streams could not be read.
   */
  | {
      readonly kind: "handover";
      readonly gitRepo: string;
      readonly outcome: "taken" | "awaited" | "forced" | "unread";
      readonly reason: string;
    }
  /** Evaluating a GitRepo threw an error, so nothing new is reported about it. `reason` is the stack. */
  | { readonly kind: "defect"; readonly gitRepo: string; readonly reason: string }
  /** `failures`: the number of writes of this Delivery that failed in a row, up to this write. */
  | { readonly kind: "saved"; readonly delivery: string; readonly failures: number }
  | {
      readonly kind: "saveFailed" | "saveConflicted";
      readonly delivery: string;
      readonly reason: string;
      readonly failures: number;
    };

/** The note on messages that will never be sent, if there are any. */
export function createUnsentNote(kind: "superseded" | "fellOff", stream: string, count: number): DeliveryEffect[] {
  return count === 0 ? [] : [{ kind: "note", note: { kind, stream, count } }];
}
