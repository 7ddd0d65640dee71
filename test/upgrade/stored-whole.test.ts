import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { inflateRawSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import type { Journal } from "../../src/core/delivery/stream/journal.ts";
import { restoreStream, storeStream } from "../../src/core/delivery/storage/stored-stream.ts";
import type { StoredHistory } from "../../src/core/history/stored-history.ts";
import { appEvents } from "../../src/core/event-schema/event-types.ts";
import { fromHistoryObject } from "../../src/kubernetes/rollout-history-object.ts";
import { brokenInvariants } from "../support/samples/ledger-invariants.ts";

const folder = join(import.meta.dirname, "stored");
const linesOf = (...path: string[]) =>
  readFileSync(join(folder, ...path), "utf8")
    .trimEnd()
    .split("\n");

/** The fields that quote a Fleet error. It may contain a secret, so a later version may reword it, but must not drop it. */
const errorFields = new Set(["message", "failureMessage", "error", "cause", "shownText"]);

function withErrorsAsFlags(json: string): object {
  return JSON.parse(json, (name, value: unknown) => (errorFields.has(name) && typeof value === "string" ? value !== "" : value));
}

/** The ledger replaces these fields: see ledger.test.ts. */
const migrated = new Set([
  "missed",
  "touched",
  "touchedSince",
  "untouched",
  "copies",
  "reverts",
  "came",
  "arrivedPullRequests",
  "departed",
]);

/** Releases wrote these to allow a downgrade to the first release. They duplicate the journal. */
const repeated = new Set(["ran", "mayHaveRan", "runs", "ranBefore", "readyAttempt", "replaced"]);

function withoutMigrated(json: string): string {
  const fields = Object.entries(JSON.parse(json) as object).filter(([name]) => !repeated.has(name));
  return JSON.stringify(Object.fromEntries(fields), (name, value: unknown) => (migrated.has(name) ? undefined : value));
}

/** Unpacks a ledger's entries and bundles, and the records of apps, as they are stored, without the product's reader. */
function withPlainLists(json: string): string {
  return json.replace(/(?<="(?:entries|bundles|records)":)"([^"]+)"/g, (_, packed: string) =>
    inflateRawSync(Buffer.from(packed, "base64")).toString(),
  );
}

/** The unpacked journal, with the names of the stored format. */
function toStoredNames({ commits, reflog, ...fields }: Journal): object {
  const turns = commits.map(({ isSkipped, ...it }) => ({
    ...it,
    isLeftOut: isSkipped,
    outcome: it.outcome === "degraded" ? "ill" : it.outcome,
  }));
  return { ...fields, turns, visits: reflog };
}

type Sought = readonly [name: string, pattern: RegExp];

const beforeLedger: readonly Sought[] = [
  ["reverts", /"reverts":\[\{/],
  ["a revert of a part", /"revertedInPartBy":"/],
  ["cherry-picks", /"copies":\[\{/],
  ["touched pull requests", /"touched":\[\d/],
  ["untouched pull requests", /"untouched":\[\d/],
];

const words = ["open", "unchanged", "failed", "heldUp", "deployed", "changed", "unconfirmed", "reverted", "rolledBack"];
const withLedger: readonly Sought[] = [
  ...words.map((word): Sought => [`an entry that is ${word}`, new RegExp(`\\[\\d+,"\\w*","${word}",`)]),
  ["a cherry-pick", /"copiedAs":"/],
  ["versions", /"versions":\[\{/],
  ["a tag from Helm values", /"tags":\[\{/],
  ["a packed journal", /"packedTurns":"/],
];

describe.each(readdirSync(join(folder, "histories")))("what %s stored", (file) => {
  const streams = linesOf(file);
  const histories = linesOf("histories", file);
  const hasLedger = file !== "0.1.0-18933d9.jsonl";

  test.each<Sought>([
    ["remembered values", /"remembered":\{"/],
    ["a row", /"row":\{/],
    ...(hasLedger ? withLedger : beforeLedger),
    ["a row with an error", /"failureMessage":"[^"]/],
    ["a waiting message with an error", /"failure":\{"kind":"\w+","message":"[^"]/],
  ])("has a stream with %s", (_, pattern) => {
    expect(streams.some((it) => pattern.test(withPlainLists(it)))).toBe(true);
  });

  test.each([
    ["an error", /"error":"[^"]/],
    ["pull requests", /"pullRequests":\[\{/],
    ["pull requests that were taken away", /"takenAway":\[\{/],
    ["a gate", /"gate":\{/],
    ["a deleted GitRepo", /"deletedMs":\d/],
  ])("has a history with %s", (_, pattern) => {
    expect(histories.some((it) => pattern.test(it))).toBe(true);
  });

  test("every stream is rewritten without losing data", () => {
    for (const text of streams) {
      const written = storeStream(restoreStream(text)!);
      // An older journal is packed when it is written, so it is compared after it has been read back.
      const history = hasLedger ? {} : { history: toStoredNames(restoreStream(written)!.journal) };
      const again = withPlainLists(JSON.stringify({ ...JSON.parse(written), ...history }));
      const before = withPlainLists(hasLedger ? text : withoutMigrated(text));
      expect(withErrorsAsFlags(again), text).toMatchObject(withErrorsAsFlags(before));
    }
  });

  test("every ledger satisfies its invariants", () => {
    expect(streams.flatMap((it) => brokenInvariants(restoreStream(it)!.ledger))).toEqual([]);
  });

  test("every RolloutHistory is read as the history that it was made from", () => {
    for (const line of histories) {
      const { object, kept } = JSON.parse(line) as { object: Parameters<typeof fromHistoryObject>[0]; kept: unknown };
      const read = JSON.stringify(fromHistoryObject(object));
      expect(withErrorsAsFlags(read), line).toMatchObject(withErrorsAsFlags(JSON.stringify(kept)));
    }
  });
});

describe("what 0.2.0 stored of apps", () => {
  const streams = linesOf("0.2.0-9134bb0.jsonl").map(withPlainLists);
  const histories = linesOf("histories", "0.2.0-9134bb0.jsonl");

  test.each<Sought>([
    ...appEvents
      .filter((it) => it !== "AppWarning")
      .map((event): Sought => [`a waiting ${event}`, new RegExp(`"queue":\\[\\{[^\\]]*"event":"${event}"`)]),
    ["an open alert", /"name":"pagerduty".*"subject":"app\/.*"queue":\[\].*"failure":\{"stamp"/],
    ["an app that is on its way", /"underWay":\{"stamp"/],
    ["an app that is gone", /"isGone":true/],
    ["an entry with its apps", /"entries":\[.*"apps":\{"commit"/],
    ["a status by app", /"destinationType":"commitStatus".*"shownText":"failure pay 2 failed on/],
  ])("has a stream with %s", (_, pattern) => {
    expect(streams.some((it) => pattern.test(it))).toBe(true);
  });

  test.each(["deployed", "failed", "degraded"])("has a history with a bundle that is %s", (state) => {
    const kept = histories.map((it) => (JSON.parse(it) as { kept: StoredHistory }).kept);
    expect(kept.flatMap((it) => it.history.bundles ?? []).map((it) => it.current.state)).toContain(state);
  });
});
