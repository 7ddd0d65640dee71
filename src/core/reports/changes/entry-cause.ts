import { listFailedApps, computeAppHealth } from "../../app/health.ts";
import { splitKubectlHint } from "../../fleet/errors/read-error.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { toMessageRollout } from "../../message/compose.ts";
import { truncateError } from "../../message/errors/truncate-error.ts";
import type { MessageRollout } from "../../message/message.ts";
import { buildProgressSentence } from "../../message/sentences/progress.ts";
import type { Entry, EntryCause } from "../../pull-requests/entry.ts";
import {
  type Ledger,
  getEntryBundles,
  isEntryAbsent,
  isEntryOpen,
  withEntryDetails,
  mapEntries,
} from "../../pull-requests/ledger.ts";
import type { Rollout, TargetBundle } from "../../verdict/rollout.ts";
import { toOneLine } from "../../text/one-line.ts";
import { stripRestartCount } from "../../released/pod-cause.ts";
import { listChangedClusters } from "../../pull-requests/changed-clusters.ts";
import { serializeCause } from "../../released/cause.ts";
import { getFailureCause } from "../../message/sentences/failure-sentence.ts";

// A rollout has one verdict, but its entries may have changed different bundles. If #12 breaks `shop` and #13 breaks `cart`, each
// must show the error of its own app. These functions find the verdict and the cause for the bundles of one entry.

const causeMax = 240;

/**
 * Records on each open entry what is wrong with its own change. The text is kept, so that a comment still shows it after a fix.
 */
export function recordEntryCauses(ledger: Ledger, rollout: Rollout): Ledger {
  // While Fleet applies a commit, and just after a start, a cause can be missing although nothing has changed.
  const isCauseKnown = rollout.awaitsCause !== true && rollout.targetBundles?.isComplete === true;
  return mapEntries(ledger, (entry) => {
    if (!isEntryOpen(entry.state) || isEntryAbsent(entry)) return entry;
    const found = findCurrentCause(entry, rollout, isCauseKnown);
    // Once a later change has overwritten some of the entry's lines, a new cause may belong to that later change.
    const belongsToEntry = entry.content === "whole" || found?.text === entry.details.cause?.text;
    // A past cause keeps its text. It loses `podFault` once it is known that no Pod shows the failure for this entry.
    const kept = entry.details.cause && (isCauseKnown ? { text: entry.details.cause.text } : entry.details.cause);
    const cause = belongsToEntry && found !== undefined ? found : kept;
    return isSameValue(cause, entry.details.cause) ? entry : withEntryDetails(entry, { cause });
  });
}

function findCurrentCause(entry: Entry, rollout: Rollout, isCauseKnown: boolean): EntryCause | undefined {
  const { status, commit, failure } = entry.state;
  const bundle = isCauseKnown ? findUnhealthyBundle(entry, rollout) : undefined;
  const { pods } = bundle?.problem ?? {};
  if (pods !== undefined) return { text: shortenCause(pods.text), podFault: pods.failureKind };
  const verdict = toMessageRollout(
    findFailureBeforeJob(entry, rollout) ?? (bundle && computeAppHealth(bundle, rollout).commitVerdict) ?? rollout,
  );
  // Without an unhealthy bundle, only an entry that failed with this commit, and stores no failure itself, takes the verdict's.
  const hasFailedNow =
    status === "failed" && commit === rollout.key.commit && failure === undefined && rollout.awaitsCause !== true;
  if (bundle === undefined && !(hasFailedNow && verdict.failure !== null)) return undefined;
  const cause = verdict.failure === null ? buildProgressSentence(verdict).cause : getFailureCause(verdict.failure);
  return cause && { text: shortenCause(serializeCause(cause)) };
}

/** The entry's bundle that is unhealthy now. A bundle with a Pod failure is preferred, as that explains the most. */
export function findUnhealthyBundle({ unhealthyBundles = [] }: Entry, { targetBundles }: Rollout): TargetBundle | undefined {
  const bundles = unhealthyBundles
    .flatMap((it) => targetBundles?.byName.get(it.name) ?? [])
    .filter((it) => it.problem !== undefined);
  return bundles.find((it) => it.problem?.pods !== undefined) ?? bundles[0];
}

/** Shortens a cause to one line without restart counts. A crashing Pod keeps restarting, and each count would cost a write. */
export function shortenCause(text: string): string {
  return truncateError(stripRestartCount(toOneLine(splitKubectlHint(text)[0])), causeMax);
}

/** The verdict on the entry's bundles. If its text names stages, a failure lists only the clusters that the entry changed. */
export function getEntryVerdict(entry: Entry, rollout: Rollout): MessageRollout {
  const verdict = getBundlesVerdict(entry, rollout);
  const { failure, clusters } = verdict;
  if (failure === null || entry.places === undefined || !entry.details.apps?.on?.stages.length) return verdict;
  // A text that names stages must not list the failing clusters of a stage that the entry has not changed.
  const failing = (getEntryBundles(entry) ?? [])
    .flatMap((it) => rollout.targetBundles?.byName.get(it) ?? [])
    .flatMap((bundle) => listChangedClusters(entry, bundle).filter((it) => it.status !== "ready"));
  const names = new Set(failing.map((it) => it.name));
  const own = failure.clusters.filter((it) => names.has(it.cluster));
  if (own.length === 0 || own.length === failure.clusters.length) return verdict;
  return { ...verdict, failure: { ...failure, clusters: own }, clusters: { ...clusters, failed: names.size } };
}

/** The failure of an app that got the entry's change before Fleet's Job failed for a later commit. */
function findFailureBeforeJob({ bundles, state }: Pick<Entry, "bundles" | "state">, rollout: Rollout): Rollout | undefined {
  if (rollout.failure?.kind !== "job" || state.jobError !== undefined || state.status === "open") return undefined;
  return listFailedApps(rollout).find((it) => it.during === "anotherCommit" && bundles?.includes(it.name) !== false)?.verdict;
}

/** The verdict on the first of the entry's bundles that fails or waits, or else the rollout with their cluster counts. */
function getBundlesVerdict({ bundles, state, details: { apps } }: Entry, rollout: Rollout): MessageRollout {
  const { targetBundles } = rollout;
  const own = findFailureBeforeJob({ bundles, state }, rollout);
  if (own !== undefined) return toMessageRollout({ ...own, applied: true });
  // The entry may have changed any bundle, or Fleet has not written its bundles, so only the whole rollout describes it.
  if (bundles === undefined || state.jobError !== undefined || targetBundles?.isWritten !== true)
    return toMessageRollout(rollout);
  // The cause should be that of an app which the text names.
  const isNamed = (name: string) => apps?.listed.some((it) => it.bundle === name) === true;
  const verdicts = bundles
    .toSorted((one, other) => Number(isNamed(other)) - Number(isNamed(one)))
    .flatMap((it) => targetBundles.byName.get(it) ?? [])
    .flatMap((it) => computeAppHealth(it, rollout).commitVerdict ?? []);
  const worst = verdicts.find((it) => it.failure !== null) ?? verdicts.find((it) => it.causeId !== undefined) ?? verdicts[0];
  const clusters = targetBundles.countClusters(bundles);
  return toMessageRollout(
    worst ?? { ...rollout, applied: true, failure: null, waitingFor: [], ...(clusters.total > 0 && { clusters }) },
  );
}
