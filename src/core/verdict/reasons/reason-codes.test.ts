import { expect, test } from "vitest";
import { type ReasonCode, isConfirmation, reasonCodes } from "./reason-codes.ts";
import { formatOverdueSentence } from "./reason-sentence.ts";

const codes = Object.keys(reasonCodes) as ReasonCode[];

test("only these reasons let a commit look deployed, and a poll or the settle time ranks last", () => {
  expect(codes.filter((code) => isConfirmation({ code }))).toEqual([
    "JobNotSeen",
    "AwaitingPoll",
    "AwaitingBranchHead",
    "Settling",
  ]);
  const lastOfClusters = Math.max(...codes.filter((it) => reasonCodes[it].part === "C").map((it) => reasonCodes[it].rank));
  expect(codes.filter((it) => reasonCodes[it].rank > lastOfClusters)).toEqual(["AwaitingPoll", "AwaitingBranchHead", "Settling"]);
});

test.each<[ReasonCode, string]>([
  ["BundleCommit", "the bundle is still on a different commit (bundle web): why"],
  ["OutOfSync", "the rolloutStrategy is holding back the change (bundle web): why"],
])("the text of %s after its deadline: %s", (code, expected) => {
  expect(formatOverdueSentence({ code, bundle: "web", cluster: "", message: "why", sinceMs: 0 })).toBe(expected);
});
