import { getDestinationTraits } from "../../destination/traits.ts";
import { hasAppScope } from "../../notification/rule.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { TargetSnapshot } from "../../pull-requests/entry-state.ts";
import { anyFolder, mayAffectGitRepo } from "../../pull-requests/folders.ts";
import { type Ledger, isEntryAbsent, mapEntries } from "../../pull-requests/ledger.ts";
import { setEntryState } from "../../pull-requests/transitions.ts";
import type { MessageParams } from "../context.ts";
import { isWebhook } from "../../destination/kinds.ts";
import { getBlockingFailure } from "../../app/health.ts";
import { findUnappliedCommits } from "./unapplied.ts";

// Usually Fleet's ids show whether a landing has changed a GitRepo. They cannot if the GitRepo is new, because all its ids are
// new, or if it is blocked or has no cluster, because it gets none. The files are used instead, and a landing outside the GitRepo
// is "unchanged" immediately.

type Context = Pick<MessageParams, "rule" | "rollout" | "journal">;

/** Sets the landing of a ledger's first commit to "unchanged", if its files show that it is unrelated to the GitRepo. */
export function clearInitialUnrelated(ledger: Ledger, snapshot: TargetSnapshot, context: Context): Ledger {
  if (reportsWholeGitRepo(context)) return ledger;
  // The GitRepo may or may not read a file outside all apps (location "unclear"). A message should not cite the author of such a
  // landing, but "No changes" on its pull request could be false. So the landing counts as unrelated only where that text is not
  // written: under `unchanged: skip`, and for a webhook.
  const writesNoChanges = context.rule.unchanged !== "skip" && !isWebhook(context.rule.config);
  const hasKnownFolders = (it: Entry) => it.pendingMatch?.folders.includes(anyFolder) === false;
  const isUnrelated = (it: Entry) =>
    it.location === "unclear" ? !writesNoChanges && hasKnownFolders(it) : !mayAffectGitRepo(it.location);
  return markUnchanged(ledger, snapshot, isUnrelated);
}

/** True while a GitRepo can deploy nothing, and in the attempt after a failed Job, whose ids also include the blocked changes. */
export function isOrWasBlocked(rollout: MessageParams["rollout"]): boolean {
  return isBlocked(rollout) || rollout.clusters.total === 0 || rollout.followsFailedJob === true;
}

/** True if Fleet's controller is stalled, or if a failure such as that of its Job keeps Fleet from applying the commit. */
function isBlocked(rollout: MessageParams["rollout"]): boolean {
  return rollout.failure?.isStall === true || (!rollout.applied && getBlockingFailure(rollout) !== null);
}

/** True if a failure has recovered with a commit that changed no cluster. The journal treats that commit as the fix. */
function isPresumedFix({ rollout, journal }: Context): boolean {
  return journal.commits.at(-1)?.isRecovery === true && !rollout.changed;
}

/**
 * Sets the landings whose files cannot affect the GitRepo to "unchanged", if they arrive while the GitRepo is blocked, or as a
 * failure recovers. `snapshot.commit` is Fleet's current commit, or an earlier commit of the journal.
 */
export function clearUnrelatedWhileBlocked(ledger: Ledger, snapshot: TargetSnapshot, context: Context): Ledger {
  const { rollout, journal } = context;
  const arrivedWhileBlocked =
    snapshot.commit === rollout.key.commit
      ? isOrWasBlocked(rollout) || isPresumedFix(context)
      : isBlocked(rollout) && findUnappliedCommits(journal, rollout)?.has(snapshot.commit) === true;
  return arrivedWhileBlocked && !reportsWholeGitRepo(context)
    ? markUnchanged(ledger, snapshot, (it) => !mayAffectGitRepo(it.location))
    : ledger;
}

/**
 * True if the rule puts a status on a commit that covers the whole GitRepo, or a pinned release. The commit's own files then do
 * not decide whether it is unchanged.
 */
function reportsWholeGitRepo({ rule, rollout }: Context): boolean {
  return getDestinationTraits(rule.config.type).marksCommits && (!hasAppScope(rule) || rollout.gitRepo.revision !== "");
}

function markUnchanged(ledger: Ledger, snapshot: TargetSnapshot, isUnrelated: (entry: Entry) => boolean): Ledger {
  const version = ledger.version + 1;
  return mapEntries(ledger, (entry) => {
    if (entry.impact !== undefined || isEntryAbsent(entry) || !isUnrelated(entry)) return entry;
    const unchanged = { ...entry, impact: "none", pendingMatch: undefined, firstSuccess: { version, ms: snapshot.ms } } as const;
    return setEntryState(unchanged, { ...snapshot, status: "unchanged" }, version);
  });
}
