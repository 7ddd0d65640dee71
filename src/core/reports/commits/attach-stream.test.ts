import { expect, test } from "vitest";
import { sampleCommitStatus } from "../../../../test/support/samples/commit-status.ts";
import { sampleGitRepo, sampleRollout, sampleRule } from "../../../../test/support/samples/rollout.ts";
import { streamPlayer } from "../../../../test/support/samples/stream-player.ts";
import { getRuleMarkName } from "../../notification/resolving/context-conflicts.ts";
import type { HostAccount } from "../../destination/account.ts";
import type { Send } from "../../delivery/stream/effect.ts";

const account = (name: string, apiUrl = ""): HostAccount => ({
  apiUrl,
  credentials: { kind: "token", token: { namespace: "fleet-default", name, key: "token" } },
});
const written = (context: string, by: HostAccount) => ({
  ...sampleRule("commitStatus", { config: { ...sampleCommitStatus, context } }),
  account: by,
});
/** A send's context, event and token name. */
const placed = ({ rule, message }: Send) => {
  const credentials = rule.account?.credentials;
  return [getRuleMarkName(rule, message.gitRepo), message.event, credentials?.kind === "token" ? credentials.token.name : ""];
};
const refused = { kind: "park", code: "Unauthorized", reason: "401" } as const;

test.each([
  ["another token on the same GitHub closes it", "", "new"],
  ["a token of another GitHub cannot", "https://github.acme.example.com/api/v3", null],
])(
  "after an expired token and the context change, the new status does not wait for the old one to close; %s",
  (_, apiUrl, by) => {
    const { look, answer, rule } = streamPlayer("commitStatus");
    rule(written("one", account("old")));
    for (const send of look(sampleRollout("a", "deploying"))) answer(send.stream);
    rule(written("two", account("new", apiUrl)));
    const [close, next] = look(sampleRollout("a", "deploying"));
    expect([close, next].map((it) => it && placed(it))).toEqual([
      ["one", "GitRepoRemoved", "old"],
      ["two", "GitRepoDeploying", "new"],
    ]);
    expect(answer(close?.stream ?? "", refused).map(placed)).toEqual(by === null ? [] : [["one", "GitRepoRemoved", by]]);
    // The current account is denied too, and the retries must end.
    if (by !== null) expect(answer(close?.stream ?? "", refused)).toEqual([]);
  },
);

test("if token and context changed while no process ran, the new token closes a deleted GitRepo's pending status", () => {
  const { look, answer, rule, crash, lose } = streamPlayer("commitStatus");
  rule(written("one", account("old")));
  for (const send of look(sampleRollout("a", "deploying"))) answer(send.stream);
  crash();
  expect(lose(written("two", account("new"))).map(placed)).toEqual([["one", "GitRepoRemoved", "new"]]);
});

test("a status left pending in a previous context while GitHub is down is closed by the next process", () => {
  const { look, answer, rule, crash, orphan } = streamPlayer("commitStatus");
  const away = { kind: "retry", reason: "502", notBeforeMs: 0, endpointUntilMs: 0, endpoint: "answered" } as const;
  rule(written("one", account("old")));
  for (const send of look(sampleRollout("a", "deploying"))) answer(send.stream);
  // Context "one" is left twice before its status can be closed.
  for (const context of ["two", "one", "two"]) {
    rule(written(context, account("old")));
    const sends = look(sampleRollout("a", "deploying"));
    for (const send of sends) answer(send.stream, away);
    expect(sends.map(placed)).toContainEqual([context, "GitRepoDeploying", "old"]);
  }
  crash();
  expect(orphan("unreported").map(placed)).toContainEqual(["one", "GitRepoRemoved", "old"]);
});

/** A rollout of the GitRepo with this `spec.repo`. */
const of = (repo: string, ...[commit, phase, change]: Parameters<typeof sampleRollout>) =>
  sampleRollout(commit, phase, { gitRepo: sampleGitRepo({ commit, repo }), ...change });
const another = "https://github.com/acme/another";

test("a changed repository: the pending status in the old one is closed, and the new one's first commit is reported", () => {
  const { look, answer } = streamPlayer("commitStatus");
  for (const send of look(sampleRollout("a", "deploying"))) answer(send.stream);
  const [close] = look(of(another, "", "deploying"));
  expect([close?.message.gitRepo.repo, close?.message.commitResults]).toEqual([
    sampleGitRepo().repo,
    [{ commit: "a", result: "unreported" }],
  ]);
  answer(close?.stream ?? "");
  // Fleet has not polled the new repository yet.
  expect(look(of(another, "", "deploying"))).toEqual([]);
  const [next] = look(of(another, "x", "ready"));
  expect(next?.message).toMatchObject({
    event: "GitRepoReady",
    commit: "x",
    relation: "first",
    commitResults: [],
    gitRepo: { repo: another },
  });
});

test("another spelling of the URL is the same repository", () => {
  const { look, answer } = streamPlayer("commitStatus");
  for (const send of look(sampleRollout("a", "deploying"))) answer(send.stream);
  expect(look(of("git@github.com:Acme/shop.git", "a", "deploying"))).toEqual([]);
  expect(look(of("ssh://git@github.com/acme/shop", "a", "ready")).map((it) => it.message.event)).toEqual(["GitRepoReady"]);
});

test.each(["latest", "every"] as const)(
  "after a transfer, a status that was denied in the old repository is sent to the new one immediately (%s)",
  (order) => {
    const { look, answer, rule } = streamPlayer("commitStatus");
    rule({ ...sampleRule("commitStatus"), order });
    const [first] = look(sampleRollout("a", "ready", { gitRepo: sampleGitRepo({ commit: "a", creationMs: Infinity }) }));
    answer(first?.stream ?? "", { ...refused, code: "NotFound" });
    expect(look(of(another, "a", "ready")).map((it) => [it.message.event, it.message.gitRepo.repo])).toEqual([
      ["GitRepoReady", another],
    ]);
  },
);

test("under `latest`, a waiting message is withdrawn when the repository changes", () => {
  const { look, answer } = streamPlayer("webhook");
  const gitRepo = sampleGitRepo({ commit: "a", creationMs: Infinity });
  const [first] = look(sampleRollout("a", "ready", { gitRepo }));
  answer(first?.stream ?? "", { kind: "retry", reason: "502", notBeforeMs: 0, endpointUntilMs: 0, endpoint: "answered" });
  // Fleet has not polled the new repository yet.
  expect([first?.message.event, look(of(another, "", "deploying"))]).toEqual(["GitRepoReady", []]);
});
