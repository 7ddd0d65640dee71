import { z } from "zod";
import type { Journal, SeenCommit } from "../stream/journal.ts";
import { packSeenCommits, packReflog, unpackSeenCommits, unpackReflog } from "./packed-journal.ts";
import type { ReceiverPosition } from "../stream/receiver-position.ts";
import type { LastRun } from "../stream/last-run.ts";
import { storedBundleFacts, packBundles, packedBundles, plainBundlesMax } from "./stored-bundles.ts";
import { mapFieldNames, type Renamed } from "./field-names.ts";
import type { Shape } from "./shape.ts";
import { storedChanges } from "./stored-rollout.ts";

const storedLastRun = z.object({
  previous: z.string(),
  bundles: z.array(storedBundleFacts).optional(),
  changes: storedChanges.optional(),
  touched: z.array(z.string()).optional(),
  beside: z.object({ commit: z.string(), bundles: packedBundles }).optional(),
} satisfies Record<keyof LastRun, z.ZodType>);

const journalNames = mapFieldNames({ commits: "turns", reflog: "visits" });
const commitNames = mapFieldNames({ hadProblem: "hadTrouble", isSkipped: "isLeftOut" });

const storedCommit = z.object({
  commit: z.string(),
  /** "degraded" is stored as "ill". */
  outcome: z.string(),
  shows: z.string(),
  change: z.string().optional(),
  mayHaveComeEarlier: z.literal(true).optional(),
  hadTrouble: z.literal(true).optional(),
  isRecovery: z.literal(true).optional(),
  isLeftOut: z.literal(true).optional(),
  isTip: z.literal(true).optional(),
} satisfies Shape<Renamed<SeenCommit, typeof commitNames.table>>);
type StoredCommit = z.infer<typeof storedCommit>;

export const storedJournal = z.object({
  turns: z.array(storedCommit),
  runs: z.string(),
  attempt: z.string(),
  readyMs: z.number(),
  openSinceMs: z.number().optional(),
  visits: z.array(z.object({ commit: z.string(), ref: z.string(), state: z.string() })).optional(),
  lastRun: storedLastRun.optional(),
  /** The older entries of `turns` (commits) and `visits` (the reflog), see packed-journal.ts. */
  packedTurns: z.string().optional(),
  packedVisits: z.string().optional(),
  packedBundles: packedBundles.optional(),
  /** `lastRun.touched`, as indexes into the packed bundles. */
  touchedPlaces: z.array(z.number()).optional(),
});

/** A cache, because every save serializes each stream of a Delivery, and most journals have not changed. */
const storedCache = new WeakMap<Journal, unknown>();

export function storeJournal(journal: Journal): unknown {
  const serialized = storedCache.get(journal) ?? packJournal(journal);
  storedCache.set(journal, serialized);
  return serialized;
}

function packJournal(journal: Journal): object {
  const packed = { ...journal, ...packSeenCommits(journal), ...packReflog(journal), ...packLastRun(journal) };
  return journalNames.store({ ...packed, commits: packed.commits.map(storeCommit) });
}

function storeCommit(commit: SeenCommit): StoredCommit {
  return { ...commitNames.store(commit), outcome: commit.outcome === "degraded" ? "ill" : commit.outcome };
}

function restoreCommit(stored: StoredCommit): SeenCommit {
  return { ...commitNames.restore(stored), outcome: stored.outcome === "ill" ? "degraded" : stored.outcome } as SeenCommit;
}

/** Compresses the bundles of the last success, if there are many. Returns the fields that replace `lastRun`. */
function packLastRun(journal: Journal): object {
  const { bundles = [], touched, beside } = journal.lastRun ?? {};
  const packedBeside = beside && packBundles(beside.bundles);
  const lastRun = journal.lastRun && { ...journal.lastRun, beside: packedBeside && { ...beside, bundles: packedBeside } };
  if (bundles.length <= plainBundlesMax) return { lastRun };
  const names = new Set(touched);
  return {
    lastRun: { ...lastRun, bundles: undefined, touched: touched && [] },
    packedBundles: packBundles(bundles),
    touchedPlaces: touched && bundles.flatMap((it, index) => (names.has(it.name) ? index : [])),
  };
}

export function restoreJournal(packed: z.infer<typeof storedJournal>): Journal {
  const { packedTurns, packedVisits, packedBundles: bundles, touchedPlaces, ...fields } = journalNames.restore(packed);
  const touched = touchedPlaces?.flatMap((it) => bundles?.[it]?.name ?? []);
  const journal = { ...fields, ...(bundles && { lastRun: { ...fields.lastRun, bundles, touched } }) } as Journal;
  const commits = unpackSeenCommits(packedTurns, fields.commits.map(restoreCommit));
  return { ...journal, commits, ...(journal.reflog && { reflog: unpackReflog(packedVisits, journal.reflog) }) };
}

/** The fields that the first release stored instead of a journal. */
export interface LegacyJournalFields {
  /** `ran`: the last commit reported as deployed. `mayHaveRan`: a later commit that may have been reported so. */
  readonly ran: string;
  readonly mayHaveRan: string;
  readonly runs: string;
  /** Commits that ran before `runs` and were not reported as deployed. */
  readonly ranBefore: readonly string[];
  readonly readyAttempt: string;
  /** Commits that wait for a later commit's outcome. */
  readonly replaced: readonly { readonly commit: string; readonly shown: boolean }[];
}

const ranAndReported = { outcome: "ran", shows: "ended" } as const;
const stateAfterEvent: Partial<Record<ReceiverPosition["event"], Partial<SeenCommit>>> = {
  GitRepoReady: ranAndReported,
  GitRepoRolledBack: ranAndReported,
  GitRepoFailed: { outcome: "failed", shows: "ended" },
  GitRepoDegraded: { outcome: "degraded", shows: "ended" },
  GitRepoRemoved: { shows: "unreported" },
};

/** Builds a journal from the fields that the first release stored. Some of them are missing in its early builds. */
export function buildLegacyJournal(
  legacy: Partial<LegacyJournalFields> & {
    readonly acknowledged: ReceiverPosition | null;
    readonly possible: readonly ReceiverPosition[];
    readonly deployed: string;
  },
): Journal {
  const { acknowledged, possible, runs = "", readyAttempt: attempt = "" } = legacy;
  const commits = new Map<string, SeenCommit>();
  const put = (commit: string, fields: Partial<SeenCommit>) => {
    if (commit === "") return;
    const before = commits.get(commit) ?? { commit, outcome: "open", shows: "" };
    commits.delete(commit);
    commits.set(commit, { ...before, ...fields });
  };
  for (const { commit, shown } of legacy.replaced ?? []) put(commit, { shows: shown ? "waiting" : "pending" });
  put(legacy.ran ?? legacy.deployed, ranAndReported);
  for (const commit of legacy.ranBefore ?? []) put(commit, { outcome: "ran" });
  put(legacy.mayHaveRan ?? "", { outcome: "ran", shows: "unknown" });
  put(runs, { outcome: "ran" });
  if (acknowledged !== null) put(acknowledged.commit, stateAfterEvent[acknowledged.event] ?? { shows: "pending" });
  for (const { commit } of possible) put(commit, { shows: "unknown" });
  return { commits: [...commits.values()], runs, attempt, readyMs: 0 };
}
