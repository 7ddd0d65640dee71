import { expect, test } from "vitest";
import { type DescribedCommit, namedIn, revertedIn } from "./reverts.ts";

const [a, b, c, d] = ["a".repeat(40), "b".repeat(40), "c".repeat(40), "d".repeat(40)];
const url = "https://github.com/acme/shop/pull/9";
const line = (sha: string) => `Revert "It"\n\nThis reverts commit ${sha}.`;

test.each([
  [line(a), [a]],
  ["This reverts commit abcdef1 (It, 2026-01-01).", ["abcdef1"]],
  [`Squashed commit of the following:\n\n    This reverts commit ${a}.`, [a]],
  ['Revert "It"\n\nThis reverts merge request !12', [12]],
  ["Reverts Acme/Shop#3\r\n\r\nIt broke.", [3]],
  ["Reverts acme/other#3\nReverts acme/shop#3 in part", []],
  [`revert ${a}\n\nrevert It (#1)`, [a]],
  [`revert ${a} (#2)\n\nrevert It (#1)`, [a]],
  [`Revert: ${a}`, [a]],
  [`revert ${b}\n\nrevert revert ${a}\n\nrevert It`, [b]],
  [`revert ${b}\n\nrevert ${line(a)}`, [b]],
  [`Bring it back\n\nrevert ${line(a)}`, []],
  [`revert the broken change\n\nThis reverts commit ${a}.`, [a]],
  [`Do not revert ${a}\nrevert ${a} if it breaks`, []],
])("%j names %j", (text, named) => expect(namedIn(text, url)).toEqual(named));

function squash(sha: string, number: number, more: Partial<DescribedCommit> = {}): DescribedCommit {
  const pullRequest = { number, mergeCommit: sha, headSha: "", title: "It", url };
  return { sha, parents: [""], message: "It", pullRequest, ...more };
}
const own = (sha: string, message = "Work") => ({ sha, parents: [""], message });
const undone = (...range: DescribedCommit[]) => revertedIn(range).reverts.map((it) => `${it.pullRequest?.number} ${it.byName}`);

test("a squash reverts nothing if its own commits took the revert back, whatever its message repeats", () => {
  const message = `${line(a)}\n${line(c)}`;
  expect(undone(squash(a, 1), squash(b, 2, { ownCommits: [own(c, line(a)), own(d)] }))).toEqual(["1 #2"]);
  expect(undone(squash(a, 1), squash(b, 2, { message, ownCommits: [own(c, line(a)), own(d, line(c))] }))).toEqual([]);
});

test("a squash is also reverted by reverts of all the commits of its branch", () => {
  const change = squash(a, 1, { ownCommits: [own(c), own(d)] });
  expect(undone(change, squash(b, 2, { message: line(d) }))).toEqual([]);
  expect(undone(change, squash(b, 2, { message: `${line(d)}\n${line(c)}` }))).toEqual(["1 #2"]);
});

test("a description cannot revert its own pull request, or a later one", () => {
  expect(undone(squash(a, 1, { description: "Reverts acme/shop#1\nReverts acme/shop#2" }), squash(b, 2))).toEqual([]);
});
