import { isPartlyApplied } from "../verdict/bundles/target-bundles.ts";
import { configuredFolders } from "./bundle-folders.ts";
import { type Trouble, culpritsOf, presentIn, sharingFailure } from "./failures.ts";
import type { Entry } from "./entry.ts";
import type { Moment } from "./entry-state.ts";
import { type Ledger, hasLeft, isOpen, isRevert, mayHaveChanged, nameOf, narrowed, withEntries } from "./ledger.ts";
import { type FailedJob, foldersNamedIn, isAboutFleetYaml, unwrittenBundlesOf } from "./unwritten-bundles.ts";
import { namesBeside, said } from "./words.ts";

// If Fleet's Job fails, no deployment id shows what the commit would change. So the landings' files decide which entries are at
// fault, and which are held up.

/** Blames the entries whose files Fleet cannot read. They hold up every other change that the Job has not applied. */
export function withFailedJob(
  ledger: Ledger,
  { trouble, ...job }: FailedJob & { trouble: Trouble },
  numberPrefix: string,
): Ledger {
  const { commit, ms, ready, total, offline, causeCommit = commit } = trouble;
  const blocked = isPartlyApplied(job.rollout)
    ? ledger.entries.filter((it) => !hasLeft(it) && unwrittenBundlesOf(it, job) !== undefined)
    : presentIn(ledger, trouble);
  const blamed = blamedGroups(ledger, { blocked, trouble, error: job.error }, numberPrefix);
  const culprits = [...new Set(blamed.flat())];
  const now = { commit, ms, ready, total, offline, jobError: job.error };
  return withEntries(ledger, (entry) => {
    const { word, by = [], jobError, hasFailed } = entry.state;
    const group = blamed.find((it) => it.includes(entry));
    if (word === "failed") return entry;
    if (group !== undefined)
      return said(
        entry,
        { ...now, word: "failed", hasFailed: true, sharedWith: sharingFailure(entry, group, numberPrefix) },
        ledger.version + 1,
      );
    if (!blocked.includes(entry) || !isUnapplied(entry)) return entry;
    const blockers = namesBeside(entry, culprits, numberPrefix);
    const isTold = jobError !== undefined && (blockers?.some((it) => by.includes(it)) ?? true);
    const heldUp = {
      word: "heldUp",
      hasFailed,
      by: blockers ?? [nameOf({ number: 0, commit: causeCommit }, numberPrefix)],
    } as const;
    return isTold ? entry : said(entry, { ...now, ...heldUp }, ledger.version + 1);
  });
}

function isUnapplied(entry: Entry): boolean {
  return isOpen(entry.state) && mayHaveChanged(entry) && entry.matching !== undefined;
}

interface Blaming {
  readonly blocked: readonly Entry[];
  readonly trouble: Trouble;
  readonly error: string;
}

/** For each fault of the Job, the entries that are blamed for it. A change that came after the error is not blamed. */
function blamedGroups(ledger: Ledger, { blocked, trouble, error }: Blaming, numberPrefix: string): readonly (readonly Entry[])[] {
  const unapplied = blocked.filter(isUnapplied);
  const repaired = ledger.entries.filter((it) => it.state.hasFailed === true && !unapplied.includes(it));
  const isRepaired = (name: string) => repaired.some((it) => nameOf(it, numberPrefix) === name);
  const blamedAmong = (entries: readonly Entry[]) => {
    const likeliestFirst = [
      culpritsOf({ ...ledger, entries }, { ...trouble, onlyOf: undefined }),
      entries.filter((it) => it.state.word === "failed"),
      // Fleet 0.16 shows only one error. So the error of an entry that is fixed by now may have hidden the present error.
      entries.filter((it) => it.state.by?.every(isRepaired)),
    ];
    return likeliestFirst.find((it) => it.length > 0) ?? [];
  };
  const suspects = unapplied.filter((it) => !isRevert(it, ledger, numberPrefix));
  const groups = pointedAt(suspects, error).map(blamedAmong);
  return groups.flat().length > 0 ? groups : [culpritsOf({ ...ledger, entries: blocked }, trouble)];
}

/** For each fault that the error shows, the entries whose files can have caused it. Empty if the error points at no entry. */
function pointedAt(entries: readonly Entry[], error: string): readonly (readonly Entry[])[] {
  const configuring = isAboutFleetYaml(error) ? entries.filter((it) => configuredFolders(it).length > 0) : [];
  const named = [...new Set(entries.flatMap((it) => foldersNamedIn(error, it)))];
  if (named.length === 0) return configuring.length === 0 ? [] : [configuring];
  return named.map((folder) => {
    const inFolder = entries.filter((it) => foldersNamedIn(error, it).includes(folder));
    return narrowed(inFolder, (it) => configuring.includes(it));
  });
}

/**
 * Removes the Job's error from each entry whose Bundles Fleet has written by now. An entry that was held up is open again, and is
 * blamed if its Bundles fail with this commit.
 */
export function withoutFailedJob(ledger: Ledger, moment: Moment, job: FailedJob | undefined): Ledger {
  return withEntries(ledger, (entry) => {
    const { word, jobError, hasFailed } = entry.state;
    if (jobError === undefined || hasLeft(entry) || (job && unwrittenBundlesOf(entry, job)) !== undefined) return entry;
    if (word === "failed") return { ...entry, state: { ...entry.state, jobError: undefined } };
    const cameWith = entry.matching?.appliedTo === undefined ? moment.commit : entry.cameWith;
    return said({ ...entry, cameWith }, { ...moment, word: "open", hasFailed }, ledger.version + 1);
  });
}
