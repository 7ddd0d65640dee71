import type { RolloutHistory, StoredCause } from "../../../src/core/history/rollout-history.ts";
import { sampleHistory, samplePastRollout } from "./rollout-history.ts";

export const rejectedError = 'Deployment.apps "web": spec.selector: field is immutable';

export interface FailedChange {
  readonly target?: string;
  /** The version that the change brings. */
  readonly version?: string;
  readonly error?: string;
  /** The number of the three clusters that are ready with the change. It has failed on the others. */
  readonly ready?: number;
}

/** The history of the app `web`. It has run 2.4.1 ("Show prices"), and the next change ("Rename the labels") has failed. */
export function sampleFailedChange({
  target = "",
  version = "2.5.0",
  error = rejectedError,
  ready = 0,
}: FailedChange = {}): RolloutHistory {
  const versionsOf = (tag: string) => [{ kind: "image", name: "acme/web", version: tag }] as const;
  const places = `on ${target || "c"}-1`;
  const cause: StoredCause = { cause: `${error} (${places})`, causeFields: { error, places } };
  const ran = samplePastRollout(1, { title: "Show prices", versions: versionsOf("2.4.1") });
  const failed = samplePastRollout(2, {
    title: "Rename the labels",
    outcome: "failed",
    versions: versionsOf(version),
    changes: undefined,
  });
  const rollouts = [{ ...failed, failure: { sinceMs: failed.startedMs, error, ...cause } }, ran];
  const { current, running, ...history } = sampleHistory({ gitRepo: "web", target, rollouts });
  return {
    ...history,
    current: { ...current, ...cause, versions: failed.versions, clusters: { total: 3, ready, failed: 3 - ready, offline: 0 } },
    running: running && { ...running, versions: ran.versions },
  };
}
