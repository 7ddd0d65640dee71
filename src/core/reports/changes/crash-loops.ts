import { findCrashSuspects, findingChanges } from "../../app/changes.ts";
import { crashLoopEndMs } from "../../app/health.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { type Ledger, hasLeft, isGreen, likeliestOf, withDetails, withEntries } from "../../pull-requests/ledger.ts";
import { said } from "../../pull-requests/words.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { causeLine } from "./own-cause.ts";
import { overlap } from "../../verdict/bundles/places.ts";
import { crashLoopOf } from "../../verdict/bundles/bundle-trouble.ts";

// A crash loop reaches its deadline only after many minutes, because its Pods are ready between the crashes. Until then, the
// comment of the change that brought those Pods has a warning in place of its success.

export function withCrashLoops(ledger: Ledger, { targetBundles }: Rollout, now: number): Ledger {
  if (targetBundles === undefined) return ledger;
  const looping = [...targetBundles.byName].flatMap(([bundle, it]) => {
    const pods = crashLoopOf(it);
    return pods === undefined ? [] : { bundle, fault: pods.fault, text: causeLine(pods.text) };
  });
  if (looping.length === 0 && ledger.entries.every((it) => it.state.crash === undefined)) return ledger;
  const entriesOf = findingChanges(ledger, targetBundles);
  const lastChangeOf = (bundle: string) => likeliestOf(entriesOf(bundle).filter((it) => !hasLeft(it)));
  const isOwn = (entry: Entry, bundle: string) =>
    findCrashSuspects(entriesOf(bundle), targetBundles.byName.get(bundle), now).includes(entry);
  const withCrash = (entry: Entry, crash: Entry["state"]["crash"]) => said(entry, { ...entry.state, crash }, ledger.version + 1);
  return withEntries(ledger, (entry) => {
    const { crash } = entry.state;
    if (crash === undefined) {
      const own = looping.find((it) => isOwn(entry, it.bundle));
      return own === undefined ? entry : withCrash(entry, own);
    }
    // A later change has replaced this one while its Pods still crashed, so its comment keeps the cause.
    const isReplaced = lastChangeOf(crash.bundle).some(
      (it) =>
        it.cameWith !== entry.cameWith && isGreen(it.state) && overlap(it.places?.[crash.bundle], entry.places?.[crash.bundle]),
    );
    if (isReplaced) return withDetails(withCrash(entry, undefined), { cause: { text: crash.text } });
    return endMsOf(entry, { targetBundles }) <= now ? withCrash(entry, undefined) : entry;
  });
}

/** The times at which the ledger's warnings end, unless their Pods crash again. */
export function crashLoopEndsMs({ entries }: Ledger, rollout: Rollout): readonly number[] {
  return entries.flatMap((it) => (it.state.crash === undefined ? [] : endMsOf(it, rollout)));
}

function endMsOf({ state }: Entry, { targetBundles }: Pick<Rollout, "targetBundles">): number {
  const bundle = targetBundles?.byName.get(state.crash?.bundle ?? "");
  return bundle === undefined ? 0 : crashLoopEndMs(bundle);
}
