import type { TargetBundle, TargetBundles } from "../verdict/rollout.ts";
import type { Entry, TroubledBundle } from "./entry.ts";
import { type Ledger, hasLeft, idOf, isCertain, isOpen, isRevert, sharesBundle, withEntries } from "./ledger.ts";
import { formerDigestOf } from "./match-bundles.ts";
import { isOverwritten } from "./trace.ts";
import { isWellOnOwnClusters } from "./own-clusters.ts";

// A change that was in trouble needs evidence to turn green: its lines must be there, and must not have been switched off.

/** An entry keeps at most this many troubled bundles. */
const troubledMax = 10;

/** Notes each unhealthy bundle on the open entries that changed it. The entries keep their versions, so this is no news. */
export function withTrouble(ledger: Ledger, { byName }: TargetBundles, numberPrefix: string): Ledger {
  const troubled = [...byName.values()].filter((it) => it.trouble !== undefined);
  if (troubled.length === 0) return ledger;
  const noteOf = (bundle: TargetBundle): TroubledBundle => {
    const { facts, trouble: { cluster = "", isStanding = false } = {} } = bundle;
    const formerDigest = formerDigestOf(
      facts,
      ledger.bundles?.find((it) => it.name === facts.name),
    );
    return { name: facts.name, cluster, resourceCount: isStanding ? 0 : (resourcesOn(cluster, bundle) ?? 0), formerDigest };
  };
  return withEntries(ledger, (entry) => {
    const { state, bundles, impact, troubled: noted = [] } = entry;
    if (!isOpen(state) || impact !== "own" || hasLeft(entry)) return entry;
    // The clusters do not have the lines of such a change, so it cannot be the cause of their trouble.
    if (isOverwritten(entry) || (state.jobError !== undefined && bundles === undefined)) return entry;
    const isOwn = (it: TargetBundle) =>
      bundles?.includes(it.facts.name) ?? (byName.size === 1 || it.trouble?.isStanding === false);
    const found = troubled.filter(
      (it) => isOwn(it) && !isWellOnOwnClusters(entry, it) && noted.every(({ name }) => name !== it.facts.name),
    );
    // A revert is meant to restore the bundle's former digest, so that digest is no sign that the revert was switched off. Nor is
    // the digest from before a rollback, with which the entry has run.
    const isUndoing = () => isRevert(entry, ledger, numberPrefix) || mayLoseItsFix(entry, ledger);
    const added = found
      .slice(0, troubledMax - noted.length)
      .map((it) => ({ ...noteOf(it), ...(isUndoing() && { formerDigest: undefined }) }));
    return added.length === 0 ? entry : { ...entry, troubled: [...noted, ...added], state: { ...state, hasFailed: true } };
  });
}

/** True if the change first ran with a later one of the same app, which Fleet now takes back. */
export function mayLoseItsFix(entry: Entry, { entries }: Ledger): boolean {
  // The time is 0 for a change that ran before the ledger began.
  const { ms = 0 } = entry.ran ?? {};
  const isLeaving = (it: Entry) => hasLeft(it) && it.state.word === "deployed";
  return (
    entry.impact === "own" && ms !== 0 && entries.some((it) => isLeaving(it) && it.ran?.ms === ms && sharesBundle(entry, it))
  );
}

/** True if the entry's lines would make it a success, although a later change may have kept it from running. */
export function maySwitchOff(entry: Entry, ledger: Ledger, targetBundles: TargetBundles): boolean {
  const { content, state } = entry;
  const wouldPass = content === "whole" || (content === "partial" && state.hasFailed !== true);
  return wouldPass && (hasTroubleVanished(entry, targetBundles) || (isOpen(state) && isTakenOff(entry, ledger, targetBundles)));
}

/** True if a later change has removed one of the entry's bundles from the target, before the entry was seen running. */
function isTakenOff(entry: Entry, { entries }: Ledger, { byName }: TargetBundles): boolean {
  const gone = entry.bundles?.filter((it) => byName.get(it)?.isOnTarget !== true) ?? [];
  const takesOff = (it: Entry) => !hasLeft(it) && isCertain(it) && gone.some((name) => it.bundles?.includes(name));
  return gone.length > 0 && entries.slice(entries.findIndex((it) => idOf(it) === idOf(entry)) + 1).some(takesOff);
}

/** True if a bundle that was in trouble with the change is gone, has lost resources, or is as it was before. */
function hasTroubleVanished({ troubled = [] }: Entry, { byName }: TargetBundles): boolean {
  return troubled.some(({ name, cluster, resourceCount, formerDigest }) => {
    const bundle = byName.get(name);
    if (bundle?.isOnTarget !== true) return true;
    return (
      (resourcesOn(cluster, bundle) ?? Infinity) < resourceCount ||
      (formerDigest !== undefined && bundle.facts.digest === formerDigest)
    );
  });
}

function resourcesOn(cluster: string, bundle: TargetBundle): number | undefined {
  return bundle.clusters().find((it) => it.key === cluster)?.resourceCount;
}

/**
 * Sets `hasFailed` on the suspects of a rollout that was in trouble while the git host could not be asked. Fleet has a newer
 * commit by now, so nothing is reported, but the entries need evidence to turn green. `onlyOf` is as in `Trouble`.
 */
export function afterUnseenFailure(ledger: Ledger, onlyOf: ReadonlySet<string> | undefined): Ledger {
  return withEntries(ledger, (it) => {
    if (onlyOf?.has(it.cameWith) === false) return it;
    const isSuspect = it.state.word === "open" && it.impact === "own" && it.bundles === undefined && it.state.hasFailed !== true;
    return isSuspect ? { ...it, state: { ...it.state, hasFailed: true } } : it;
  });
}
