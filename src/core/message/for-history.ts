/** What a message has only for the destination `history`. */
export interface ForHistory {
  /** Whether the commit itself changed the target. Absent while Fleet has not shown that. */
  readonly change?: "some" | "none" | undefined;
  /** The title and author of the commit that Fleet has now. After a rollback, that is not the message's commit. */
  readonly title: string;
  readonly author: string;
  /** Fleet's messages about the failure. The rest of the message has only their causes. */
  readonly error: string;
  /** Set if the git host could not name the pull requests. */
  readonly mayLackPullRequests?: true | undefined;
  readonly gate?: GateTime | undefined;
}

export interface GateTime {
  readonly commit: string;
  /** Only "passed" means that the gate is open. A time that has gone by does not. */
  readonly state: "pending" | "passed" | "failed";
  readonly healthyForMs: number;
  /** Both are absent while no time counts, and after the gate has passed. */
  readonly healthySinceMs?: number | undefined;
  readonly opensAtMs?: number | undefined;
}
