import { appsOn } from "../../app/apps-on.ts";
import { changesOfAny } from "../../app/changes.ts";
import { type FailedApp, blockingFailure, verdictsApart } from "../../app/health.ts";
import { namedApps, withoutParents } from "../../app/named-apps.ts";
import { versionsByBundle } from "../../app/versions-on.ts";
import type { AppName } from "../../fleet/record.ts";
import type { Message } from "../../message/message.ts";
import { changesNoBundle, isOpen } from "../../pull-requests/ledger.ts";
import { unreadableBundlesAmong } from "../../pull-requests/unwritten-bundles.ts";
import type { Changes } from "../../verdict/bundles/bundle-changes.ts";
import type { NamedApp, NamedApps } from "../../verdict/bundles/named-apps.ts";
import type { BundleFacts, Rollout } from "../../verdict/rollout.ts";
import type { Draft } from "../pass.ts";
import { versionsOf } from "./versions.ts";
import { type Concern, concernedStages, placeApps } from "./place-apps.ts";
import { sourcesOn } from "./on-cluster.ts";
import type { PlacesByBundle, Stage, StagedCluster } from "../../verdict/stage.ts";
import { distinctStages } from "../../app/stage.ts";
import { blamesNobody } from "../../pull-requests/job-culprits.ts";

type Sources = Pick<Draft, "rollout" | "ledger" | "journal">;

/** The apps that a message is about: those that fail, or else those that its rollout changes. */
export function appsOfMessage({ rollout: { changes } }: Message, sources: Sources & Pick<Draft, "focus">): NamedApps {
  const { rollout, ledger, focus } = sources;
  if (focus !== undefined && focus.named.length > 0) return failingApps(focus.named, { changes, sources });
  if (rollout.failure !== null && !rollout.applied) return unappliedApps(sources);
  const failing = rollout.phase === "failed" ? failingBundles(rollout) : [];
  const { bundles, count } = failing.length > 0 ? { bundles: failing, count: failing.length } : changedBundles(rollout, changes);
  const isPart = rollout.bundles > 1 && bundles.length > 0 && bundles.length === count;
  const concern: Concern = rollout.phase === "failed" ? { only: "failing" } : { places: placesIn(changes) };
  const counts = isPart ? rollout.targetBundles?.countsOf(bundles, concern.places) : undefined;
  const arrived = ledger.entries.filter(
    (it) => it.impact === "own" && (isOpen(it.state) || it.state.commit === rollout.key.commit),
  );
  return {
    ...(bundles.length === count ? placedAppsOf : namedAppsOf)({ bundles, count, changes, ...concern }, sources),
    ...(counts && { counts: { ready: counts.ready, total: counts.total } }),
    ...(arrived.length > 0 && arrived.every(changesNoBundle) && { isUnchanged: true }),
  };
}

/**
 * The apps of a commit that Fleet cannot apply. Fleet's ids show only earlier changes, so the failed landings' files are used.
 */
function unappliedApps(sources: Sources): NamedApps {
  const { rollout, ledger } = sources;
  const failed = ledger.entries.filter(({ state }) => state.word === "failed" && state.commit === rollout.key.commit);
  const apps = placedAppsOf({ bundles: unreadableBundlesAmong(failed, rollout), changes: undefined }, sources);
  return blamesNobody(ledger, rollout) ? { ...apps, landings: [] } : apps;
}

function failingApps(
  named: readonly FailedApp[],
  { changes, sources }: { changes: Changes | undefined; sources: Sources },
): NamedApps {
  const { rollout, ledger } = sources;
  const bundles = named.map((it) => it.name);
  const own = named.length === 1 ? named[0]?.verdict.clusters : undefined;
  const { ready, total } = own ?? rollout.targetBundles?.countsOf(bundles) ?? rollout.clusters;
  const matched = changesOfAny(ledger, bundles).filter((it) => it.number !== 0);
  const isOfCommit = named.some((it) => it.bundle.changedBy === rollout.key.commit);
  return {
    ...placedAppsOf({ bundles, changes, only: "failing" }, sources),
    counts: { ready, total, ...(own && { failed: own.failed }) },
    landings: [...matched.map((it) => it.number), ...(isOfCommit ? [0] : [])],
  };
}

