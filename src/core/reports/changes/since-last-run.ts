import { isCommitFullyShown } from "../../app/bundle-versions.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { limits } from "../../limits.ts";
import { computeChangesSince } from "../../message/changes.ts";
import type { Message } from "../../message/message.ts";
import type { RolloutChanges } from "../../verdict/bundles/bundle-changes.ts";
import type { BundleFacts } from "../../verdict/bundles/facts.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { type Journal, findPreviouslyRunCommit } from "../../delivery/stream/journal.ts";
import { type LastRun, applyBundleDiff } from "../../delivery/stream/last-run.ts";
import type { MessageParams } from "../context.ts";
import { listBundlesOnTarget, addValueTagImages } from "./versions.ts";

// `Journal.lastRun` records the target's bundles as they last ran. A message compares Fleet's bundles with that record, to list
// what the rollout adds, changes and removes. For example, A runs `shop` 1.2, and B brings 1.3. While B deploys, `bundles` still
// has 1.2, and `touched` lists `shop`. At B's success, `bundles` gets 1.3, `changes` keeps the difference, and `touched` is gone.

/**
 * Copies `lastRun` from a stream's journal, `before`, into the next one, and updates it. Returns the same journal if it is
 * unchanged.
 */
export function updateLastRun(journal: Journal, { before, rollout }: { before: Journal; rollout: Rollout }): Journal {
  const stored = mergePartialRun(before.lastRun ?? createInitialRun(before, rollout), rollout.key.commit);
  const run = recordPartialRun(trackTouchedBundles(stored, { runs: before.runs, rollout }), rollout);
  const hasRunningCommitChanged = journal.runs !== before.runs;
  const previous = hasRunningCommitChanged ? before.runs : run.previous;
  let lastRun = run;
  if (rollout.phase === "ready")
    lastRun = { previous, bundles: snapshotBundles(rollout, run), changes: computeChanges(run, rollout) };
  // Every cluster has turned out to run the previous commit, while Fleet's current commit has failed. `touched: []` records that
  // another commit has come, and has changed no bundle yet.
  else if (hasRunningCommitChanged) lastRun = { previous, bundles: snapshotBundles(rollout, run), touched: [] };
  return isSameRun(lastRun, journal.lastRun) ? journal : { ...journal, lastRun };
}

/** Adds `lastDeployedCommit` and `rollout.changes`. `journal` already includes the rollout. */
export function addChangesToMessage(
  message: Message,
  { journal, rollout, ledger }: Pick<MessageParams, "journal" | "rollout" | "ledger">,
): Message {
  const { runs, lastRun } = journal;
  const lastDeployedCommit = runs === message.commit ? lastRun?.previous : runs;
  const changes = getRolloutChanges({ journal, rollout, ledger });
  return {
    ...message,
    ...(lastDeployedCommit && { lastDeployedCommit }),
    ...(changes && { rollout: { ...message.rollout, changes } }),
  };
}

/** The bundles that the rollout adds, changes and removes; undefined while that is not known. */
export function getRolloutChanges({
  journal: { lastRun },
  rollout,
  ledger,
}: Pick<MessageParams, "journal" | "rollout" | "ledger">): RolloutChanges | undefined {
  const changes = lastRun && computeChanges(lastRun, rollout);
  return changes && addValueTagImages(changes, { rollout, ledger });
}

/** Adds the bundles that are removed with a deleted GitRepo, or with a target's last cluster. */
export function addRemovedBundles(message: Message, { runs, lastRun }: Journal): Message {
  // Before the first success, the existing bundles were not recorded.
  if (runs === "" || lastRun?.bundles === undefined) return message;
  const changes = computeChangesSince({ bundles: lastRun.bundles, touched: [] }, new Map());
  return { ...message, rollout: { ...message.rollout, changes } };
}

/** A GitRepo that is new, or has deployed nothing, begins with no bundles. What any other GitRepo ran before is not known. */
function createInitialRun(journal: Journal, { gitRepo, bundles, startedMs, targetBundles }: Rollout): LastRun {
  const isEmpty = (bundles === 0 && !gitRepo.hasDeployments) || startedMs - gitRepo.creationMs <= limits.newGitRepoMs;
  const isKnown = isEmpty && journal.runs === "" && targetBundles !== undefined;
  return { previous: findPreviouslyRunCommit(journal, journal.runs), ...(isKnown && { bundles: [] }) };
}

