import { traitsOf } from "../../destination/traits.ts";
import { marksByApp } from "../../notification/rule.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { Moment } from "../../pull-requests/entry-state.ts";
import { anyFolder, mayConcern } from "../../pull-requests/folders.ts";
import { type Ledger, hasLeft, withEntries } from "../../pull-requests/ledger.ts";
import { said } from "../../pull-requests/words.ts";
import type { Draft } from "../pass.ts";
import { isWebhook } from "../../destination/kinds.ts";
import { blockingFailure } from "../../app/health.ts";
import { unappliedCommits } from "./unapplied.ts";

// Usually Fleet's ids show whether a landing has changed a GitRepo. They cannot if the GitRepo is new, because all its ids are new,
// or if it is blocked or has no cluster, because it gets none. Then the files decide, and a landing outside the GitRepo is
// "unchanged" at once.

type Judged = Pick<Draft, "rule" | "rollout" | "journal">;

/** Clears the landing of the commit at which a ledger begins, unless it has files in the GitRepo's folders. */
export function withoutBystandersAtFirst(ledger: Ledger, moment: Moment, pass: Judged): Ledger {
  // A file outside all apps may be shared. That is too little to cite its author, but too much to write "No changes".
  const saysNothing = pass.rule.unchanged === "skip" || isWebhook(pass.rule.config);
  const staysSilent = (it: Entry) => saysNothing && it.matching?.folders.includes(anyFolder) === false;
  const isBystander = (it: Entry) => (it.place === "unclear" ? staysSilent(it) : !mayConcern(it.place));
  return answersForAll(pass) ? ledger : cleared(ledger, moment, isBystander);
}

/** True while a GitRepo can deploy nothing, and in the attempt after a failed Job, whose ids also show what had been held up. */
export function isOfBlock(rollout: Draft["rollout"]): boolean {
  return isBlocked(rollout) || rollout.clusters.total === 0 || rollout.followsFailedJob === true;
}

function isBlocked(rollout: Draft["rollout"]): boolean {
  return rollout.failure?.isStall === true || (!rollout.applied && blockingFailure(rollout) !== null);
}

/** True if a failure has ended with a commit that gave no cluster new work. The journal takes that commit for the fix. */
function isPresumedFix({ rollout, journal }: Judged): boolean {
  return journal.turns.at(-1)?.isRecovery === true && !rollout.changed;
}

/** Clears the landings that plainly belong to something else, if they come with a block of the GitRepo, or as a failure ends. */
export function withoutBystandersOfBlock(ledger: Ledger, moment: Moment, pass: Judged): Ledger {
  const { rollout, journal } = pass;
  const comesWithBlock =
    moment.commit === rollout.key.commit
      ? isOfBlock(rollout) || isPresumedFix(pass)
      : isBlocked(rollout) && unappliedCommits(journal, rollout)?.has(moment.commit) === true;
  return comesWithBlock && !answersForAll(pass) ? cleared(ledger, moment, (it) => !mayConcern(it.place)) : ledger;
}

/** True if a commit's mark is about more than its own files: about the whole GitRepo, or about a pinned release. */
function answersForAll({ rule, rollout }: Judged): boolean {
  return traitsOf(rule.config.type).marksCommits && (!marksByApp(rule) || rollout.gitRepo.revision !== "");
}

function cleared(ledger: Ledger, moment: Moment, isBystander: (entry: Entry) => boolean): Ledger {
  const version = ledger.version + 1;
  return withEntries(ledger, (entry) => {
    if (entry.impact !== undefined || hasLeft(entry) || !isBystander(entry)) return entry;
    const idle = { ...entry, impact: "none", matching: undefined, ran: { version, ms: moment.ms } } as const;
    return said(idle, { ...moment, word: "unchanged" }, version);
  });
}
