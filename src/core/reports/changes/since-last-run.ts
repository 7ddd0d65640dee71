import { isShown } from "../../app/versions-on.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { limits } from "../../limits.ts";
import { changesSince } from "../../message/changes.ts";
import type { Message } from "../../message/message.ts";
import type { Changes } from "../../verdict/bundles/bundle-changes.ts";
import type { BundleFacts, Rollout } from "../../verdict/rollout.ts";
import { type Journal, ranBefore } from "../../delivery/stream/journal.ts";
import { type LastRun, withDifference } from "../../delivery/stream/last-run.ts";
import type { Draft } from "../pass.ts";
import { bundlesOnTarget, withValueTags } from "./versions.ts";

/** Carries `lastRun` from a stream's journal, `before`, into the next one. Returns `journal` itself if it needs no change. */
export function withLastRun(journal: Journal, { before, rollout }: { before: Journal; rollout: Rollout }): Journal {
  const stored = withBesideTaken(before.lastRun ?? firstSeen(before, rollout), rollout.key.commit);
  const known = withBeside(followed(stored, { runs: before.runs, rollout }), rollout);
  const hasAnotherRun = journal.runs !== before.runs;
  const previous = hasAnotherRun ? before.runs : known.previous;
  let lastRun = known;
  if (rollout.phase === "ready") lastRun = { previous, bundles: bundlesOf(rollout, known), changes: changesOf(known, rollout) };
  // Every cluster has turned out to run the former commit, while Fleet's current commit has failed.
  else if (hasAnotherRun) lastRun = { previous, bundles: bundlesOf(rollout, known), touched: [] };
  return isSameRun(lastRun, journal.lastRun) ? journal : { ...journal, lastRun };
}

/** Adds `lastDeployedCommit` and `rollout.changes`. `journal` already includes the rollout. */
export function withChanges(
  message: Message,
  { journal, rollout, ledger }: Pick<Draft, "journal" | "rollout" | "ledger">,
): Message {
  const { runs, lastRun } = journal;
  const lastDeployedCommit = runs === message.commit ? lastRun?.previous : runs;
  const changes = rolloutChanges({ journal, rollout, ledger });
  return {
    ...message,
    ...(lastDeployedCommit && { lastDeployedCommit }),
    ...(changes && { rollout: { ...message.rollout, changes } }),
  };
}

/** The bundles that the rollout adds, changes and removes; undefined while that is not known. */
export function rolloutChanges({
  journal: { lastRun },
  rollout,
  ledger,
}: Pick<Draft, "journal" | "rollout" | "ledger">): Changes | undefined {
  const changes = lastRun && changesOf(lastRun, rollout);
  return changes && withValueTags(changes, { rollout, ledger });
}

/** Adds the bundles that go with a deleted GitRepo, or with a target's last cluster. */
export function withAllRemoved(message: Message, { runs, lastRun }: Journal): Message {
  // Before the first success, nothing was noted of the bundles that are there.
  if (runs === "" || lastRun?.bundles === undefined) return message;
  const changes = changesSince({ bundles: lastRun.bundles, touched: [] }, new Map());
  return { ...message, rollout: { ...message.rollout, changes } };
}

/** A GitRepo that is new, or has deployed nothing, begins with no bundles. What any other GitRepo ran before is not known. */
function firstSeen(journal: Journal, { gitRepo, bundles, startedMs, targetBundles }: Rollout): LastRun {
  const isEmpty = (bundles === 0 && !gitRepo.hasDeployments) || startedMs - gitRepo.creationMs <= limits.newGitRepoMs;
  const isKnown = isEmpty && journal.runs === "" && targetBundles !== undefined;
  return { previous: ranBefore(journal, journal.runs), ...(isKnown && { bundles: [] }) };
}

/**
 * Notes what the commits after the running one do. Fleet's ids forget a change once it has run, also if its commit never got an
 * outcome. `keepsResources` follows what the agents have applied, because they go by that when the bundle is removed.
 */
function followed(known: LastRun, { runs, rollout }: { runs: string; rollout: Rollout }): LastRun {
  const { previous, bundles, touched, beside } = known;
  if (touched === undefined && rollout.key.commit === runs) return known;
  const byName = rollout.targetBundles?.byName;
  const names = new Set(touched);
  const asApplied = (it: BundleFacts) => {
    const now = byName?.get(it.name);
    const keepsResources = now?.facts.keepsResources;
    return now?.isApplied === true && keepsResources !== it.keepsResources ? { ...it, keepsResources } : it;
  };
  return {
    previous,
    // A list that stays the same object is not compressed again.
    bundles: bundles?.some((it) => asApplied(it) !== it) === true ? bundles.map(asApplied) : bundles,
    touched: (bundles ?? []).map((it) => it.name).filter((it) => names.has(it) || byName?.get(it)?.isChanged === true),
    ...(beside && { beside }),
  };
}

/**
 * Notes the bundles that were deployed or removed while another bundle fails. A GitRepo with an unhealthy bundle may have no
 * success for weeks, and its other bundles get new versions meanwhile.
 */
function withBeside(known: LastRun, { phase, key, targetBundles }: Rollout): LastRun {
  if (phase !== "failed" || known.bundles === undefined || known.touched === undefined || targetBundles?.isSettled !== true)
    return known;
  const { byName, leaving } = targetBundles;
  const revisions = new Map([...known.bundles, ...(known.beside?.bundles ?? [])].map((it) => [it.name, it.revision]));
  const ran = [...byName.values()].filter(
    (it) => it.phase === "ready" && it.isOnTarget && it.facts.revision !== revisions.get(it.facts.name),
  );
  const removed = [...revisions].filter(([name, revision]) => revision !== "" && !byName.has(name) && !leaving.has(name));
  if (ran.length + removed.length === 0) return known;
  const bundles = [
    ...(known.beside?.bundles ?? []),
    ...ran.map((it) => it.facts),
    ...removed.map(([name]) => ({ name, revision: "" })),
  ];
  return { ...known, beside: { commit: key.commit, bundles } };
}

function withBesideTaken(known: LastRun, commit: string): LastRun {
  const { beside, ...rest } = known;
  if (beside === undefined || beside.commit === commit) return known;
  const names = new Set(beside.bundles.map((it) => it.name));
  return {
    ...rest,
    bundles: withDifference(known.bundles, beside.bundles),
    touched: known.touched?.filter((it) => !names.has(it)),
  };
}

function changesOf({ bundles, touched, changes }: LastRun, rollout: Rollout): LastRun["changes"] {
  const { targetBundles } = rollout;
  if (touched === undefined) return changes;
  if (bundles === undefined || targetBundles === undefined) return undefined;
  return isShown(rollout) ? changesSince({ bundles, touched }, targetBundles.byName) : undefined;
}

function bundlesOf(rollout: Rollout, known: LastRun): readonly BundleFacts[] | undefined {
  if (rollout.targetBundles === undefined) return undefined;
  const bundles = bundlesOnTarget(rollout);
  return isSameValue(bundles, known.bundles) ? known.bundles : bundles;
}

/** A stored value lacks the fields that are undefined, so the fields are compared one by one. */
function isSameRun(one: LastRun, other: LastRun | undefined): boolean {
  return (
    other !== undefined &&
    (["previous", "bundles", "changes", "touched", "beside"] as const).every((it) => isSameValue(one[it], other[it]))
  );
}
