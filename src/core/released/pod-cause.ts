// A Pod's cause replaces Fleet's own message, so it is in event data and in stored state as one text. See cause.ts.

/** `web crashes: exit code 1, 4 restarts (seen on berlin)`, in its parts. */
interface PodCauseParts {
  readonly cause: string;
  /** The cluster whose Pods show the cause. Absent if the text was not read from Pods. */
  readonly seenOn?: string;
}

export function serializePodCause({ cause, seenOn }: Required<PodCauseParts>): string {
  return `${cause} (seen on ${seenOn})`;
}

/** Parses a text of `serializePodCause`. The caller must first remove any hint from the end of `text` (`splitKubectlHint`). */
export function parsePodCause(text: string): PodCauseParts {
  const suffix = / \(seen on (\S+)\)$/.exec(text);
  return suffix?.[1] === undefined ? { cause: text } : { cause: text.slice(0, suffix.index), seenOn: suffix[1] };
}

export function isPodCause(text: string): boolean {
  return parsePodCause(text).seenOn !== undefined;
}

/** Removes the count of restarts from a Pod's cause, which may be anywhere in `text`. A status for one cluster ends with that count. */
export function stripRestartCount(text: string): string {
  return text.replace(/, \d+ restarts?(?= \(seen on |$)/, "");
}

/** Removes the counts of Pods and of restarts, which change all the time, so that two texts about the same cause are equal. */
export function stripPodCounts(text: string): string {
  return stripRestartCount(text).replaceAll(/\b\d+\/\d+\b/g, "");
}

/** True if `longer` gives the same cause as `text`, and then a detail. Both may end in a hint. */
export function isMoreDetailedCause(longer: string, text: string): boolean {
  return longer.startsWith(text.replace(/ \(seen on [^]*/, ": "));
}
