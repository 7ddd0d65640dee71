import { getCrashLoop, isFailedOrCrashing } from "../verdict/bundles/bundle-problem.ts";
import type { TargetBundle } from "../verdict/rollout.ts";
import type { Entry } from "./entry.ts";
import { type Ledger, getEntryBundles, isEntrySuccessful, mapEntries } from "./ledger.ts";

// A deployed change is not blamed if its app goes down together with an app that it did not change. The cluster is the more
// likely cause of such an outage. This only affects blame: the failure is posted, pages and closes gates like any other.

/**
 * A change that becomes unhealthy within this time after its success is marked as failed. A later failure is blamed on the
 * cluster.
 */
export const unhealthyAfterSuccessMs = 3_600_000;

/**
 * Apps share an outage if they go down within this time. It is short, so that another unhealthy app rarely hides a bad change.
 */
const outageWindowMs = 120_000;

/** A bundle that is down on one cluster. */
export interface Downtime {
  readonly bundle: string;
  /** As in `BundleOnCluster.key`. */
  readonly cluster: string;
  readonly sinceMs: number;
  /** False for a new deployment that has never run there. */
  readonly hasRun: boolean;
}

/** What is down in all GitRepos of a namespace. */
export interface Outages {
  readonly listDowntimes: (uid: string) => readonly Downtime[];
  /** True if an app that ran on the cluster went down there in this interval, and the landing of `commit` did not change it. */
  readonly isUnchangedAppDown: (query: { commit: string; cluster: string; fromMs: number; untilMs: number }) => boolean;
}

interface OutageContext {
  readonly gitRepoUid: string;
  readonly byName: ReadonlyMap<string, TargetBundle>;
  readonly outages: Outages;
}

/** Sets or clears `Entry.outage` on each change that has run. Call this before any entry is blamed. */
export function updateEntryOutages(ledger: Ledger, context: OutageContext): Ledger {
  const hasProblem = [...context.byName.values()].some(isFailedOrCrashing);
  return mapEntries(ledger, (entry) => {
    const mayBeInOutage = isEntrySuccessful(entry.state) && entry.impact === "own" && (hasProblem || entry.outage !== undefined);
    const outage = mayBeInOutage ? findOutage(entry, context) : undefined;
    return outage?.untilMs === entry.outage?.untilMs ? entry : { ...entry, outage };
  });
}

/** The next value of `Entry.outage`: set if each downtime that could be blamed on the entry is shared with an unchanged app. */
function findOutage(entry: Entry, context: OutageContext): Entry["outage"] {
  const { commit, outage } = entry;
  const downtimes = listDowntimes(entry, context);
  const blamable = downtimes.filter((it) => it.hasFailed || it.isCrashLoop);
  // While the apps are down but have not failed, the record is kept. It is cleared once they have recovered.
  if (blamable.length === 0) return downtimes.length === 0 ? undefined : outage;
  // Downtimes that began up to `untilMs` are already proven to be shared. 0 means that none is.
  const { untilMs = 0 } = outage ?? {};
  const isShared = ({ cluster, sinceMs }: Downtime) =>
    sinceMs <= untilMs ||
    context.outages.isUnchangedAppDown({ commit, cluster, fromMs: sinceMs - outageWindowMs, untilMs: sinceMs + outageWindowMs });
  if (!blamable.every(isShared)) return undefined;
  // A crash loop shows early, when the other app may be only briefly unready. So the result is kept only once the app has failed.
  const isProven = downtimes.some((it) => it.hasFailed) && downtimes.every(isShared);
  return { untilMs: isProven ? downtimes.reduce((ms, it) => Math.max(ms, it.sinceMs), untilMs) : untilMs };
}

interface EntryDowntime extends Downtime {
  readonly hasFailed: boolean;
  readonly isCrashLoop: boolean;
}

/** Where the entry's bundles went down on the target after its success, as far as it may be blamed for that. */
function listDowntimes(entry: Entry, { gitRepoUid, byName, outages }: OutageContext): readonly EntryDowntime[] {
  const ranMs = entry.firstSuccess?.ms ?? Infinity;
  return [...Map.groupBy(outages.listDowntimes(gitRepoUid), (it) => it.bundle)].flatMap(([name, all]) => {
    // A bundle's failure dates from its oldest problem on any cluster.
    if (all.every((it) => it.sinceMs > ranMs + unhealthyAfterSuccessMs)) return [];
    // A later change that fails on other clusters has its own culprit.
    const downtimes = all.filter((it) => it.hasRun && it.sinceMs >= ranMs);
    const bundle = byName.get(name);
    if (downtimes.length === 0 || bundle === undefined || getEntryBundles(entry)?.includes(name) === false) return [];
    const statuses = new Map(bundle.clusters().map((it) => [it.key, it.status]));
    const isCrashLoop = getCrashLoop(bundle) !== undefined;
    return downtimes
      .filter((it) => statuses.has(it.cluster))
      .map((it) => ({ ...it, hasFailed: statuses.get(it.cluster) === "failed", isCrashLoop }));
  });
}
