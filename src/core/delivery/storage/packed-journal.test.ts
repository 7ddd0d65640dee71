import fc from "fast-check";
import { expect, test } from "vitest";
import type { ReflogEntry } from "../../git/reflog.ts";
import { type Journal, type SeenCommit, emptyJournal, isCommitOpen, showsSuccess } from "../stream/journal.ts";
import { restoreJournal, storeJournal, storedJournal } from "./stored-journal.ts";

const hex = (length: number) => fc.stringMatching(new RegExp(`^[0-9a-f]{${length}}$`));
const flag = fc.constant(true as const);

const turn: fc.Arbitrary<SeenCommit> = fc.record(
  {
    commit: fc.oneof(hex(40), hex(64), fc.constantFrom("1.2.3", "*", "a b")),
    outcome: fc.constantFrom("open", "ran", "degraded", "failed"),
    shows: fc.constantFrom("", "unknown", "pending", "ended", "deployed", "ran", "failed", "rolledBack", "reverted"),
    change: fc.constantFrom("some", "none"),
    mayHaveComeEarlier: flag,
    isRecovery: flag,
    isSkipped: flag,
    isTip: flag,
  },
  { requiredKeys: ["commit", "outcome", "shows"] },
);

const visit: fc.Arbitrary<ReflogEntry> = fc.record({
  commit: fc.oneof(hex(12), fc.constant("a b")),
  ref: fc.constantFrom("", "4cde63"),
  state: fc.constantFrom("ran", "ran", "ran", "seen", "runs"),
});

const journals = fc
  .tuple(fc.uniqueArray(turn, { selector: (it) => it.commit }), fc.array(visit), fc.nat(3))
  .map(([commits, reflog, back]): Journal => ({ ...emptyJournal, commits, reflog, runs: commits.at(-1 - back)?.commit ?? "" }));

const mayChange = (it: SeenCommit) => isCommitOpen(it) || it.shows === "rolledBack" || it.shows === "failed";
const written = (journal: Journal) => storedJournal.parse(JSON.parse(JSON.stringify(storeJournal(journal))));
const readPlainCommits = (journal: Journal) => restoreJournal({ ...written(journal), packedTurns: undefined }).commits;

test("a journal is restored as it was", () => {
  fc.assert(
    fc.property(journals, (journal) => {
      expect(restoreJournal(written(journal))).toEqual(journal);
    }),
  );
});

test("a release that reads only the plain list finds what it may have to correct, and all from the running commit on", () => {
  fc.assert(
    fc.property(journals, (journal) => {
      const { commits, runs } = journal;
      const running = commits.findIndex((it) => it.commit === runs);
      const needed = commits.filter(
        (it, index) => mayChange(it) || commits.filter(showsSuccess).slice(-5).includes(it) || index >= running,
      );
      expect(readPlainCommits(journal).filter((it) => needed.some(({ commit }) => commit === it.commit))).toEqual(needed);
    }),
  );
});
