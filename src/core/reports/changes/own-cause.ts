import { failedApps, healthOf } from "../../app/health.ts";
import { splitHint } from "../../fleet/errors/read-error.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { reportedRollout } from "../../message/compose.ts";
import { cutToCause } from "../../message/errors/cut-to-cause.ts";
import type { MessageRollout } from "../../message/message.ts";
import { progress } from "../../message/sentences/progress.ts";
import type { Entry, OwnCause } from "../../pull-requests/entry.ts";
import { type Ledger, bundlesOf, hasLeft, isOpen, withDetails, withEntries } from "../../pull-requests/ledger.ts";
import type { Rollout, TargetBundle } from "../../verdict/rollout.ts";
import { oneLine } from "../../text/one-line.ts";
import { withoutRestarts } from "../../released/pod-cause.ts";
import { ownClusters } from "../../pull-requests/own-clusters.ts";
import { storeCause } from "../../released/cause.ts";
import { failureCause } from "../../message/sentences/failure-sentence.ts";

const causeMax = 240;

/** Notes on each open entry what is wrong with its own change. The text stays, so that a comment keeps it after a correction. */
export function withOwnCauses(ledger: Ledger, rollout: Rollout): Ledger {
  // While Fleet applies a commit, and just after a start, a cause can be missing although nothing has changed.
  const isShown = rollout.awaitsCause !== true && rollout.targetBundles?.isComplete === true;
  return withEntries(ledger, (entry) => {
    if (!isOpen(entry.state) || hasLeft(entry)) return entry;
    const found = causeNow(entry, rollout, isShown);
    // Once a later change has overwritten some of the entry's lines, a new cause may be the fault of that later change.
    const isOwn = entry.content === "whole" || found?.text === entry.details.cause?.text;
    const kept = entry.details.cause && (isShown ? { text: entry.details.cause.text } : entry.details.cause);
    const cause = (isOwn && found) || kept;
    return isSameValue(cause, entry.details.cause) ? entry : withDetails(entry, { cause });
  });
}

function causeNow(entry: Entry, rollout: Rollout, isShown: boolean): OwnCause | undefined {
  const { word, commit, failure } = entry.state;
  const bundle = isShown ? troubledBundleOf(entry, rollout) : undefined;
  const { pods } = bundle?.trouble ?? {};
  if (pods !== undefined) return { text: causeLine(pods.text), podFault: pods.fault };
  const verdict = reportedRollout(failureBehindJob(entry, rollout) ?? (bundle && healthOf(bundle, rollout).ofCommit) ?? rollout);
  const hasFailedNow =
    word === "failed" && commit === rollout.key.commit && failure === undefined && rollout.awaitsCause !== true;
  if (bundle === undefined && !(hasFailedNow && verdict.failure !== null)) return undefined;
  const cause = verdict.failure === null ? progress(verdict).cause : failureCause(verdict.failure);
  return cause && { text: causeLine(storeCause(cause)) };
}

/** The entry's bundle that is in trouble now. A bundle with a fault of Pods is preferred, as that explains the most. */
export function troubledBundleOf({ troubled = [] }: Entry, { targetBundles }: Rollout): TargetBundle | undefined {
  const bundles = troubled.flatMap((it) => targetBundles?.byName.get(it.name) ?? []).filter((it) => it.trouble !== undefined);
  return bundles.find((it) => it.trouble?.pods !== undefined) ?? bundles[0];
}

/** Shortens a cause to one line without restart counts. A crashing Pod restarts for ever, and each count would cost a write. */
export function causeLine(text: string): string {
  return cutToCause(withoutRestarts(oneLine(splitHint(text)[0])), causeMax);
}

/** The verdict on the entry's bundles: on the first that fails or waits, or else their counts. */
export function verdictOn(entry: Entry, rollout: Rollout): MessageRollout {
  const verdict = verdictOnBundles(entry, rollout);
  const { failure, clusters } = verdict;
  if (failure === null || entry.places === undefined || !entry.details.apps?.on?.stages.length) return verdict;
  // A text that names stages must not list the failing clusters of a stage that the entry has not changed.
  const failing = (bundlesOf(entry) ?? [])
    .flatMap((it) => rollout.targetBundles?.byName.get(it) ?? [])
    .flatMap((bundle) => ownClusters(entry, bundle).filter((it) => it.status !== "ready"));
  const names = new Set(failing.map((it) => it.name));
  const own = failure.clusters.filter((it) => names.has(it.cluster));
  if (own.length === 0 || own.length === failure.clusters.length) return verdict;
  return { ...verdict, failure: { ...failure, clusters: own }, clusters: { ...clusters, failed: names.size } };
}

/** The failure of an app that got the entry's change before Fleet's Job failed for a later commit. */
function failureBehindJob({ bundles, state }: Pick<Entry, "bundles" | "state">, rollout: Rollout): Rollout | undefined {
  if (rollout.failure?.kind !== "job" || state.jobError !== undefined || state.word === "open") return undefined;
  return failedApps(rollout).find((it) => it.during === "anotherCommit" && bundles?.includes(it.name) !== false)?.verdict;
}

function verdictOnBundles({ bundles, state, details: { apps } }: Entry, rollout: Rollout): MessageRollout {
  const { targetBundles } = rollout;
  const own = failureBehindJob({ bundles, state }, rollout);
  if (own !== undefined) return reportedRollout({ ...own, applied: true });
  if (bundles === undefined || state.jobError !== undefined || targetBundles?.isWritten !== true) return reportedRollout(rollout);
  // The cause should be that of an app which the text names.
  const isNamed = (name: string) => apps?.listed.some((it) => it.bundle === name) === true;
  const verdicts = bundles
    .toSorted((one, other) => Number(isNamed(other)) - Number(isNamed(one)))
    .flatMap((it) => targetBundles.byName.get(it) ?? [])
    .flatMap((it) => healthOf(it, rollout).ofCommit ?? []);
  const troubled = verdicts.find((it) => it.failure !== null) ?? verdicts.find((it) => it.causeId !== undefined) ?? verdicts[0];
  const clusters = targetBundles.countsOf(bundles);
  return reportedRollout(
    troubled ?? { ...rollout, applied: true, failure: null, waitingFor: [], ...(clusters.total > 0 && { clusters }) },
  );
}
