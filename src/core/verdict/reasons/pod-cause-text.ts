// A Pod's cause stands where Fleet's own message would, and stored messages and rows have only that text. So its form is written and
// read in this file alone, and all others get fields.

/** `web crashes: exit code 1, 4 restarts (seen on berlin)`, in its parts. */
interface SeenCause {
  readonly cause: string;
  /** The cluster whose Pods show it. Absent if the text was not read from Pods. */
  readonly seenOn?: string;
}

export function writeCause({ cause, seenOn }: Required<SeenCause>): string {
  return `${cause} (seen on ${seenOn})`;
}

/** `text` must have no hint at its end (`splitHint`). */
export function readCause(text: string): SeenCause {
  const ending = / \(seen on (\S+)\)$/.exec(text);
  return ending?.[1] === undefined ? { cause: text } : { cause: text.slice(0, ending.index), seenOn: ending[1] };
}

export function isPodCause(text: string): boolean {
  return readCause(text).seenOn !== undefined;
}

/** The cause may stand anywhere in `text`. */
export function withoutRestarts(text: string): string {
  return text.replace(/, \d+ restarts?(?= \(seen on )/, "");
}

/** Equal for texts of one cause. The counts of Pods and of their restarts change all the time. */
export function withoutCounts(text: string): string {
  return withoutRestarts(text).replaceAll(/\b\d+\/\d+\b/g, "");
}

/** True if `longer` gives the same cause as `text`, and then a detail. Both may end in a hint. */
export function addsDetail(longer: string, text: string): boolean {
  return longer.startsWith(text.replace(/ \(seen on [^]*/, ": "));
}
