import { findCrashSuspects, createChangeFinder } from "../../app/changes.ts";
import { getCrashLoopEndMs } from "../../app/health.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import {
  type Ledger,
  isEntryAbsent,
  isEntrySuccessful,
  selectLikeliestCulprits,
  withEntryDetails,
  mapEntries,
} from "../../pull-requests/ledger.ts";
import { setEntryState } from "../../pull-requests/transitions.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { shortenCause } from "./entry-cause.ts";
import { maySelectionsOverlap } from "../../verdict/bundles/cluster-selection.ts";
import { getCrashLoop } from "../../verdict/bundles/bundle-problem.ts";

// A crash loop reaches its deadline only after many minutes, because its Pods are ready between the crashes. Until then, the
// comment of the change that created those Pods shows a warning instead of its success.

export function updateCrashWarnings(ledger: Ledger, { targetBundles }: Rollout, now: number): Ledger {
  if (targetBundles === undefined) return ledger;
  const looping = [...targetBundles.byName].flatMap(([bundle, it]) => {
    const pods = getCrashLoop(it);
    return pods === undefined ? [] : { bundle, fault: pods.failureKind, text: shortenCause(pods.text) };
  });
  if (looping.length === 0 && ledger.entries.every((it) => it.state.crash === undefined)) return ledger;
  const findEntries = createChangeFinder(ledger, targetBundles);
  const findLastChange = (bundle: string) => selectLikeliestCulprits(findEntries(bundle).filter((it) => !isEntryAbsent(it)));
  const isSuspect = (entry: Entry, bundle: string) =>
    findCrashSuspects(findEntries(bundle), targetBundles.byName.get(bundle), now).includes(entry);
  const setCrash = (entry: Entry, crash: Entry["state"]["crash"]) =>
    setEntryState(entry, { ...entry.state, crash }, ledger.version + 1);
  return mapEntries(ledger, (entry) => {
    const { crash } = entry.state;
    if (crash === undefined) {
      const caused = looping.find((it) => isSuspect(entry, it.bundle));
      return caused === undefined ? entry : setCrash(entry, caused);
    }
    // A later change has replaced this one while its Pods still crashed, so its comment keeps the cause.
    const isReplaced = findLastChange(crash.bundle).some(
      (it) =>
        it.introducedBy !== entry.introducedBy &&
        isEntrySuccessful(it.state) &&
        maySelectionsOverlap(it.places?.[crash.bundle], entry.places?.[crash.bundle]),
    );
    if (isReplaced) return withEntryDetails(setCrash(entry, undefined), { cause: { text: crash.text } });
    return getWarningEndMs(entry, { targetBundles }) <= now ? setCrash(entry, undefined) : entry;
  });
}

/** The times at which the ledger's warnings end, unless their Pods crash again. */
export function listCrashWarningEndsMs({ entries }: Ledger, rollout: Rollout): readonly number[] {
  return entries.flatMap((it) => (it.state.crash === undefined ? [] : getWarningEndMs(it, rollout)));
}

/** 0 if the bundle is gone, so that the warning ends immediately. */
function getWarningEndMs({ state }: Entry, { targetBundles }: Pick<Rollout, "targetBundles">): number {
  const bundle = targetBundles?.byName.get(state.crash?.bundle ?? "");
  return bundle === undefined ? 0 : getCrashLoopEndMs(bundle);
}
