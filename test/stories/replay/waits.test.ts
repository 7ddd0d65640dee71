import { expect, test } from "vitest";
import type { EventData } from "../../../src/core/event-schema/event-data.ts";
import { type BesideGitea, besideGitea } from "./beside-gitea.ts";

const statusesOf = ({ requests }: BesideGitea, commit: string) =>
  requests
    .filter((it) => it.request.url.includes(`/statuses/${commit}`))
    .map((it) => (it.request.body as { description: string }).description);

test("sts: the fix of a StatefulSet shows as waiting behind the broken Pod, but the commit that broke it does not", async () => {
  const played = await besideGitea("sts");
  const advice = "StatefulSet sts-stg/web: a broken Pod may be blocking the update; delete the Pod";
  expect(statusesOf(played, "ddf7c00")).toEqual([
    "Waiting for Fleet to apply this commit",
    `0/1 clusters ready, 1 updating: stg: sts-app: ${advice}`,
    "Failing since 04:29 UTC on 26 Dec, before this commit: stg: sts-app: not ready: … a broken Pod may be blocking the update; delete the Pod",
    "Deployed to 1/1 clusters",
  ]);
  expect(statusesOf(played, "b4f5e47")).toContain(
    "0/1 clusters ready, 1 updating: stg: sts-app: StatefulSet sts-stg/web: Pods are not ready",
  );
});

test("shops: the long wait for edge names its last check-in, and costs no further status", async () => {
  const played = await besideGitea("shops", "audit");
  const wait = "2/3 clusters ready, 1 updating: edge: last check-in at 04:23 UTC on 26 Dec";
  const waiting = played.requests.filter((it) => it.event === "GitRepoWaiting").map((it) => it.request.body);
  expect(waiting).toContainEqual({
    body: expect.stringContaining("last check-in at 04:23 UTC on 26 Dec (2/3 clusters ready, 1 updating: edge)") as unknown,
  });
  expect(waiting.flatMap((it) => (it as { data?: EventData }).data?.summary ?? [])).toEqual([
    `fleet-default/shops: 3fb88f4 is still waiting: ${wait}`,
  ]);
  expect(statusesOf(played, "3fb88f4").filter((it) => it.includes("updating"))).toEqual([
    "2/3 clusters ready, 1 updating: edge: shops-app: the cluster has not picked up the change or is still installing it",
  ]);
});

test("web: two minutes into a bad image tag, the comment and the chat name the cause, and no other webhook is sent", async () => {
  const { requests, versions, webhooks } = await besideGitea("web", "audit", "slack");
  const cause = "Deployment web-prod1/shop: new Pods are not ready (0/3 clusters ready, 3 updating: prod1, prod2, stg)";
  const ofBadTag = requests.filter((it) => it.commit.startsWith("09ed33b"));
  const early = ofBadTag.filter((it) => it.event.endsWith("Waiting"));
  expect(early.map((it) => it.request.url.split("/").at(-1) ?? "").toSorted()).toEqual(["chat.update", "comments"]);
  for (const { request, ms } of early) {
    expect(JSON.stringify(request.body)).toContain(cause);
    expect(ms - (ofBadTag[0]?.ms ?? 0)).toBeLessThanOrEqual(120_000);
  }
  expect(versions[2]?.slice(0, 2)).toEqual([["web | ⏳ Waiting | 09ed33b | 0/3"], ["web | ❌ Failed | 09ed33b | 0/3"]]);
  expect(webhooks.filter((it) => it.startsWith("GitRepoWaiting"))).toEqual([]);
  expect(requests.filter((it) => it.commit.startsWith("3f3907f") && it.event.endsWith("Waiting"))).toEqual([]);
});
