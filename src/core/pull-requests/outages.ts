import { crashLoopOf, failsOrCrashes } from "../verdict/bundles/bundle-trouble.ts";
import type { TargetBundle } from "../verdict/rollout.ts";
import type { Entry } from "./entry.ts";
import { type Ledger, bundlesOf, isGreen, withEntries } from "./ledger.ts";

// A deployed change is not blamed if its app goes down together with an app that it did not touch. Such an outage is more likely
// the cluster's. Only the blame depends on this file: the failure is posted, pages and closes gates like any other.

/** A change that becomes unhealthy within this time after its success turns red. A later failure is blamed on the cluster. */
export const unhealthyAfterSuccessMs = 3_600_000;

/** Apps go down together if they begin within this time. It is short, so that a sick neighbour rarely excuses a bad change. */
const togetherMs = 120_000;

/** A bundle that does not run on one cluster. */
export interface Down {
  readonly bundle: string;
  /** As in `BundleOnCluster.key`. */
  readonly cluster: string;
  readonly sinceMs: number;
  /** False for new work that has never run there. */
  readonly hasRun: boolean;
}

/** What is down in all GitRepos of a namespace. */
export interface Outages {
  readonly ofGitRepo: (uid: string) => readonly Down[];
  /** True if an app that ran on the cluster went down there in this time, and the landing of `commit` did not change it. */
  readonly hasUntouched: (asked: { commit: string; cluster: string; fromMs: number; untilMs: number }) => boolean;
}

interface Present {
  readonly gitRepoUid: string;
  readonly byName: ReadonlyMap<string, TargetBundle>;
  readonly outages: Outages;
}

/** Sets or removes `Entry.outage` on each change that has run. Call this before anybody is blamed. */
export function withOutages(ledger: Ledger, present: Present): Ledger {
  const hasTrouble = [...present.byName.values()].some(failsOrCrashes);
  return withEntries(ledger, (entry) => {
    const mayBeExcused = isGreen(entry.state) && entry.impact === "own" && (hasTrouble || entry.outage !== undefined);
    const outage = mayBeExcused ? outageOf(entry, present) : undefined;
    return outage?.untilMs === entry.outage?.untilMs ? entry : { ...entry, outage };
  });
}

function outageOf(entry: Entry, present: Present): Entry["outage"] {
  const { commit, outage } = entry;
  const downs = downsOf(entry, present);
  const blamable = downs.filter((it) => it.hasFailed || it.isCrashLoop);
  if (blamable.length === 0) return downs.length === 0 ? undefined : outage;
  const { untilMs = 0 } = outage ?? {};
  const isShared = ({ cluster, sinceMs }: Down) =>
    sinceMs <= untilMs ||
    present.outages.hasUntouched({ commit, cluster, fromMs: sinceMs - togetherMs, untilMs: sinceMs + togetherMs });
  if (!blamable.every(isShared)) return undefined;
  // A crash loop shows early, when the neighbour may only have a short dip. So the answer is kept only once the app has failed.
  const isProven = downs.some((it) => it.hasFailed) && downs.every(isShared);
  return { untilMs: isProven ? downs.reduce((ms, it) => Math.max(ms, it.sinceMs), untilMs) : untilMs };
}

interface OwnDown extends Down {
  readonly hasFailed: boolean;
  readonly isCrashLoop: boolean;
}

/** Where the entry's bundles went down on the target after its success, as far as it may be blamed for that. */
function downsOf(entry: Entry, { gitRepoUid, byName, outages }: Present): readonly OwnDown[] {
  const ranMs = entry.ran?.ms ?? Infinity;
  return [...Map.groupBy(outages.ofGitRepo(gitRepoUid), (it) => it.bundle)].flatMap(([name, all]) => {
    // A bundle's failure is as old as its oldest trouble, on whichever cluster that is.
    if (all.every((it) => it.sinceMs > ranMs + unhealthyAfterSuccessMs)) return [];
    // A later change that fails on other clusters has its own culprit.
    const downs = all.filter((it) => it.hasRun && it.sinceMs >= ranMs);
    const bundle = byName.get(name);
    if (downs.length === 0 || bundle === undefined || bundlesOf(entry)?.includes(name) === false) return [];
    const statuses = new Map(bundle.clusters().map((it) => [it.key, it.status]));
    const isCrashLoop = crashLoopOf(bundle) !== undefined;
    return downs
      .filter((it) => statuses.has(it.cluster))
      .map((it) => ({ ...it, hasFailed: statuses.get(it.cluster) === "failed", isCrashLoop }));
  });
}
