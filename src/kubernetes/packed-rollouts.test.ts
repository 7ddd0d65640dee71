import { gunzipSync, gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { sampleCommit, samplePastRollout, samplePullRequest } from "../../test/support/samples/rollout-history.ts";
import type { PastRollout } from "../core/history/rollout-history.ts";
import { packRollouts, unpackRollouts } from "./packed-rollouts.ts";

const images = [{ name: "acme/db", before: "1", after: "2" }];
const places = { stages: ["prod"], clusters: [], partly: [{ stage: "prod", clusters: ["oslo"] }] };
const bundle = {
  name: "db",
  images,
  places,
  sources: [{ name: "cart", before: "a", after: "b" }],
  keepsResources: true,
} as const;
const push = {
  commit: sampleCommit(7),
  title: "Bump",
  author: "Image Bot",
  url: `https://example.com/commit/${sampleCommit(7)}`,
};

/** Does not compile if a rollout gets a field that is not tested here. */
const whole: Required<PastRollout> = {
  ...samplePastRollout(9),
  title: '"}], <b>\u2028',
  compareUrl: "https://example.com/elsewhere",
  endedMs: 0,
  deployedMs: 2,
  removedMs: 3,
  wasFound: true,
  rolledBackFrom: sampleCommit(10),
  failure: { sinceMs: 4, untilMs: 5, cause: "one line", error: "two\nlines" },
  pullRequests: [samplePullRequest(9, { mergedMs: 1 }), samplePullRequest(8, { url: "", author: undefined })],
  takenAway: (["rollback", "revert", "rewrite", "overwrite", "doubt"] as const).map((by, index) => ({
    ...samplePullRequest(10 + index),
    by,
    ...(by === "doubt" && { reason: "clustersGone" as const }),
  })),
  pushes: [push],
  pushesTakenAway: [{ ...push, by: "doubt", reason: "notTraced" }],
  lastChange: push,
  isCommitIdle: true,
  isHeldUp: true,
  edits: [{ id: "#1", by: "#2", isSuperseded: true }],
  versions: [{ kind: "image", name: "acme/db", version: "2" }],
  mayLackPullRequests: true,
  pullRequestsPending: true,
  changes: { added: [{ name: "web" }], changed: [], removed: [bundle], addedCount: 11, changedCount: 0, removedCount: 1 },
};

test("every field survives a round trip", () => {
  const bare = samplePastRollout(3, {
    outcome: "deploying",
    commitUrl: "",
    compareUrl: "",
    pullRequests: [],
    changes: undefined,
  });
  const rollouts = [whole, bare, samplePastRollout(2, { lastChange: { ...push, number: 1 } }), samplePastRollout(1)];
  expect(unpackRollouts(packRollouts(rollouts)).rollouts).toEqual(rollouts);
});

test("`by` is stored only with values that earlier versions accept, because any other value makes them drop all rollouts", () => {
  const stored = gunzipSync(Buffer.from(packRollouts([{ ...whole, pushesTakenAway: undefined }]), "base64")).toString();
  expect(stored.match(/(?<="by":")\w+/g)).toEqual(["rollback", "revert", "rewrite", "revert", "revert"]);
});

test.each([
  ["no gzip", "oops"],
  ["another shape", gzipSync('{"a":1}').toString("base64")],
  ["a number for a title", packRollouts([{ ...whole, title: 7 as never }])],
  ["a time that is no date", packRollouts([{ ...whole, startedMs: 1e300 }])],
  ["too much", packRollouts([{ ...whole, title: "a".repeat(5_000_000) }])],
])("a text with %s has no rollouts", (_name, packed) => {
  expect(unpackRollouts(packed).rollouts).toEqual([]);
});
