import { z } from "zod";
import type { Journal, SeenCommit } from "../stream/journal.ts";
import { packTurns, packVisits, unpackTurns, unpackVisits } from "./packed-journal.ts";
import type { ReceiverPosition } from "../stream/receiver-position.ts";
import type { LastRun } from "../stream/last-run.ts";
import { bundleFacts, packBundles, packedBundles, plainBundlesMax } from "./stored-bundles.ts";
import { storedChanges } from "./stored-message.ts";

const lastRun = z.object({
  previous: z.string(),
  bundles: z.array(bundleFacts).optional(),
  changes: storedChanges.optional(),
  touched: z.array(z.string()).optional(),
  beside: z.object({ commit: z.string(), bundles: packedBundles }).optional(),
} satisfies Record<keyof LastRun, z.ZodType>);

export const storedJournal = z.object({
  turns: z.array(
    z.object({
      commit: z.string(),
      outcome: z.string(),
      shows: z.string(),
      change: z.string().optional(),
      mayHaveComeEarlier: z.literal(true).optional(),
      hadTrouble: z.literal(true).optional(),
      isRecovery: z.literal(true).optional(),
      isLeftOut: z.literal(true).optional(),
      isTip: z.literal(true).optional(),
    } satisfies Record<keyof SeenCommit, z.ZodType>),
  ),
  runs: z.string(),
  attempt: z.string(),
  readyMs: z.number(),
  openSinceMs: z.number().optional(),
  visits: z.array(z.object({ commit: z.string(), ref: z.string(), state: z.string() })).optional(),
  lastRun: lastRun.optional(),
  packedTurns: z.string().optional(),
  packedVisits: z.string().optional(),
  packedBundles: packedBundles.optional(),
  /** `lastRun.touched`, as indexes into the packed bundles. */
  touchedPlaces: z.array(z.number()).optional(),
});

/** A cache, because every save serializes each stream of a Delivery, and most journals have not changed. */
const stored = new WeakMap<Journal, unknown>();

export function storeJournal(journal: Journal): unknown {
  const known = stored.get(journal) ?? { ...journal, ...packTurns(journal), ...packVisits(journal), ...packLastRun(journal) };
  stored.set(journal, known);
  return known;
}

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
  const { packedTurns, packedVisits, packedBundles: bundles, touchedPlaces, ...fields } = packed;
  const touched = touchedPlaces?.flatMap((it) => bundles?.[it]?.name ?? []);
  const journal = { ...fields, ...(bundles && { lastRun: { ...fields.lastRun, bundles, touched } }) } as Journal;
  const { turns, visits } = journal;
  return { ...journal, turns: unpackTurns(packedTurns, turns), ...(visits && { visits: unpackVisits(packedVisits, visits) }) };
}

/** The fields that the first release stored instead of a journal. */
export interface FormerFields {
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

const ran = { outcome: "ran", shows: "ended" } as const;
const afterEvent: Partial<Record<ReceiverPosition["event"], Partial<SeenCommit>>> = {
  GitRepoReady: ran,
  GitRepoRolledBack: ran,
  GitRepoFailed: { outcome: "failed", shows: "ended" },
  GitRepoDegraded: { outcome: "ill", shows: "ended" },
  GitRepoRemoved: { shows: "unreported" },
};

/** Builds a journal from the fields that the first release stored. Its early builds lack some of them. */
export function journalOf(
  former: Partial<FormerFields> & {
    readonly acknowledged: ReceiverPosition | null;
    readonly possible: readonly ReceiverPosition[];
    readonly deployed: string;
  },
): Journal {
  const { acknowledged, possible, runs = "", readyAttempt: attempt = "" } = former;
  const turns = new Map<string, SeenCommit>();
  const put = (commit: string, fields: Partial<SeenCommit>) => {
    if (commit === "") return;
    const before = turns.get(commit) ?? { commit, outcome: "open", shows: "" };
    turns.delete(commit);
    turns.set(commit, { ...before, ...fields });
  };
  for (const { commit, shown } of former.replaced ?? []) put(commit, { shows: shown ? "waiting" : "pending" });
  put(former.ran ?? former.deployed, ran);
  for (const commit of former.ranBefore ?? []) put(commit, { outcome: "ran" });
  put(former.mayHaveRan ?? "", { outcome: "ran", shows: "unknown" });
  put(runs, { outcome: "ran" });
  if (acknowledged !== null) put(acknowledged.commit, afterEvent[acknowledged.event] ?? { shows: "pending" });
  for (const { commit } of possible) put(commit, { shows: "unknown" });
  return { turns: [...turns.values()], runs, attempt, readyMs: 0 };
}