/** The bundles that the rollout changes. Until `changes` is known, Fleet's ids show the first of them. */
function changedBundles({ targetBundles }: Rollout, changes: Changes | undefined): { bundles: readonly string[]; count: number } {
  if (changes === undefined) {
    const bundles = [...(targetBundles?.byName ?? [])].flatMap(([name, it]) => (it.isChanged ? name : []));
    return { bundles, count: bundles.length };
  }
  const { added, changed, removed, addedCount, changedCount, removedCount } = changes;
  return { bundles: [...added, ...changed, ...removed].map((it) => it.name), count: addedCount + changedCount + removedCount };
}

/** The bundles that began to fail with this commit; if there are none, the bundles with an older failure. */
export function failingBundles(rollout: Rollout): readonly string[] {
  const failing = verdictsApart(rollout).filter((it) => it.verdict.phase === "failed");
  const fresh = failing.filter((it) => it.verdict.failure?.standingSinceMs === undefined);
  return (fresh.length > 0 ? fresh : failing).map((it) => it.bundle.facts.name);
}

interface Named {
  readonly bundles: readonly string[];
  /** The number of all bundles, if the list is cut. */
  readonly count?: number | undefined;
  readonly listedMax?: number | undefined;
  readonly changes: Changes | undefined;
  readonly formerNameOf?: (bundle: string) => AppName | undefined;
}

export function namedAppsOf({ bundles, count = bundles.length, ...named }: Named, sources: Sources): NamedApps {
  const { rollout, ledger } = sources;
  const ofBundle = versionsByBundle(sources);
  const versions = (facts?: BundleFacts) => (facts ? ofBundle(facts) : (versionsOf(sources) ?? []));
  return namedApps({
    rollout,
    apps: appsOn(rollout, ledger),
    bundles,
    count,
    ...named,
    versionsOf: versions,
    formerTags: ledger.tags?.before,
  });
}

/** Like `namedAppsOf`, with the places that the text concerns and the versions there. */
export function placedAppsOf({ places, only, ...named }: Named & Concern, sources: Sources): NamedApps {
  const { rollout } = sources;
  const bundles =
    named.bundles.length > 0 ? withoutParents({ ...named, rollout }) : [...(rollout.targetBundles?.byName.keys() ?? [])];
  const nameOn = (app: NamedApp, cluster: StagedCluster) => {
    const own = { ...named, bundles: app.bundle ? [app.bundle] : named.bundles, count: undefined };
    return namedAppsOf(own, sourcesOn(sources, cluster)).listed[0] ?? app;
  };
  return placeApps(namedAppsOf(named, sources), { bundles, places, only, added: named.changes?.added, rollout, nameOn });
}

/** The stages that a message about a rollout concerns. If Fleet cannot apply the commit, it blocks all of them. */
export function stagesOfMessage({ event, rollout: { changes }, endsFailure }: Message, { rollout }: Sources): readonly Stage[] {
  const all = rollout.stages?.all ?? [];
  if (all.length < 2 || endsFailure === true || blockingFailure(rollout) !== null) return all;
  const isTrouble = rollout.phase === "failed" || event === "GitRepoDegraded";
  const changed = changedBundles(rollout, changes);
  const failed = [...(rollout.targetBundles?.byName ?? [])].flatMap(([name, it]) => (it.failed ? name : []));
  const found = isTrouble
    ? concernedStages(failed, { only: "failing" }, rollout)
    : concernedStages(changed.bundles, { places: placesIn(changes) }, rollout);
  const isComplete = isTrouble || (changed.count === changed.bundles.length && changes?.removedCount === 0);
  return found.length > 0 && isComplete ? distinctStages(found) : all;
}

function placesIn(changes: Changes | undefined): PlacesByBundle | undefined {
  const placed = [...(changes?.changed ?? []), ...(changes?.removed ?? [])].filter((it) => it.places !== undefined);
  return placed.length === 0 ? undefined : Object.fromEntries(placed.map((it) => [it.name, it.places]));
}
