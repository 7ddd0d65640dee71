import { formatParenthesized } from "../../message/sentences/cause-first.ts";
import type { StoredCause } from "../rollout-history.ts";

/** The parts of a cause, in the order in which they appear in its line. Each part may be "". */
export interface CauseParts {
  /** Signalman's own text before the error, with its colon: `not ready since 12:03 UTC: `. */
  readonly prefix: string;
  /** The resource that the error begins with, with its colon: `Deployment.apps "web": `. */
  readonly resource: string;
  /** What is wrong. Causes with the same problem belong together. */
  readonly problem: string;
  readonly places: string;
}

/** Kubernetes and Fleet name a resource by its kind, and then as `"web"` or as `shop/web`. */
const resourceAtStart = /^[A-Z][\w.]* (?:"[^"]+"|[^\s/]+\/[^\s:]+): (?=.)/;

/**
 * If an earlier version wrote the line, all of it becomes `problem`. Such a version may also have kept the fields of an older
 * line.
 */
export function splitCause({ cause, causeFields }: StoredCause): CauseParts {
  const { error = "", places = "" } = causeFields ?? {};
  const suffix = error + formatParenthesized(places);
  if (error === "" || !cause.endsWith(suffix)) return { prefix: "", resource: "", problem: cause, places: "" };
  const resource = resourceAtStart.exec(error)?.[0] ?? "";
  return { prefix: cause.slice(0, -suffix.length), resource, problem: error.slice(resource.length), places };
}

/** Equal for the causes of stages that fail with the same error, whenever and on whichever clusters. */
export function getCauseError(cause: StoredCause): string {
  const { resource, problem } = splitCause(cause);
  return resource + problem;
}

/** One line for causes that have the same error, with the clusters of all. */
export function joinCauses(causes: readonly StoredCause[]): string {
  const parts = causes.map(splitCause);
  const { prefix = "", resource = "", problem = "" } = parts[0] ?? {};
  const places = [...new Set(parts.map((it) => it.places))].filter(Boolean).join("; ");
  return (parts.every((it) => it.prefix === prefix) ? prefix : "") + resource + problem + formatParenthesized(places);
}
