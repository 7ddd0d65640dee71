import { listFailedApps } from "../../app/health.ts";
import type { CommitResult } from "../../message/message.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { type Journal, unmarkedSeenCommitsMax } from "../../delivery/stream/journal.ts";
import type { MessageParams } from "../context.ts";

/**
 * The commits that can be blamed if Fleet cannot apply its current commit: those after the commit that the Bundles still have.
 * undefined if Fleet has applied its commit, or if the journal does not show which commits it applied before.
 */
export function findUnappliedCommits(
  { commits }: Journal,
  { applied, targetBundles, key }: Rollout,
): ReadonlySet<string> | undefined {
  if (applied || targetBundles === undefined) return undefined;
  // A Job that fails halfway has labelled some Bundles, so the oldest label counts.
  const labels = new Set([...targetBundles.byName.values()].map((it) => it.record.commit ?? key.commit));
  const appliedIndex = commits.findIndex((it) => labels.has(it.commit));
  // A full journal may have dropped the applied commit. All the commits that it still has are then unapplied.
  const mayHaveDroppedApplied = labels.size > 0 && commits.length >= unmarkedSeenCommitsMax;
  if (appliedIndex === -1 && !mayHaveDroppedApplied) return undefined;
  return new Set([...commits.slice(appliedIndex + 1).map((it) => it.commit), key.commit]);
}

/**
 * An earlier commit that has no outcome yet does not share the failure of a commit that Fleet could not apply. The clusters still
 * have the earlier commit, so its result is "waiting" until it runs or fails there.
 */
export function excludeAppliedFromBlame(
  commitResults: readonly CommitResult[],
  { journal, rollout }: Pick<MessageParams, "journal" | "rollout">,
): readonly CommitResult[] {
  const unapplied = commitResults.length > 0 ? findUnappliedCommits(journal, rollout) : undefined;
  if (unapplied === undefined || rollout.key.commit === journal.runs) return commitResults;
  return commitResults.flatMap((it) => {
    if (it.result !== "failed" || it.hasFailed === true || unapplied.has(it.commit)) return it;
    // An app fails on the clusters, so the result stays "failed". It is the own failure of the last commit that Fleet applied.
    if (listFailedApps(rollout).length > 0)
      return it.commit === rollout.targetBundles?.appliedBefore ? { ...it, hasFailed: true } : it;
    const { shows } = journal.commits.find((seenCommit) => seenCommit.commit === it.commit) ?? {};
    return shows === "waiting" || shows === "crowdedOut" ? [] : { commit: it.commit, result: "waiting" };
  });
}
