import { expect, test } from "vitest";
import { checkCommand } from "../../../src/commands/check.ts";
import { limits } from "../../../src/core/limits.ts";
import { findOverQuota } from "../../../src/core/notification/resolving/quotas.ts";
import { selectEffectiveSpecs, readSpecCandidates } from "../../../src/core/notification/resolving/spec-in-effect.ts";
import type { Notification } from "../../../src/core/notification/schema/notification.ts";
import { runCommand } from "../../repository/docs/run-command.ts";
import { LookingAhead, notified } from "../../support/samples/looking-ahead.ts";

const destinations = [{ name: "hook", webhook: { url: "https://example.com" } }];
const forShop = { overrides: "hook", gitRepos: { names: ["shop"] } };
const range = (count: number) => Array.from({ length: count }, (_, index) => index);
const objectOf = (name: string, spec: object) => ({
  apiVersion: "signalman.dev/v1alpha1",
  kind: "Notification",
  metadata: { name, namespace: "team-a", uid: name },
  spec,
});
const refusal = 'Found 51 overrides of "hook" for the same GitRepos in namespace team-a; at most 50 are allowed.';

test("check gives one error for a limit, and compares nothing", async () => {
  const text = range(51).map((it) => JSON.stringify(objectOf(`o${it + 10}`, forShop)));
  const { stdout, exitCode } = await runCommand(checkCommand, ["-"], text.join("\n---\n"));
  expect([exitCode, stdout.trim().split("\n")]).toEqual([1, [expect.stringContaining(refusal)]]);
  expect(stdout).toMatch(/^-:101:.*spec\.gitRepos.*Set different gitRepos in each.*TooMany/);
});

test("run rejects only the new Notification, in its own namespace, and accepts it once it is within the limit", () => {
  const player = new LookingAhead();
  const codesOf = (name: string) => player.reportOn(name)?.problems.map((it) => it.code);
  const moved = { ...forShop, gitRepos: { names: ["pay"] } };
  player.restart(notified("/hook", { destinations }), ...range(50).map((it) => notified(`team-a/o${it}`, forShop)));
  player.rest(notified("team-a/a", { ...forShop, suspend: true }), notified("team-b/a", forShop));
  expect(player.reportOn("team-a/a")).toMatchObject({
    isRejected: true,
    problems: [{ message: expect.stringContaining(refusal) }],
  });
  expect(player.state.notifications.resolution.levels.listVisibleIn("team-a")).toHaveLength(51);
  player.rest(notified("team-a/o1", { ...forShop, modified: "ignore" }), notified("team-a/b", moved));
  player.rest(notified("team-a/b", forShop));
  expect(["team-b/a", "team-a/o1", "team-a/b"].map(codesOf)).toEqual([[], [], ["TooMany"]]);
  expect(player.reportOn("team-a/b")?.lastValid?.spec).toBe(JSON.stringify(moved));
  player.rest({
    kind: "notification",
    change: { kind: "remove", notification: { kind: "Notification", namespace: "team-a", name: "o0" } },
  });
  expect(["team-a/a", "team-a/b"].map(codesOf)).toEqual([[], ["TooMany"]]);
});

test("after a restart, all Notifications that were in effect stay in effect, even above the limit", () => {
  const status = (uid: string) => ({ lastValid: { uid, generation: 0, spec: JSON.stringify(forShop) } });
  const former = range(60).map((it) => ({ ...objectOf(`o${it}`, forShop), status: status(`o${it}`) }));
  const chosen = selectEffectiveSpecs(
    [objectOf("hook", { destinations }), objectOf("a", forShop), ...former].map((it) => readSpecCandidates(it)),
  );
  expect(chosen.filter((it) => it.notification === null).map((it) => it.identity.name)).toEqual(["a"]);
});

test("the newest Notification of a full namespace is rejected", () => {
  const make = (namespace: string, age: number): Notification => ({
    identity: { kind: "Notification", namespace, name: `n${age}` },
    generation: 1,
    creationMs: -age,
    spec: {},
  });
  const excess = findOverQuota([make("team-b", 0), ...range(limits.notificationsMax + 1).map((it) => make("team-a", it))]);
  expect([...excess].map(([{ identity }, { message }]) => `${identity.namespace}/${identity.name}: ${message}`)).toEqual([
    expect.stringContaining("team-a/n0: Found 5001 Notifications in namespace team-a; at most 5000 are allowed. Delete"),
  ]);
});
