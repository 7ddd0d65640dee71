import { bundleNameOf, plainName } from "../fleet/bundle-name.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { isPartlyApplied } from "../verdict/bundles/target-bundles.ts";
import { type Trouble, presentIn, sharingFailure } from "./failures.ts";
import type { Entry } from "./entry.ts";
import type { Moment } from "./entry-state.ts";
import { jobCulprits } from "./job-culprits.ts";
import { type Ledger, hasLeft, isOpen, mayHaveChanged, withEntries } from "./ledger.ts";
import { faultyBundlesOf, faultyFoldersOf, unwrittenBundlesOf } from "./unwritten-bundles.ts";
import { namesBeside, said } from "./words.ts";

export interface FailedJob {
  readonly rollout: Rollout;
  readonly trouble: Trouble;
  /** One line, untrusted. */
  readonly error: string;
  readonly appNameOf: (bundle: string) => string;
}

/** Fails the entries that are blamed for the Job. Every other change that the Job has not applied is held up. */
export function withFailedJob(ledger: Ledger, job: FailedJob, numberPrefix: string): Ledger {
  const { rollout, trouble, error: jobError } = job;
  const { commit, ms, ready, total, offline } = trouble;
  const blocked = isPartlyApplied(rollout)
    ? ledger.entries.filter((it) => !hasLeft(it) && unwrittenBundlesOf(it, rollout) !== undefined)
    : presentIn(ledger, trouble);
  const unapplied = new Set(blocked.filter(isUnapplied));
  const blamed = jobCulprits(ledger, { rollout, unapplied: [...unapplied], numberPrefix });
  const culprits = [...new Set(blamed.flat())];
  const now = { commit, ms, ready, total, offline, jobError };
  return withEntries(ledger, (entry) => {
    const { state } = entry;
    if (state.word === "failed" || !unapplied.has(entry)) return entry;
    const group = blamed.find((it) => it.includes(entry));
    if (group !== undefined) {
      const sharedWith = sharingFailure(entry, group, numberPrefix);
      return said(entry, { ...now, word: "failed", hasFailed: true, sharedWith }, ledger.version + 1);
    }
    const by = namesBeside(entry, culprits, numberPrefix) ?? faultyAppsBeside(entry, job);
    const isTold = state.jobError !== undefined && (by?.some((it) => state.by?.includes(it)) ?? true);
    return isTold ? entry : said(entry, { ...now, word: "heldUp", hasFailed: state.hasFailed, by }, ledger.version + 1);
  });
}

/** The other apps that Fleet cannot read; undefined if there are none. The names are plain, because no text escapes `by`. */
function faultyAppsBeside(entry: Entry, { rollout, appNameOf }: FailedJob): readonly string[] | undefined {
  const own = new Set(faultyFoldersOf(entry, rollout).map((it) => bundleNameOf(rollout.gitRepo.name, it)));
  const names = faultyBundlesOf(rollout).flatMap((it) => (own.has(it) ? [] : plainName(appNameOf(it))));
  return names.length === 0 ? undefined : [...new Set(names)];
}

function isUnapplied(entry: Entry): boolean {
  return isOpen(entry.state) && mayHaveChanged(entry) && entry.matching !== undefined;
}

/**
 * Removes the Job's error from each entry whose Bundles Fleet has written by now. An entry that was held up is open again, and is
 * blamed if its Bundles fail with this commit.
 */
export function withoutFailedJob(ledger: Ledger, moment: Moment, rollout: Rollout): Ledger {
  return withEntries(ledger, (entry) => {
    const { word, jobError, hasFailed } = entry.state;
    if (jobError === undefined || hasLeft(entry) || unwrittenBundlesOf(entry, rollout) !== undefined) return entry;
    if (word === "failed") return { ...entry, state: { ...entry.state, jobError: undefined } };
    const cameWith = entry.matching?.appliedTo === undefined ? moment.commit : entry.cameWith;
    return said({ ...entry, cameWith }, { ...moment, word: "open", hasFailed }, ledger.version + 1);
  });
}

/** Holds up the changes that wait for Fleet's controller. They are open again once it works, and then answer for themselves. */
export function withStall(ledger: Ledger, moment: Moment, { failure, targetBundles }: Rollout): Ledger {
  const isOver = targetBundles?.isWritten === true && !targetBundles.awaitsController;
  return withEntries(ledger, (entry) => {
    const { word, hasFailed, isStalled = false } = entry.state;
    if (failure?.isStall === true && word === "open" && mayHaveChanged(entry) && !hasLeft(entry))
      return said(entry, { ...moment, word: "heldUp", hasFailed, isStalled: true }, ledger.version + 1);
    const isFreed = isStalled && word === "heldUp" && isOver && failure?.isStall !== true;
    return isFreed ? said(entry, { ...moment, word: "open", hasFailed }, ledger.version + 1) : entry;
  });
}