/**
 * Records what the commits after the running one change. Fleet's ids stop showing a change once it has run, even if its commit
 * never got an outcome. `keepsResources` follows what the agents have applied, because they use that when the bundle is removed.
 */
function trackTouchedBundles(run: LastRun, { runs, rollout }: { runs: string; rollout: Rollout }): LastRun {
  const { previous, bundles, touched, beside } = run;
  if (touched === undefined && rollout.key.commit === runs) return run;
  const byName = rollout.targetBundles?.byName;
  const names = new Set(touched);
  const applyKeepsResources = (it: BundleFacts) => {
    const current = byName?.get(it.name);
    const keepsResources = current?.facts.keepsResources;
    return current?.isApplied === true && keepsResources !== it.keepsResources ? { ...it, keepsResources } : it;
  };
  return {
    previous,
    // A list that stays the same object is not compressed again.
    bundles: bundles?.some((it) => applyKeepsResources(it) !== it) === true ? bundles.map(applyKeepsResources) : bundles,
    touched: (bundles ?? []).map((it) => it.name).filter((it) => names.has(it) || byName?.get(it)?.isChanged === true),
    ...(beside && { beside }),
  };
}

/**
 * Records the bundles that were deployed or removed while another bundle fails. A GitRepo with an unhealthy bundle may have no
 * success for weeks, and its other bundles get new versions meanwhile.
 */
function recordPartialRun(run: LastRun, { phase, key, targetBundles }: Rollout): LastRun {
  if (phase !== "failed" || run.bundles === undefined || run.touched === undefined || targetBundles?.isSettled !== true)
    return run;
  const { byName, leaving } = targetBundles;
  const revisions = new Map([...run.bundles, ...(run.beside?.bundles ?? [])].map((it) => [it.name, it.revision]));
  const ran = [...byName.values()].filter(
    (it) => it.phase === "ready" && it.isOnTarget && it.facts.revision !== revisions.get(it.facts.name),
  );
  // An empty revision records a removed bundle.
  const removed = [...revisions].filter(([name, revision]) => revision !== "" && !byName.has(name) && !leaving.has(name));
  if (ran.length + removed.length === 0) return run;
  const bundles = [
    ...(run.beside?.bundles ?? []),
    ...ran.map((it) => it.facts),
    ...removed.map(([name]) => ({ name, revision: "" })),
  ];
  return { ...run, beside: { commit: key.commit, bundles } };
}

/** Once Fleet has another commit, the bundles that `recordPartialRun` stored in `beside` count as part of the last run. */
function mergePartialRun(run: LastRun, commit: string): LastRun {
  const { beside: partialRun, ...rest } = run;
  if (partialRun === undefined || partialRun.commit === commit) return run;
  const names = new Set(partialRun.bundles.map((it) => it.name));
  return {
    ...rest,
    bundles: applyBundleDiff(run.bundles, partialRun.bundles),
    touched: run.touched?.filter((it) => !names.has(it)),
  };
}

function computeChanges({ bundles, touched, changes }: LastRun, rollout: Rollout): LastRun["changes"] {
  const { targetBundles } = rollout;
  // `touched` is absent until another commit comes, so the stored changes are still those of Fleet's commit.
  if (touched === undefined) return changes;
  if (bundles === undefined || targetBundles === undefined) return undefined;
  return isCommitFullyShown(rollout) ? computeChangesSince({ bundles, touched }, targetBundles.byName) : undefined;
}

function snapshotBundles(rollout: Rollout, run: LastRun): readonly BundleFacts[] | undefined {
  if (rollout.targetBundles === undefined) return undefined;
  const bundles = listBundlesOnTarget(rollout);
  return isSameValue(bundles, run.bundles) ? run.bundles : bundles;
}

/** A stored value omits the fields that are undefined, so the fields are compared one by one. */
function isSameRun(one: LastRun, other: LastRun | undefined): boolean {
  return (
    other !== undefined &&
    (["previous", "bundles", "changes", "touched", "beside"] as const).every((it) => isSameValue(one[it], other[it]))
  );
}
