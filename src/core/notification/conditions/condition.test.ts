import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { limits } from "../../limits.ts";
import { buildFilterData } from "../../message/event-document.ts";
import { createSampleMessage } from "../../message/sample-message.ts";
import { checkCondition } from "./check-condition.ts";
import { compileCondition } from "./condition.ts";

const failed = buildFilterData(createSampleMessage("GitRepoFailed", { target: "prod" }));
const ask = (source: string, event = failed) => compileCondition(source).evaluate(event);
const oredTimes = (term: string, count: number) => Array.from({ length: count }, () => term).join(" || ");

/** The maximum number of pull requests in a message, with titles of a and b: the worst case for patterns. */
const largest = buildFilterData(
  createSampleMessage("GitRepoFailed", {
    pullRequests: Array.from({ length: limits.pullRequestsMax }, (_, number) => ({
      number,
      title: Array.from({ length: 100 }, (_, place) => (((number * 101 + place) ** 2 % 1009) % 2 > 0 ? "a" : "b")).join(""),
      url: `https://github.com/acme/shop/pull/${number}`,
      headSha: "9b7d5e3c1a0f8e6d4c2b0a9f8e7d6c5b4a3f2e1d",
      mergeCommit: "4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f",
    })),
  }),
);

/** A release that brings a hundred pull requests with titles as people and bots write them. */
const release = buildFilterData(
  createSampleMessage("GitRepoReady", {
    pullRequests: Array.from({ length: limits.pullRequestsMax }, (_, number) => ({
      number,
      title: `chore(deps): bump @types/node from 20.${number}.1 to 20.${number}.2 in /packages/shop-frontend`,
      url: `https://github.com/acme/shop/pull/${number}`,
      headSha: "9b7d5e3c1a0f8e6d4c2b0a9f8e7d6c5b4a3f2e1d",
      mergeCommit: "4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f",
    })),
  }),
);

