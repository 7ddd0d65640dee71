import type { Message } from "../core/message/message.ts";
import type { WritePriority } from "../ports/git-host.ts";
import type { StatusWrite } from "./commit-status-writes.ts";
import type { Attempt } from "./destination.ts";

// Whether a write of a mark needs a read, whether it is needed at all, and how urgent it is.

/** What a mark shows. If it equals the wanted content, no write is needed. */
export interface MarkContent {
  /** null if there is no mark. */
  readonly state: StatusWrite["state"] | null;
  /** Everything else that can differ between two marks. It is only compared. */
  readonly text: string;
  /** The rollout that the mark belongs to, if a commit has one mark for each. */
  readonly rollout?: string;
}

/**
 * True if no earlier message can have marked this commit: it is ahead of the last reported commit, no earlier try may have
 * arrived, and the stream has never gone back or lost the order of its commits (epoch 0).
 */
export function isCertainlyUnmarked({ message, verify }: Attempt, { sha }: StatusWrite): boolean {
  return sha === message.commit && !verify && message.relation === "ahead" && message.epoch === 0;
}

/** True if the host already shows this text, or shows a state that this write may not replace (`overwrites`). */
export function shouldSkipWrite(
  { overwrites, wanted }: Pick<StatusWrite, "overwrites"> & { wanted: MarkContent },
  shown: MarkContent,
): boolean {
  if (shown.state === wanted.state && shown.text === wanted.text) return true;
  switch (overwrites) {
    case "anything":
      return false;
    case "unlessFinal":
      return shown.state === "success" || shown.state === "failure";
    case "unlessSuccess":
      return shown.state === "success";
    case "unlessPending":
      return shown.state === "success" || shown.state === "pending";
    case "unsuccessful":
      return shown.state === null || shown.state === "success";
    case "pending":
      return shown.state !== "pending";
  }
}

/** GitHub limits writes per hour, so a commit's own outcome goes before the results of older commits. */
export function getWritePriority({ state, about }: StatusWrite, { isUnchanged }: Message): WritePriority {
  if (isUnchanged === true) return "unchanged";
  // A gate's pending status may revoke a success.
  if (state === "pending" && about?.gate === undefined) return "pending";
  return about === null ? "older" : "outcome";
}
