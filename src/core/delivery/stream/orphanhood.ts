import { type Change, changeStream } from "./change.ts";

/**
 * removed: the GitRepo is gone · vacant: it has no cluster in the target · moved: another shard has it · suspended: it is
 * suspended · unreported: the Notification, destination or target is gone · muted: the rule is suspended or was never valid.
 */
export type Orphaned = "removed" | "vacant" | "moved" | "unreported" | "muted" | "suspended";

/** Whether a stream has lost its GitRepo or its rule. Both fields are set, or neither. */
export interface Orphanhood {
  /** The time when the stream became an orphan, and the reason. 0 and "" if it is not an orphan. */
  readonly orphanedMs: number;
  readonly orphanedFor: Orphaned | "";
}

const change: Change<Orphanhood> = changeStream;

export function beginOrphanhood(stream: Orphanhood, reason: Orphaned, now: number): void {
  change(stream, { orphanedFor: reason, orphanedMs: now });
}

export function endOrphanhood(stream: Orphanhood): void {
  change(stream, { orphanedFor: "", orphanedMs: 0 });
}
