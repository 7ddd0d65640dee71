/** An event as the receivers saw it. The checkers read nothing else of the product. */
export type Entry = Hook | Status | Comment | Save | Look | Told;

interface Happened {
  /** When it took effect. */
  readonly ms: number;
  /** The time of the product's view of Fleet when it began to send the message. The message is checked against that view. */
  readonly sinceMs: number;
}

/** Something that a process sent. */
interface Sent extends Happened {
  /** The process's number. Later processes have higher numbers. */
  readonly process: number;
}

/** A request that reached its receiver. */
interface Arrived extends Sent {
  /** It arrived after its sender gave up or died. A webhook's receiver must then compare the sequence (docs/reference/guarantees-in-detail.md). */
  readonly isLate: boolean;
}

/** A webhook request that reached its receiver. `isTaken`: the receiver responded with 2xx, even if the response was lost. */
export interface Hook extends Arrived {
  readonly kind: "hook";
  readonly receiver: string;
  /** The request went to the receiver's new address. */
  readonly isMoved: boolean;
  readonly stream: string;
  readonly sequence: number;
  readonly id: string;
  readonly body: string;
  readonly isTaken: boolean;
}

/** A write of a commit status, a check run (context "check …") or a deployment status (context "deployment …"). */
export interface Status extends Arrived {
  readonly kind: "status";
  readonly repository: string;
  readonly sha: string;
  readonly context: string;
  readonly state: string;
  readonly description: string;
  /** The id of the check run or deployment; 0 for a commit status. */
  readonly place: number;
  /** A check run's page. */
  readonly page: string;
}

/** A comment that was created (`isNew`) or edited. */
export interface Comment extends Arrived {
  readonly kind: "comment";
  readonly repository: string;
  readonly number: number;
  readonly id: number;
  readonly body: string;
  readonly isNew: boolean;
}

export interface Save extends Happened {
  readonly kind: "save";
  /** It arrived after its process had ended. */
  readonly isLate: boolean;
  /** The shard of the process that wrote the Delivery. */
  readonly shard: string;
  readonly name: string;
  readonly bytes: number;
  /** The Delivery's streams, in their stored form. */
  readonly streams: readonly string[];
}

/**
 * A possible initial observation, such as a process start or a new Notification. The product need not report what is already
 * running.
 */
export interface Look extends Sent {
  readonly kind: "look";
  readonly why: string;
  /** The name of the affected Notification; "" for all. */
  readonly notification: string;
}

/** A line of the printed story. */
export interface Told extends Happened {
  readonly kind: "told";
  readonly text: string;
}

export class Ledger {
  readonly entries: Entry[] = [];
  /** The time of the last entry. */
  lastMs = -Infinity;
  /** Called with each entry, for a trace. */
  onEntry: (entry: Entry) => void = () => {};

  add(entry: Entry): void {
    this.entries.push(entry);
    this.lastMs = entry.ms;
    this.onEntry(entry);
  }

  of<Kind extends Entry["kind"]>(kind: Kind): Extract<Entry, { kind: Kind }>[] {
    return this.entries.filter((it): it is Extract<Entry, { kind: Kind }> => it.kind === kind);
  }

  tell(ms: number, text: string): void {
    this.add({ kind: "told", ms, sinceMs: ms, text });
  }
}
