import fc from "fast-check";
import { expect, test } from "vitest";
import { restoreLedger, storeLedger, storedLedger } from "../../../src/core/delivery/storage/stored-ledger.ts";
import { type Landing, parseChangedFile } from "../../../src/core/git/landing.ts";
import { trimLedger, tracedEntriesMax, tracedMs } from "../../../src/core/pull-requests/trim-ledger.ts";
import { markCulpritsFailed } from "../../../src/core/pull-requests/failures.ts";
import { type Ledger, emptyLedger, isEntrySuccessful } from "../../../src/core/pull-requests/ledger.ts";
import { advanceLedger } from "../../../src/core/pull-requests/advance-ledger.ts";
import { assignImpacts } from "../../../src/core/pull-requests/impacts.ts";
import { applySuccess } from "../../../src/core/pull-requests/apply-success.ts";
import { applyRevertsAndReturns } from "../../../src/core/pull-requests/reverts.ts";
import { brokenInvariants } from "../../support/samples/ledger-invariants.ts";

// Pull requests set the same few values repeatedly, and Fleet jumps between their commits. The values are the ground truth.

type Values = readonly number[];

/** Commit 0 has only zeros. Commit n merges pull request n, which changes at least one value. */
const histories = fc
  .array(fc.uniqueArray(fc.tuple(fc.nat(2), fc.integer({ min: 1, max: 2 })), { minLength: 1, selector: ([key]) => key }), {
    minLength: 1,
    maxLength: 8,
  })
  .map((edits) => {
    const history: Values[] = [[0, 0, 0]];
    for (const edit of edits) history.push(history.at(-1)!.map((value, key) => (value + (new Map(edit).get(key) ?? 0)) % 3));
    return history;
  });

function landingOf(history: readonly Values[], number: number): Landing {
  const [before, after] = [history[number - 1]!, history[number]!];
  const patch = after.flatMap((value, key) =>
    value === before[key] ? [] : [`-key${key}: ${before[key]}`, `+key${key}: ${value}`],
  );
  const pullRequest = { number, mergeCommit: `${number}`, headSha: "", title: "", url: "" };
  const files = [parseChangedFile({ path: "values.yaml", oldPath: "values.yaml", patch: patch.join("\n") })];
  return { commit: `${number}`, pullRequest, files, carries: [] };
}

interface Visit {
  readonly at: number;
  readonly isReady: boolean;
  readonly ms: number;
  /** What Fleet's ids show. */
  readonly change?: "some" | "none";
  /** False for a status or a webhook. */
  readonly keepsTold?: boolean;
}

/** Advances the ledger to a commit and its outcome, then stores and restores it. */
function played(
  ledger: Ledger,
  history: readonly Values[],
  { at, isReady, ms, change = "some", keepsTold: keepsReported = true }: Visit,
) {
  const range = (base: number, head: number) =>
    history.flatMap((_, it) => (it > base && it <= head ? [landingOf(history, it)] : []));
  const [from, to] = [Number(ledger.commit), { commit: `${at}`, ms, ready: 1, total: 1 }];
  const reading = { locate: () => "inside" as const, numberPrefix: "#" };
  const arrived =
    from === at ? ledger : advanceLedger(ledger, { to, gained: range(from, at), lost: range(at, from), isExact: true }, reading);
  const kept = trimLedger(arrived, { now: ms, reportedVersion: ledger.version, keepsReported });
  const placed = assignImpacts(applyRevertsAndReturns(kept, to), { commit: to.commit, change, mixedWith: [] });
  const trouble = {
    preexistingSinceMs: undefined,
    causeCommit: undefined,
    hasOpenChange: false,
    onlyCommits: undefined,
    failedNames: [],
  };
  const judged = isReady
    ? applySuccess(placed, { ...to, getRollbackFrom: (commit) => ({ from: commit, how: "rollback" }) }, "#")
    : markCulpritsFailed(placed, [{ ...to, ...trouble }], "#");
  const restored = restoreLedger(storedLedger.parse(JSON.parse(JSON.stringify(storeLedger(judged)))));
  expect(restored).toEqual({ ...judged, entries: judged.entries.map((it) => ({ ...it, pullRequest: undefined })) });
  expect(brokenInvariants(restored)).toEqual([]);
  return restored;
}

const start: Ledger = { ...emptyLedger, commit: "0", runs: "0" };

/** Whether Fleet moves forward to the commit right after pull request `number`, and that commit restores all earlier values. */
function bringsExactRevert(history: readonly Values[], number: number, { from, at }: { from: number; at: number }): boolean {
  return at === number + 1 && from < at && history[at]!.join() === history[number - 1]!.join();
}

type State = Ledger["entries"][number]["state"] | undefined;

/** The ground truth about a pull request whose commit has arrived, but whose values later commits have edited. */
interface Edited {
  /** Each value that the pull request set is again what it was before. */
  readonly isUndone: boolean;
  /** The next commit is its exact revert, and has just arrived. */
  readonly isTakenBack: boolean;
  readonly hasRun: boolean;
}

