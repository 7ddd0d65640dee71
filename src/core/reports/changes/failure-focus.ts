import { failedChangesOf } from "../../app/changes.ts";
import { type FailedApp, failedApps } from "../../app/health.ts";
import { isWebhook } from "../../destination/kinds.ts";
import { limits } from "../../limits.ts";
import { idOf } from "../../pull-requests/ledger.ts";
import { isOfGitRepo } from "../../verdict/bundles/bundle-failure.ts";
import type { Failure, Rollout } from "../../verdict/rollout.ts";
import { meansFailed } from "../../delivery/stream/event-meaning.ts";
import type { Received } from "../../delivery/stream/received.ts";
import { asksOnlyForApps } from "../../delivery/stream/told-apps.ts";
import type { Draft, Pass, FailureFocus } from "../pass.ts";

type Sources = Pick<Draft, "rule" | "rollout" | "ledger" | "received">;

/** Chooses the failed apps that a message names. undefined unless the rollout fails, and a webhook posts each failure. */
export function failureFocus({ rule: { config }, rollout, ledger, received }: Sources): FailureFocus | undefined {
  const { failure, key } = rollout;
  if (failure === null || !isWebhook(config) || config.perCommit === true) return undefined;
  const failed = failedApps(rollout);
  const told = new Set(toldFailing(received, rollout));
  const { acknowledged } = received;
  const isKnown = acknowledged?.commit === key.commit && meansFailed(acknowledged.event);
  const quoted = isOfGitRepo(failure) ? undefined : failed.find((it) => isQuoted(it, failure));
  const untold = failed.find((it) => !told.has(it.name));
  // A commit's own failure goes first. Any other follows in a message of its own.
  const isOwnFirst = !isKnown && (failure.standingSinceMs === undefined || isOfGitRepo(failure));
  const first = isOwnFirst ? quoted : (untold ?? quoted);
  if (first === undefined || rollout.bundles < 2)
    return {
      named: [],
      isFurther: false,
      failing: [...told, ...(first && !told.has(first.name) ? [first.name] : [])],
    };
  const reasonOf = ({ name, verdict }: FailedApp) =>
    JSON.stringify([told.has(name), verdict.failure?.causeCommit, failedChangesOf(ledger, name).map(idOf)]);
  const reason = reasonOf(first);
  const named = [first, ...failed.filter((it) => it !== first && reasonOf(it) === reason)];
  const isFurther = received.hasOpenFailure && !told.has(first.name);
  return { named, isFurther, failing: [...new Set([...told, ...named.map((it) => it.name)])] };
}

function isQuoted({ name, verdict }: FailedApp, { clusters: [first], message }: Failure): boolean {
  return first === undefined ? verdict.failure?.message === message : first.bundle === name;
}

/** The bundles whose failure was reported. An earlier version did not store them, so all that fail now count as reported. */
function toldFailing({ failing, hasOpenFailure }: Received, rollout: Rollout): readonly string[] {
  return failing ?? (hasOpenFailure ? failedApps(rollout).map((it) => it.name) : []);
}

/** The next value of `Received.failing`: a bundle that has run well, or is gone, can be news again. undefined if it stays. */
export function failingAfter({ stream, rule, rollout }: Pass): readonly string[] | undefined {
  const { targetBundles } = rollout;
  if (!stream.hasOpenFailure || !isWebhook(rule.config) || targetBundles === undefined || asksOnlyForApps(rule)) return undefined;
  const failing = toldFailing(stream, rollout).filter((it) => (targetBundles.byName.get(it)?.phase ?? "ready") !== "ready");
  return rollout.phase === "ready" || failing.length === stream.failing?.length ? undefined : failing;
}

/** The pause between messages when many bundles fail one after the other, as on an unhealthy cluster. */
const massPauseMs = 60_000;

/** The earliest time for the message about a further failure. */
export function furtherDueMs({ stream, rule }: Omit<Pass, "rollout">, { failing }: FailureFocus): number {
  const lastMs = (rule.order === "every" ? stream.queue.at(-1)?.createdMs : undefined) ?? stream.lastSentMs;
  return failing.length > limits.namesInDescriptionMax + 1 ? lastMs + massPauseMs : 0;
}

/** The rollout with the failure of the first named bundle in front. */
export function withFocus(rollout: Rollout, focus: FailureFocus | undefined): Rollout {
  const { failure, workloadUrl: _workloadUrl, ...rest } = rollout;
  const [first] = focus?.named ?? [];
  const own = first?.verdict;
  if (first === undefined || !own?.failure || failure === null || isQuoted(first, failure)) return rollout;
  const others = own.failure.kind === "cluster" ? failure.clusters.filter((it) => it.bundle !== first.name) : [];
  const clusters = [...own.failure.clusters, ...others].slice(0, limits.listedClustersMax);
  // The verdict on one bundle does not know that the commit's change fails or waits in another bundle.
  const isChangeOpen = failure.standingSinceMs === undefined || failure.hasOpenChange === true;
  const ofCommit = {
    ...(isChangeOpen && { hasOpenChange: true as const }),
    ...(failure.holdsChangeBack && { holdsChangeBack: true as const }),
  };
  return {
    ...rest,
    failure: own.failure.standingSinceMs === undefined ? { ...own.failure, clusters } : { ...own.failure, ...ofCommit, clusters },
    // While Fleet cannot apply the commit, the rollout counts no cluster as failed.
    ...(isOfGitRepo(failure) && { clusters: own.clusters }),
    ...(own.workloadUrl !== undefined && { workloadUrl: own.workloadUrl }),
  };
}
