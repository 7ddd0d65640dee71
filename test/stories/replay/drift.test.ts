import { expect, test } from "vitest";
import { parse } from "yaml";
import { besideGitea } from "./beside-gitea.ts";

test("after `kubectl scale`, the last pull request is reported as changed outside git, until a sync undoes that", async () => {
  const { requests, versions } = await besideGitea("drift");
  expect(versions[1]).toEqual([
    ["drift | ✅ Deployed | a49f427 | 1/1"],
    ["drift | ⚠️ Changed outside git | a49f427 | 0/1"],
    ["drift | ✅ Deployed | a49f427 | 1/1"],
  ]);
  const outcomes = (sha: string) =>
    requests
      .filter(({ event, request }) => event !== "GitRepoDeploying" && request.url.includes(`/statuses/${sha}`))
      .map(({ request }) => request.body as { state: string; description: string })
      .map(({ state, description }) => `${state}: ${description}`);
  const expected = [
    "success: Deployed to 1/1 clusters",
    "failure: Changed outside git on 1/1 clusters: stg: drift-app: Deployment drift-stg/web differs in spec.replicas",
    "success: Deployed to 1/1 clusters",
  ];
  expect({ merge: outcomes("a49f427"), head: outcomes("e5b4c93") }).toEqual({ merge: expected, head: expected });
  expect(JSON.stringify(requests.filter((it) => it.destination === "pr").map((it) => it.request.body))).not.toMatch(/failed/i);
});

test("its comment suggests the comparePatches entry", async () => {
  const bodies = (await besideGitea("drift")).requests.map((it) => (it.request.body as { body?: string }).body);
  const [, yaml = ""] = /edited them manually.*```yaml\n(.*?)```/s.exec(bodies.join()) ?? [];
  const resource = { apiVersion: "apps/v1", kind: "Deployment", namespace: "drift-stg", name: "web" };
  expect(parse(yaml)).toEqual({ diff: { comparePatches: [{ ...resource, jsonPointers: ["/spec/replicas"] }] } });
});
