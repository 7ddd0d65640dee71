import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type Admission, admitCommit, type Position } from "./admit.ts";
import type { RelationOrUnknown } from "./relation.ts";

/** The candidate's relation to each base; the default is ahead. */
function relations(table: Record<string, RelationOrUnknown>): (base: string) => RelationOrUnknown {
  return (base) => table[base] ?? "ahead";
}

const at = (commit: string, epoch = 0) => ({ epoch, commit });

describe("the order table", () => {
  test("admits any commit if nothing was reported before", () => {
    expect(admitCommit({ seen: [], candidate: { commit: "x", wanted: false } }, relations({}))).toEqual({
      kind: "admit",
      relation: "first",
      base: "",
      epoch: 0,
    });
  });

  test.each([
    ["same", "same", { kind: "admit", relation: "same", base: "a", epoch: 2 }],
    ["ahead (descendant): newer, report", "ahead", { kind: "admit", relation: "ahead", base: "a", epoch: 2 }],
    ["behind, not known to be wanted: stale, drop", "behind", { kind: "unconfirmed", reason: "behind" }],
    ["diverged, not known to be wanted: wait", "diverged", { kind: "unconfirmed", reason: "diverged" }],
    ["unknown for now: hold and retry", "unknownYet", { kind: "awaitGit" }],
    ["unknown for ever: Fleet's observed order", "unknownEver", { kind: "admit", relation: "unknownEver", base: "a", epoch: 3 }],
  ] as const)("%s", (_, relation, admission) => {
    expect(admitCommit({ seen: [at("a", 2)], candidate: { commit: "x", wanted: false } }, relations({ a: relation }))).toEqual(
      admission,
    );
  });

  test("behind and wanted: a rollback opens an epoch and names the newer commit", () => {
    const admission = admitCommit({ seen: [at("z")], candidate: { commit: "y", wanted: true } }, relations({ z: "behind" }));
    expect(admission).toEqual({ kind: "admit", relation: "behind", base: "z", epoch: 1 });
  });

  test("diverged and wanted: a new epoch begins", () => {
    const admission = admitCommit({ seen: [at("z")], candidate: { commit: "y", wanted: true } }, relations({ z: "diverged" }));
    expect(admission).toEqual({ kind: "admit", relation: "diverged", base: "z", epoch: 1 });
  });

  test("a send with an unknown outcome counts as received: a commit behind it is a rollback, although the acknowledged one is older", () => {
    const admission = admitCommit(
      { seen: [at("a"), at("c")], candidate: { commit: "b", wanted: true } },
      relations({ a: "ahead", c: "behind" }),
    );
    expect(admission).toEqual({ kind: "admit", relation: "behind", base: "c", epoch: 1 });
  });

  test("the relation is to the acknowledged commit if a later send may not have been delivered", () => {
    const seen = [at("a"), at("b")];
    const admission = admitCommit({ seen, candidate: { commit: "b", wanted: true } }, relations({ a: "ahead", b: "same" }));
    expect(admission).toEqual({ kind: "admit", relation: "ahead", base: "a", epoch: 0 });
  });

  test("a repeated rollback stays in the epoch that it opened", () => {
    const seen = [at("z"), at("y", 1)];
    const admission = admitCommit({ seen, candidate: { commit: "y", wanted: true } }, relations({ z: "behind", y: "same" }));
    expect(admission).toEqual({ kind: "admit", relation: "behind", base: "z", epoch: 1 });
  });

  test("returning to the acknowledged commit after an attempt to send a newer one opens an epoch", () => {
    const seen = [at("a"), at("b")];
    const admission = admitCommit({ seen, candidate: { commit: "a", wanted: true } }, relations({ a: "same", b: "behind" }));
    expect(admission).toEqual({ kind: "admit", relation: "behind", base: "b", epoch: 1 });
  });
});

const relation = fc.constantFrom("same", "ahead", "behind", "diverged", "unknownEver", "unknownYet");
/** Positions that the receiver has received, each with the candidate's relation to it. */
const sights = fc.array(fc.record({ commit: fc.constantFrom("a", "b", "c", "d", "x"), epoch: fc.nat(3), relation }), {
  maxLength: 5,
});

/** The reference model: the first matching row of the order table. `epoch` is tested by separate properties. */
function twin(relations: ReadonlySet<string>, isWanted: boolean): string {
  const rows: readonly (readonly [boolean, string])[] = [
    [relations.size === 0, "admit first"],
    [relations.has("unknownYet"), "awaitGit"],
    [relations.has("behind"), isWanted ? "admit behind" : "unconfirmed behind"],
    [relations.has("diverged"), isWanted ? "admit diverged" : "unconfirmed diverged"],
    [relations.has("unknownEver"), "admit unknownEver"],
    [relations.has("ahead"), "admit ahead"],
    [true, "admit same"],
  ];
  return rows.find(([holds]) => holds)?.[1] ?? "";
}

function describeAdmission(admission: Admission): string {
  if (admission.kind === "awaitGit") return "awaitGit";
  return `${admission.kind} ${admission.kind === "admit" ? admission.relation : admission.reason}`;
}

describe("any number of positions that the receiver may have received", () => {
  const property = (
    holds: (sight: { seen: readonly Position[]; table: Record<string, RelationOrUnknown>; wanted: boolean }) => void,
  ) =>
    fc.assert(
      fc.property(sights, fc.boolean(), (seen, wanted) => {
        const table = Object.fromEntries(seen.map((it) => [it.commit, it.relation]));
        holds({ seen: seen.map(({ commit, epoch }) => ({ commit, epoch })), table, wanted });
      }),
      { numRuns: 1_000 },
    );

  test("the worst relation decides, as in the reference model", () => {
    property(({ seen, table, wanted }) => {
      const admission = admitCommit({ seen, candidate: { commit: "x", wanted } }, relations(table));
      expect(describeAdmission(admission)).toBe(twin(new Set(seen.map(({ commit }) => table[commit] ?? "")), wanted));
    });
  });

  test("epochs never decrease, and increase by at most one: only for a rollback, a diverged commit or an unknown relation", () => {
    property(({ seen, table, wanted }) => {
      const admission = admitCommit({ seen, candidate: { commit: "x", wanted } }, relations(table));
      if (admission.kind !== "admit") return;
      const latest = Math.max(0, ...seen.map(({ epoch }) => epoch));
      const isStep = ["behind", "diverged", "unknownEver"].includes(admission.relation);
      expect(isStep ? [latest, latest + 1] : [latest]).toContain(admission.epoch);
    });
  });
});
