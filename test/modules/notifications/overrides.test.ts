import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterAll, describe, expect, test } from "vitest";
import { checkCommand } from "../../../src/commands/check.ts";
import { renderCommand } from "../../../src/commands/render.ts";
import { replayCommand } from "../../../src/commands/replay.ts";
import { runCommand } from "../../repository/docs/run-command.ts";

// Tests overrides as users write them, by running the commands.

const typed = (name: string) => readFileSync(join(import.meta.dirname, "typed", `${name}.yaml`), "utf8");
const renamed = (text: string) =>
  text.replaceAll(/name: hook(, namespace: fleet-default }\nspec:\n)(.*\[(\w+)\])/g, "name: hook-$3$1  overrides: hook\n$2");
const two = renamed(typed("two-overrides"));
const linesOf = (stdout: string) => stdout.split("\n").filter(Boolean);

function requestsIn(stdout: string): readonly string[] {
  return linesOf(stdout).map((line) => {
    const { event, request } = JSON.parse(line);
    return `${event} ${new URL(request.url).pathname}${"authorization" in request.headers ? " with token" : ""}`;
  });
}

const folder = mkdtempSync(join(tmpdir(), "signalman-overrides-"));
afterAll(() => rmSync(folder, { recursive: true }));
/** A recording that lasts an hour, in which all three agents stop checking in. */
const withSilentAgents = join(folder, "silent.jsonl");
const recorded = gunzipSync(readFileSync("test/recordings/0.16.1-13-agent-offline.jsonl.gz")).toString("utf8");
writeFileSync(
  withSilentAgents,
  `${recorded}\n${JSON.stringify({ ms: 3_600_000, type: "ADDED", object: { kind: "ConfigMap" } })}`,
);

describe.each([
  ["the default's name", String],
  ["its own name", renamed],
])("an override of one GitRepo with %s does not affect the clusters", (_, named) => {
  const fewer = typed("override-silences-clusters");
  test.each([
    ["if there is none", typed("control"), ["GitRepoReady /all with token"]],
    ["with fewer events", fewer, ["GitRepoReady /all with token"]],
    ["if it is suspended", fewer.replace("events: [GitRepoReady]", "suspend: true"), []],
    ["with another URL", typed("override-of-url"), ["GitRepoReady /s13"]],
    ["if its GitRepo is absent", typed("override-of-url").replace("[s13]", "[other]"), ["GitRepoReady /all with token"]],
  ])("%s", async (_title, text, ofGitRepo) => {
    const { stdout } = await runCommand(replayCommand, [withSilentAgents, "--notification", "-"], named(text));
    expect(requestsIn(stdout)).toEqual([...ofGitRepo, ...Array<string>(3).fill("ClusterOffline /all with token")]);
  });
});

test.each([
  [
    ["--event", "GitRepoReady"],
    ["GitRepoReady /all with token", "GitRepoReady /pay", "GitRepoReady /shop"],
  ],
  [["--event", "GitRepoReady", "--notification", "hook-pay"], ["GitRepoReady /pay"]],
  [["--event", "ClusterOffline"], ["ClusterOffline /all with token"]],
])("render %j shows each receiver's request", async (flags, expected) => {
  const { stdout, exitCode } = await runCommand(renderCommand, ["-", "--output", "json", ...flags], two);
  expect([exitCode, requestsIn(stdout).toSorted()]).toEqual([0, expected]);
});

test("render and check show where each field comes from, and check shows no value", async () => {
  const { stderr } = await runCommand(checkCommand, ["-"], two);
  for (const text of [stderr, (await runCommand(renderCommand, ["-", "--event", "GitRepoReady"], two)).stdout]) {
    expect(text).toMatch(/webhook.url +Notification fleet-default\/hook-pay: spec.destinations\[0\].webhook.url\n/);
    expect(text).toMatch(/webhook.body +ClusterNotification hook: spec.destinations\[0\].webhook.body\n/);
    expect(text).toContain("not inherited from ClusterNotification hook: webhook.auth");
  }
  const { stdout } = await runCommand(checkCommand, ["-", "--output", "json"], two);
  expect(JSON.parse(stdout).rules[0].fields).toContainEqual({
    field: "webhook.url",
    from: expect.objectContaining({ name: "hook-shop" }),
  });
  expect(stderr + stdout).not.toContain("127.0.0.1");
});

const quiet = two.replaceAll(/webhook: \{ url.*/g, "order: every");
const stage = `${typed("control")}  targets:
    - { name: prod, match: { clusterName: c1 }, destinations: [{ name: hook, webhook: { url: "https://example.com" } }] }`;

test.each([
  ["two overrides", quiet, 0, []],
  ["a new URL", typed("override-of-url"), 0, [/^-:21:7: .* does not inherit webhook.auth.*AuthNotInherited/]],
  ["a new URL in a stage", stage, 0, [/spec.targets\[0\].*AuthNotInherited/]],
  [
    "a new URL with a token",
    typed("override-of-url").replace('s13" }', 's13", auth: { bearer: { secretRef: { name: a, key: b } } } }'),
    0,
    [],
  ],
  ["one name twice", typed("two-overrides"), 1, [/set "overrides: hook".*DuplicateName/, /AuthNot/, /AuthNot/]],
  ["a misspelt default", quiet.replace("overrides: hook", "overrides: hok"), 0, [/Did you mean "hook"\?.*NothingToOverride/]],
  ["an override of an override", quiet.replace("overrides: hook", "overrides: hook-pay"), 0, [/Set overrides: hook\./]],
  ["one GitRepo twice", quiet.replace("[pay]", '["sh*"]'), 0, [/"hook-pay" applies/, /"hook-pay" applies/]],
  ["a final destination", quiet.replace("      events:", "      final: true\n$&"), 1, [/FinalDestination/, /FinalDestination/]],
])("check of %s", async (_, text, code, said) => {
  const { stdout, exitCode } = await runCommand(checkCommand, ["-"], text);
  expect([exitCode, linesOf(stdout)]).toEqual([code, said.map((it) => expect.stringMatching(it))]);
});

test("render renders both versions of a Notification that is in two files", async () => {
  const args = ["test/modules/notifications/typed/control.yaml", "-", "--event", "GitRepoReady", "--output", "json"];
  const { stdout } = await runCommand(renderCommand, args, typed("control").replace("/all", "/other"));
  expect(requestsIn(stdout).toSorted()).toEqual(["GitRepoReady /all with token", "GitRepoReady /other with token"]);
});
