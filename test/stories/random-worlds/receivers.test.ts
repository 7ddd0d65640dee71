import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { Monorepo } from "./monorepo.ts";
import type { Seams } from "../../../simulator/simulation/seams.ts";
import type { HttpResponse } from "../../../src/http/request.ts";

const secret = "R0UTING-KEY";
const accepted: HttpResponse = { status: 200, headers: {}, body: '{"ok": true}' };

function receiver(answer: (body: string) => HttpResponse): Partial<Seams> {
  return { io: (io) => ({ ...io, readSecret: async () => secret, http: async ({ body }) => answer(body) }) };
}

function recipe(name: string): { destinations: object[] } {
  const text = readFileSync(new URL(`../../../docs/recipes/${name}.yaml`, import.meta.url), "utf8");
  return { destinations: (parse(text) as { spec: { destinations: object[] } }).spec.destinations };
}

test.each([{ "retry-after": "1" }, {}])(
  "a receiver that accepts one message a second and returns 429 with %j is not flooded",
  async (headers) => {
    const takenMs: number[] = [];
    let refused = 0;
    const seams = receiver(() => {
      const { nowMs } = played.world;
      const isTooSoon = nowMs - (takenMs.at(-1) ?? 0) < 1_000;
      if (isTooSoon) refused += 1;
      else takenMs.push(nowMs);
      return isTooSoon ? { status: 429, headers, body: "" } : accepted;
    });
    const destinations = [
      { name: "chat", events: ["GitRepoFailed", "BundleFailed"], webhook: { url: "https://chat.example.com" } },
    ];
    const played = await Monorepo.start({ gitRepos: 1, clusters: 120, spec: { destinations }, seams });
    played.merge(["app0"], "applyFails");
    await played.pass(600_000);
    expect(takenMs).toHaveLength(121);
    expect(takenMs.at(-1)! - takenMs[0]!).toBeLessThan(135_000);
    expect(refused).toBeLessThan(80);
  },
);

test.each([
  ["slack-api", { status: 200, headers: {}, body: '{"ok": false, "error": "internal_error"}' }],
  ["gitlab", { status: 409, headers: {}, body: "" }],
])("the recipe %s gets its message soon after a temporary error", async (name, error) => {
  const bodies: string[] = [];
  const seams = receiver((body) => (bodies.push(body) === 1 ? error : accepted));
  const played = await Monorepo.start({ gitRepos: 1, spec: recipe(name), seams });
  played.merge(["app0"]);
  await played.pass(90_000);
  expect(bodies).toEqual([bodies[0], bodies[0]]);
});

const canary = { name: "canary", match: { clusterName: "c2" } };
type Ending = (played: Monorepo, spec: { targets?: object[] }) => void;
const fix: Ending = (played) => void played.merge(["app0"]);
const remove: Ending = ({ world }) => world.fleet.removeGitRepo("app0");
const untarget: Ending = ({ world }, spec) => {
  delete spec.targets;
  world.putNotification(world.notification);
};

test.each<[string, boolean, readonly Ending[]]>([
  ["a fix", false, [fix]],
  ["the GitRepo's deletion", false, [remove]],
  ["the deletion of a GitRepo with targets", true, [remove]],
  ["a restart and the GitRepo's deletion", true, [({ world }) => world.kill("test"), remove]],
  ["the target's removal and a fix", true, [untarget, fix]],
  ["the loss of the target's last cluster and a fix", true, [({ world }) => world.fleet.removeCluster("c2"), fix]],
])("every page of the PagerDuty recipe is resolved after %s", async (_, hasTarget, endings) => {
  const events: Record<string, string>[] = [];
  const seams = receiver((body) => {
    events.push(JSON.parse(body) as Record<string, string>);
    return accepted;
  });
  const pages = () => Object.fromEntries(events.map((it) => [it["dedup_key"]!, it["event_action"]]));
  const keys = (hasTarget ? ["", "canary"] : [""]).map((it) => `fleet/fleet-default/app0/${it}/app0-app0`);
  const spec = { ...recipe("pagerduty"), ...(hasTarget && { targets: [canary] }) };
  const played = await Monorepo.start({ gitRepos: 2, clusters: 2, spec, seams });
  played.merge(["app0"]);
  await played.pass(120_000);
  expect(events).toEqual([]);

  played.merge(["app0"], "applyFails");
  await played.pass(240_000);
  expect(pages()).toEqual(Object.fromEntries(keys.map((it) => [it, "trigger"])));
  for (const end of endings) {
    end(played, spec);
    await played.pass(240_000);
  }
  // A cluster that moves to another target can make the failure there worse.
  expect(pages()).toEqual(Object.fromEntries([...keys, ...Object.keys(pages())].map((it) => [it, "resolve"])));
  expect(new Set(events.map((it) => it["routing_key"]))).toEqual(new Set([secret]));
  expect(JSON.stringify(played.world.ledger.of("save"))).not.toContain(secret);
});