describe("when", () => {
  test.each([
    String.raw`pullRequests.exists(p, !p.title.matches('^(chore|build|docs|ci)(\(.*\))?: .*$'))`,
    String.raw`pullRequests.exists(p, p.title.matches('(?i)\b(hotfix|urgent)\b') || p.title.matches('(?i)\b(security|cve)\b'))`,
    String.raw`!pullRequests.all(p, p.title.matches('^chore\(deps(-dev)?\): bump .* from .* to .*$'))`,
  ])("can check all titles of a large release: %s", (source) => {
    expect(checkCondition(source)).toEqual([]);
    expect(ask(source, release)).toEqual({ kind: "no" });
  });

  test.each([
    ["rollout.clusters.total > 1", "yes"],
    ["rollout.clusters.failed * 10 >= rollout.clusters.total", "no"],
    ["rollout.clusters.total / 3 == 13", "yes"],
    ['type == "GitRepoFailed" && target.name in ["prod", "qa"]', "yes"],
    ['pullRequests.exists(p, p.title.matches("(?i)memory"))', "yes"],
    ["pullRequests.filter(p, p.number > 100).size() > 0", "no"],
    ["cluster == null || cluster.name == 'c1'", "yes"],
    ["has(rollout.failure.kind)", "yes"],
    ['gitRepo.labels["team"] == "shop" && gitRepo.labels.team == "shop"', "yes"],
    ['gitRepo.labels["nobody-has-it"] == "" && gitRepo.annotations.channel == ""', "yes"],
    ['"team" in gitRepo.labels && !("nobody" in gitRepo.labels) && !has(gitRepo.labels.nobody)', "yes"],
    [
      'gitRepo.owner == "acme" && gitRepo.repository == "shop" && commitAuthor.startsWith("Ada") && pullRequests[0].author == "ada"',
      "yes",
    ],
    ['gitRepo.branch == "main" ? relation == "ahead" : false', "yes"],
  ])("%s: %s; it has no problems", (source, expected) => {
    expect(checkCondition(source)).toEqual([]);
    expect(ask(source).kind).toBe(expected);
  });

  test.each([
    ["cluster.name == 'c1'", "field not found: name"],
    ["pullRequests[7].number == 1", "index"],
    ["1 / (rollout.clusters.paused) == 1", "divide by zero"],
  ])("%s cannot be evaluated for this event, and the error explains why", (source, why) => {
    expect(checkCondition(source)).toEqual([]);
    const answer = ask(source);
    expect(answer.kind === "error" ? answer.error : "").toContain(why);
  });

  test.each([
    ["strings that double", `["1234567890"]${".map(x, x + x)".repeat(60)}.exists(x, x.size() == 1)`],
    ["lists that double", `[pullRequests]${".map(x, x + x)".repeat(60)}.exists(x, x.size() == 1)`],
    ["a value with 2^60 parts", `[[1]]${".map(x, [x, x])".repeat(60)} == []`],
    ["all against all", `pullRequests.exists(p, ${oredTimes("pullRequests != pullRequests", 30)})`],
    ["time zones", `pullRequests.exists(p, ${oredTimes("timestamp(rollout.startedTime).getHours('Asia/Tokyo') > 24", 14)})`],
    ["a pattern with as many states as characters", "pullRequests.exists(p, p.title.matches('[ab]*a[ab]{20}[xy]'))"],
    ["a macro in an object in a macro", `{"a": ${"[1, 1, 1, 1].map(x, ".repeat(12)}1${")".repeat(12)}}.a == [1]`],
  ])("%s: evaluation stops with a remedy", (_, source) => {
    const answer = ask(source, largest);
    expect(answer.kind === "error" ? answer.error : "").toContain("Do less for each list entry");
  });

  test("an expression cannot call the function that counts its steps", () => {
    const loops = `${"[1, 1, 1, 1].map(x, ".repeat(8)}1${")".repeat(8)} != []`;
    expect(ask(`_turn_(-100000000) && ${loops}`).kind).toBe("error");
    expect(checkCondition("_turn_(-1)")).toMatchObject([{ message: expect.stringContaining('Unknown function "_turn_"') }]);
    expect(checkCondition("@iteration(-1)")).not.toEqual([]);
  });

  test.each([
    ["each field of each pull request", `pullRequests.exists(p, ${oredTimes('p.title == "x"', 50)})`],
    [
      "two patterns for each title",
      "pullRequests.exists(p, p.title.matches('(?i)^(revert|hotfix)') || p.title.matches('CVE-[0-9]{4}'))",
    ],
    ["errors of each", `!pullRequests.exists(p, ${oredTimes("cluster.name == 'x'", 40)} || p.number < 100)`],
  ])("%s can be evaluated for the largest event", (_, source) => {
    expect(checkCondition(source)).toEqual([]);
    expect(ask(source, largest)).toEqual({ kind: "no" });
  });

  test.each([
    ["one that is not a constant", 'gitRepo.name.matches(gitRepo.branch + ".*")', "matches accepts only a quoted pattern"],
    ["repetitions after each other", `summary.matches("${".{0,999}".repeat(100)}")`, "at most 500 are allowed"],
    ["repetitions inside of each other", 'summary.matches("((a{9}){9}){9}")', "total 1,091 steps"],
    ["several together", oredTimes('summary.matches("a{0,200}")', 3), "Use smaller repetition counts or fewer patterns"],
  ])("patterns are checked before they are compiled: %s", (_, source, what) => {
    expect(checkCondition(source)).toMatchObject([
      { code: "ConditionPattern", message: expect.stringContaining(what) as string },
    ]);
  });

  test("a problem is reported at its line and column", () => {
    expect(checkCondition("rollout.applied &&\n  gitRepo.nam == 'shop'")).toEqual([
      {
        code: "ConditionUnknownField",
        line: 2,
        column: 10,
        message: 'Unknown field "gitRepo.nam". Did you mean "gitRepo.name"?',
      },
    ]);
  });

  test("a field of a value without fields: the error suggests a fix", () => {
    expect(checkCondition('commit.sha == ""')[0]?.message).toContain('"commit" is a string: use commit.');
    expect(checkCondition("pullRequests.length > 0")[0]?.message).toContain("or size(pullRequests).");
  });

  test("a macro's variable is in scope only inside the macro, and its fields are checked", () => {
    expect(checkCondition("pullRequests.exists(p, p.titel == '')")[0]?.message).toContain('Did you mean "p.title"');
    expect(checkCondition("pullRequests.exists(p, p.title == '') && p.title == ''")[0]?.message).toContain('Unknown field "p"');
  });

  test("checking never throws, and a condition that passes gives a result", () => {
    const part = fc.constantFrom(
      "rollout",
      ".clusters",
      ".total",
      " > ",
      "1",
      "(",
      ")",
      "[",
      "]",
      "{",
      "!",
      "&&",
      "||",
      "'x'",
      ".exists(p, ",
      "p",
      " ? ",
      ":",
      "has(",
      ",",
      "cluster",
      "null",
      "\n",
    );
    fc.assert(
      fc.property(
        fc.oneof(
          fc.string(),
          fc.array(part, { maxLength: 40 }).map((it) => it.join("")),
        ),
        (source) => {
          if (checkCondition(source).length === 0) expect(["yes", "no", "error"]).toContain(ask(source).kind);
        },
      ),
      { numRuns: 2_000 },
    );
  });
});

test.each([
  ["has(cluster.name)", {}, "error"],
  ['!has(gitRepo["labels"].team)', {}, "error"],
  ["has(cluster.name)", { cluster: null }, "no"],
  ["has(cluster.name)", { cluster: { name: "a" } }, "yes"],
  ["has(answer.a)", { answer: "ok" }, "no"],
  ["apps.exists(it, has(it.stages))", { apps: [{}, { stages: [] }] }, "yes"],
])("%s of %j is undecided only while its field is not known", (source, known, kind) => {
  expect(compileCondition(source).evaluate(known).kind).toBe(kind);
});
