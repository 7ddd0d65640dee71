import { expect, test } from "vitest";
import { sampleCommitStatus } from "../../../../test/support/samples/commit-status.ts";
import { sampleRollout, sampleRule } from "../../../../test/support/samples/rollout.ts";
import { streamPlayer } from "../../../../test/support/samples/stream-player.ts";
import { getRuleMarkName } from "../../notification/resolving/context-conflicts.ts";
import type { Send } from "../../delivery/stream/effect.ts";
import { getPublicStreamKey } from "../../delivery/stream/cleanup-identity.ts";

const named = (context: string) => sampleRule("commitStatus", { config: { ...sampleCommitStatus, context } });
/** A send's context, event and results. */
const placed = ({ rule, message }: Send) =>
  [getRuleMarkName(rule, message.gitRepo), message.event, message.commitResults] as const;
const away = { kind: "retry", reason: "502", notBeforeMs: 0, endpointUntilMs: 0, endpoint: "answered" } as const;
const closed = [{ commit: "a", result: "unreported" }];

test.each(["", "after a restart "])(
  "a changed context: the pending status is closed in the old one, and sent again %sin the new one",
  (when) => {
    const { look, answer, rule, crash } = streamPlayer("commitStatus");
    rule(named("one"));
    for (const send of look(sampleRollout("a", "deploying"))) answer(send.stream);
    rule(named("two"));
    if (when !== "") crash();
    const sends = look(sampleRollout("a", "deploying"));
    expect(sends.map(placed)).toEqual([
      ["one", "GitRepoRemoved", closed],
      ["two", "GitRepoDeploying", []],
    ]);
    for (const send of sends) answer(send.stream);
    expect(look(sampleRollout("a", "deploying"))).toEqual([]);
  },
);

test("a changed context sends nothing for a finished commit; the next commit uses the new context", () => {
  const { look, answer, rule } = streamPlayer("commitStatus");
  rule(named("one"));
  for (const event of ["deploying", "ready"] as const) {
    for (const send of look(sampleRollout("a", event))) answer(send.stream);
  }
  rule(named("two"));
  expect(look(sampleRollout("a", "ready"))).toEqual([]);
  expect(look(sampleRollout("b", "ready")).map(placed)).toEqual([["two", "GitRepoReady", []]]);
});

test("if a status becomes a check run, the pending status is closed by the same writer", () => {
  const { look, answer, rule } = streamPlayer("commitStatus");
  for (const send of look(sampleRollout("a", "deploying"))) answer(send.stream);
  rule(sampleRule("checkRun", { destination: "commitStatus" }));
  const sends = look(sampleRollout("a", "ready"));
  expect(sends.map((it) => [it.rule.config.type, it.message.event, it.message.commitResults])).toEqual([
    ["commitStatus", "GitRepoRemoved", closed],
    ["checkRun", "GitRepoReady", []],
  ]);
  expect(new Set(sends.map((it) => getPublicStreamKey(it.stream))).size).toBe(1);
});

const isOurs = ({ stream }: Send) => !stream.includes("left in");

test("a status is sent again if a late closing of its context may have overwritten it", () => {
  const { look, answer, rule } = streamPlayer("commitStatus");
  for (const context of ["one", "two"]) {
    rule(named(context));
    for (const { stream } of look(sampleRollout("a", "deploying")).filter(isOurs)) answer(stream);
  }
  rule(named("one"));
  const back = look(sampleRollout("a", "deploying")).find(isOurs);
  answer(`${back?.stream}:left in commitStatus one github.com/acme/shop`);
  answer(back?.stream ?? "");
  expect(look(sampleRollout("a", "deploying")).map(placed)).toEqual([["one", "GitRepoDeploying", []]]);
});

test("if a context is left a second time, after a suspension, all its pending statuses are closed", () => {
  const { look, answer, rule, orphan } = streamPlayer("commitStatus");
  /** Every closing message fails. */
  const report = (sends: readonly Send[]) => {
    for (const send of sends) answer(send.stream, send.message.event === "GitRepoRemoved" ? away : undefined);
  };
  rule(named("one"));
  report(look(sampleRollout("a", "deploying")));
  rule(named("two"));
  report(look(sampleRollout("a", "deploying")));
  rule(named("one"));
  report(look(sampleRollout("b", "deploying")));
  report(orphan("muted"));
  rule(named("two"));
  const close = look(sampleRollout("b", "deploying")).find((it) => getRuleMarkName(it.rule, it.message.gitRepo) === "one");
  expect(close?.message.commitResults.map((it) => it.commit)).toEqual(["a", "b"]);
});
