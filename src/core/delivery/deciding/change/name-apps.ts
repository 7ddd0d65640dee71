import { appsOn } from "../../../app/apps-on.ts";
import { changesOfAny } from "../../../app/changes.ts";
import { type FailedApp, verdictsApart } from "../../../app/health.ts";
import { namedApps } from "../../../app/named-apps.ts";
import { versionsByBundle } from "../../../app/versions-on.ts";
import type { AppName } from "../../../fleet/record.ts";
import { isSameValue } from "../../../fleet/same-record.ts";
import type { Message } from "../../../message/message.ts";
import { withoutVersion } from "../../../message/app-words.ts";
import {
  type Ledger,
  changesNoBundle,
  hasLeft,
  isOpen,
  sharesBundle,
  withEntries,
  type Entry,
} from "../../../pull-requests/ledger.ts";
import { bundlesWithFiles } from "../../../pull-requests/ties.ts";
import type { Changes, BundleChange } from "../../../rollout/bundle-changes.ts";
import type { NamedApp, NamedApps } from "../../../rollout/named-apps.ts";
import type { BundleFacts, Rollout } from "../../../rollout/rollout.ts";
import { withConfirmedImages } from "../../../rollout/running-images.ts";
import type { Draft } from "../pass.ts";
import { troubledBundleOf } from "./own-cause.ts";
import { rolloutChanges } from "./since-last-run.ts";
import { versionsOf } from "./versions.ts";

type Sources = Pick<Draft, "rollout" | "ledger" | "journal">;

/** The apps that a message is about: those that fail, or else those that its rollout changes. */
export function appsOfMessage({ rollout: { changes } }: Message, sources: Sources & Pick<Draft, "focus">): NamedApps {
  const { rollout, ledger, focus } = sources;
  if (focus !== undefined && focus.named.length > 0) return failingApps(focus.named, { changes, sources });
  if (rollout.failure !== null && !rollout.applied) return unappliedApps(sources);
  const failing = rollout.phase === "failed" ? failingBundles(rollout) : [];
  const { bundles, count } = failing.length > 0 ? { bundles: failing, count: failing.length } : changedBundles(rollout, changes);
  const isPart = rollout.bundles > 1 && bundles.length > 0 && bundles.length === count;
  const counts = isPart ? rollout.targetBundles?.countsOf(bundles) : undefined;
  const arrived = ledger.entries.filter(
    (it) => it.impact === "own" && (isOpen(it.state) || it.state.commit === rollout.key.commit),
  );
  return {
    ...namedAppsOf({ bundles, count, changes }, sources),
    ...(counts && { counts: { ready: counts.ready, total: counts.total } }),
    ...(arrived.length > 0 && arrived.every(changesNoBundle) && { isUnchanged: true }),
  };
}

/** Fleet's ids show only the changes of earlier commits then. The files of the landings that failed name the apps. */
function unappliedApps(sources: Sources): NamedApps {
  const { rollout, ledger } = sources;
  const failed = ledger.entries.filter(({ state }) => state.word === "failed" && state.commit === rollout.key.commit);
  const bundles = [...new Set(failed.flatMap((it) => bundlesWithFiles(it, rollout) ?? []))];
  return namedAppsOf({ bundles, changes: undefined }, sources);
}

function failingApps(
  named: readonly FailedApp[],
  { changes, sources }: { changes: Changes | undefined; sources: Sources },
): NamedApps {
  const { rollout, ledger } = sources;
  const bundles = named.map((it) => it.name);
  const own = named.length === 1 ? named[0]?.verdict.clusters : undefined;
  const { ready, total } = own ?? rollout.targetBundles?.countsOf(bundles) ?? rollout.clusters;
  const tied = changesOfAny(ledger, bundles).filter((it) => it.number !== 0);
  const isOfCommit = named.some((it) => it.bundle.changedBy === rollout.key.commit);
  return {
    ...namedAppsOf({ bundles, changes }, sources),
    counts: { ready, total, ...(own && { failed: own.failed }) },
    landings: [...tied.map((it) => it.number), ...(isOfCommit ? [0] : [])],
  };
}

/** Fleet's ids show the first changes before `changes` are known. */
function changedBundles({ targetBundles }: Rollout, changes: Changes | undefined): { bundles: readonly string[]; count: number } {
  if (changes === undefined) {
    const bundles = [...(targetBundles?.byName ?? [])].flatMap(([name, it]) => (it.isChanged ? name : []));
    return { bundles, count: bundles.length };
  }
  const { added, changed, removed, addedCount, changedCount, removedCount } = changes;
  return { bundles: [...added, ...changed, ...removed].map((it) => it.name), count: addedCount + changedCount + removedCount };
}

