import { type Change, changeStream } from "./change.ts";

/**
 * removed: the GitRepo is gone · vacant: it has no cluster in the target · moved: another shard has it · suspended: it is
 * suspended · unreported: the Notification, destination or target is gone · muted: the rule is suspended or was never valid.
 */
export type OrphanReason = "removed" | "vacant" | "moved" | "unreported" | "muted" | "suspended";

/** Whether a stream has lost its GitRepo or its rule. Both fields are set, or neither. */
export interface OrphanState {
  /** The time when the stream became an orphan, and the reason. 0 and "" if it is not an orphan. */
  readonly orphanedMs: number;
  readonly orphanedFor: OrphanReason | "";
}

const change: Change<OrphanState> = changeStream;

export function markOrphaned(stream: OrphanState, reason: OrphanReason, now: number): void {
  change(stream, { orphanedFor: reason, orphanedMs: now });
}

export function clearOrphanState(stream: OrphanState): void {
  change(stream, { orphanedFor: "", orphanedMs: 0 });
}