function expectWordOfEdited(was: State, is: State, { isUndone, isTakenBack, hasRun }: Edited): void {
  const [former, word] = [was?.status, is?.status];
  if (isUndone && isTakenBack) expect(word).toBe("reverted");
  else if (former === "reverted" || (isUndone && former !== "deployed"))
    expect(isEntrySuccessful(is!) && former !== "changed").toBe(false);
  else if (former === "failed") expect(word !== "deployed" && !isEntrySuccessful(is!)).toBe(true);
  // A change that has run was deployed, also if it returns from a rollback with later edits.
  else if (former !== "deployed" && !(hasRun && is?.changedSince)) expect(["changed", "reverted", "unconfirmed"]).toContain(word);
}

test("after each success, every status agrees with the running values", () => {
  const walks = fc.array(fc.record({ place: fc.nat(), isReady: fc.boolean() }), { minLength: 1, maxLength: 8 });
  const seen = new Set<string>();
  const property = fc.property(histories, walks, (history, walk) => {
    let ledger = start;
    const ran = new Set<number>();
    for (const [ms, { place, isReady }] of walk.entries()) {
      const [at, before] = [place % history.length, ledger];
      ledger = played(ledger, history, { at, isReady, ms });
      if (!isReady) continue;
      for (let number = 1; number < history.length; number += 1) {
        const [was, is] = [before, ledger].map((it) => it.entries.find((entry) => entry.number === number)?.state);
        const keys = [0, 1, 2].filter((key) => history[number]![key] !== history[number - 1]![key]);
        const isLike = (commit: number) => keys.every((key) => history[at]![key] === history[commit]![key]);
        seen.add(`${is?.status}`);
        if (number <= at && isLike(number)) ran.add(number);
        // If an older commit has the same values as a change, the change can be present without its own commit.
        const hasTwin = history.slice(0, number).some((values) => keys.every((key) => values[key] === history[number]![key]));
        if (hasTwin && is !== undefined && walk.some((it) => it.place % history.length < number)) continue;
        const isTakenBack =
          was?.status !== "rolledBack" && bringsExactRevert(history, number, { from: Number(before.commit), at });
        // A change that was already reverted is not rolled back as well.
        if (number > at) expect(is?.status ?? "rolledBack").toBe(was?.status === "reverted" ? "reverted" : "rolledBack");
        else if (isLike(number)) expect(is?.status).toBe("deployed");
        else expectWordOfEdited(was, is, { isUndone: isLike(number - 1), isTakenBack, hasRun: ran.has(number) });
      }
    }
  });
  fc.assert(property, { numRuns: 1_500 });
  expect([...seen].sort()).toEqual(["changed", "deployed", "reverted", "rolledBack", "unconfirmed", "undefined"]);
});

test("an undone change is detected for 30 landings and for seven days, and a ledger stays small", () => {
  const wordAfter = (later: number, pauseMs: number) => {
    const history = [[0, 0], ...Array.from({ length: later + 1 }, (_, index) => [1, index]), [0, later]];
    const last = history.length - 1;
    const play = (it: Ledger, _: Values, at: number) =>
      played(it, history, { at, isReady: true, ms: at >= last - 1 ? pauseMs : 0 });
    const ledger = history.reduce(play, start);
    expect(JSON.stringify(storeLedger(ledger)).length).toBeLessThan(9_000);
    return ledger.entries.find((it) => it.number === 1)?.state.status;
  };
  const words = [
    wordAfter(tracedEntriesMax - 1, 0),
    wordAfter(tracedEntriesMax, 0),
    wordAfter(2, tracedMs + 1),
    wordAfter(150, 0),
  ];
  expect(words).toEqual(["reverted", "deployed", "deployed", undefined]);
});

test.each([
  ["a revert that came with its change is rolled back by a pin between them", [0, 1, 0], 1, "rolledBack"],
  ["a revert that came with its change is reverted by a later landing", [0, 1, 0, 1], 3, "reverted"],
  ["a change for other targets loses nothing by a pin", [0, 1, 2], 1, "unchanged"],
  ["a change for other targets loses nothing by its revert", [0, 1, 2, 1], 3, "unchanged"],
])("%s", (_, values, at, word) => {
  const history = values.map((it) => [it]);
  const together = played(start, history, { at: 2, isReady: true, ms: 0, change: "none" });
  const later = played(together, history, { at, isReady: true, ms: 1 });
  expect([together, later].map((it) => it.entries[1]?.state.status)).toEqual(["unchanged", word]);
});

test("a change that ran for over seven days is still reported as rolled back, and is dropped later", () => {
  const history = [[0], [1]];
  const ran = played(start, history, { at: 1, isReady: true, ms: 0 });
  const back = played(ran, history, { at: 0, isReady: true, ms: 2 * tracedMs, keepsTold: false });
  expect(back.entries.map((it) => it.state.status)).toEqual(["rolledBack"]);
  expect(trimLedger(back, { now: 4 * tracedMs, reportedVersion: back.version, keepsReported: false }).entries).toEqual([]);
});

test("entries that were truncated or edited by hand are rejected, and do not throw", () => {
  const stored = storeLedger(played(start, [[0], [1]], { at: 1, isReady: true, ms: 0 })) as { entries: string };
  const texts = [stored.entries, stored.entries.slice(0, 20), "[]"];
  expect(texts.map((entries) => storedLedger.safeParse({ ...stored, entries }).success)).toEqual([true, false, false]);
});