/** Notes the apps of each pull request until it has its outcome, and of each push if `namesPushes`. `before` is the ledger before this pass. */
export function withApps(before: Ledger, sources: Sources, namesPushes = false): Ledger {
  const { ledger, rollout } = sources;
  return withEntries(ledger, (entry) => {
    const { state, version, number } = entry;
    const isNow = isOpen(state) || (version > before.version && state.commit === rollout.key.commit);
    if (!isNow || (number === 0 && !namesPushes) || entry.impact === "none" || hasLeft(entry)) return entry;
    // What undoes a change can bring back an app that it removed, or remove one that it added.
    if (entry.content === "undone" && state.word !== "changed" && entry.apps !== undefined) return entry;
    // An upgrade must not write the status of a failure again, only because an app has another name now.
    if (state.word !== "open" && version <= before.version && isFromEarlierVersion(entry.apps)) return entry;
    const own = ownBundles(entry, rollout);
    const faulty = state.word === "open" && entry.cause?.podFault !== undefined ? troubledBundleOf(entry, rollout) : undefined;
    const troubled = state.word === "failed" ? failingBundles(rollout) : faulty ? [faulty.facts.name] : [];
    const failing = troubled.filter((it) => own.includes(it));
    const ownChanges = withRunningImages(entry, sources);
    const changes = ownChanges ?? rolloutChanges(sources);
    const formerNameOf = (bundle: string) => formerName(bundle, { entry, before });
    const current = namedAppsOf({ bundles: failing.length > 0 ? failing : own, changes, formerNameOf }, sources);
    // A change that was replaced names the version that is deployed instead.
    const apps = state.word !== "changed" && isOvertaken(entry, sources) ? withOwnVersions(current, entry) : current;
    return isSameValue([apps, ownChanges], [entry.apps, entry.changes])
      ? entry
      : { ...entry, apps, ...(ownChanges && { changes: ownChanges }) };
  });
}

function isFromEarlierVersion(apps: NamedApps | undefined): boolean {
  return apps?.listed.every((it) => it.bundle === undefined) === true;
}

/** The ledger forgets a removed bundle before the removal has its outcome. The entry has the name by then. */
function formerName(bundle: string, { entry, before }: { entry: Entry; before: Ledger }): AppName | undefined {
  const app = before.bundles?.find((it) => it.name === bundle)?.app ?? entry.apps?.listed.find((it) => it.bundle === bundle);
  return app && { name: app.name, ...(app.stage && { stage: app.stage }) };
}

/** True if a later commit has changed one of the entry's bundles again. */
function isOvertaken(entry: Entry, { ledger: { entries }, rollout }: Sources): boolean {
  const isLater = (it: Entry) => it.cameWith !== entry.cameWith && it.impact === "own" && !hasLeft(it);
  const later = entry.cameWith === rollout.key.commit ? [] : entries.slice(entries.indexOf(entry)).filter(isLater);
  return later.some((it) => sharesBundle(it, entry));
}

/**
 * An outcome names a version only if the entry had that before it was overtaken. Until then the entry keeps its own versions, under
 * the commit that had them, to compare them.
 */
function withOwnVersions(current: NamedApps, { apps, state, cameWith }: Entry): NamedApps {
  const isSame = (one: NamedApp, other: NamedApp) =>
    one.bundle === undefined ? one.name === other.name : one.bundle === other.bundle;
  const ownOf = (app: NamedApp): NamedApp =>
    apps?.listed.find((it) => isSame(it, app)) ?? withoutVersion({ ...app, isRemoved: undefined });
  const isOwn = (app: NamedApp) => app.version === ownOf(app).version;
  if (current.listed.every(isOwn)) return current;
  if (isOpen(state)) return { ...current, commit: cameWith, listed: current.listed.map((it) => (isOwn(it) ? it : ownOf(it))) };
  return { ...current, listed: current.listed.map((it) => (isOwn(it) || it.isRemoved ? it : withoutVersion(it))) };
}

/** Until its ties are final, they may have the bundles of a later commit that its Job has cloned. Its files tell them apart. */
function ownBundles(entry: Entry, rollout: Rollout): readonly string[] {
  const { bundles, folders } = entry;
  const withFiles = folders === undefined && bundles !== undefined ? [] : (bundlesWithFiles(entry, rollout) ?? []);
  return [bundles?.filter((it) => withFiles.includes(it))].find((it) => it?.length) ?? bundles ?? withFiles;
}

/** An entry's changes can be final before its Pods are ready. The rollout's are its own if the commit before it has run. */
function withRunningImages({ changes, cameWith }: Entry, sources: Sources): Changes | undefined {
  const { rollout, journal } = sources;
  const corrected = (own: BundleChange): BundleChange => {
    const facts = rollout.targetBundles?.byName.get(own.name)?.facts;
    if (facts?.running === undefined) return own;
    const isSole = cameWith === rollout.key.commit && journal.turns.at(-2)?.outcome === "ran";
    const { added = [], changed = [] } = (isSole ? rolloutChanges(sources) : undefined) ?? {};
    return [...added, ...changed].find((it) => it.name === own.name) ?? withConfirmedImages(own, facts);
  };
  return changes && { ...changes, added: changes.added.map(corrected), changed: changes.changed.map(corrected) };
}

/** A failure of this commit goes before an older one. */
function failingBundles(rollout: Rollout): readonly string[] {
  const failing = verdictsApart(rollout).filter((it) => it.verdict.phase === "failed");
  const fresh = failing.filter((it) => it.verdict.failure?.standingSinceMs === undefined);
  return (fresh.length > 0 ? fresh : failing).map((it) => it.bundle.facts.name);
}

interface Named {
  readonly bundles: readonly string[];
  /** The number of all bundles, if the list is cut. */
  readonly count?: number;
  readonly changes: Changes | undefined;
  readonly formerNameOf?: (bundle: string) => AppName | undefined;
}

export function namedAppsOf({ bundles, count = bundles.length, changes, formerNameOf }: Named, sources: Sources): NamedApps {
  const { rollout, ledger } = sources;
  const ofBundle = versionsByBundle(sources);
  const versions = (facts?: BundleFacts) => (facts ? ofBundle(facts) : (versionsOf(sources) ?? []));
  return namedApps({ rollout, apps: appsOn(rollout, ledger), bundles, count, changes, formerNameOf, versionsOf: versions });
}
