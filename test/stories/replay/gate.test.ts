import { expect, test } from "vitest";
import { type BesideGitea, besideGitea } from "./beside-gitea.ts";

const promo = await besideGitea("promo", "promotion", "grace");

function statuses({ requests }: BesideGitea, destination: string, sha: string): readonly string[] {
  return requests
    .filter((it) => it.destination === destination && it.request.url.includes(`/statuses/${sha}`))
    .map(({ request }) => request.body as { state: string; description: string })
    .map(({ state, description }) => `${state}: ${description}`);
}

test("a healthy commit passes by the time that its gate first announced, although the check-in is nine minutes later", () => {
  expect(statuses(promo, "gate", "2b5f0c2")).toMatchInlineSnapshot(`
    [
      "pending: Waiting for the commit to be healthy on every cluster for 2m",
      "pending: Passes by 2026-12-26 04:52 UTC if 1/1 clusters stay healthy (2m)",
      "success: Healthy for 2m on 1/1 clusters",
    ]
  `);
});

test("in a real crash loop the gate names the cause once, and keeps it during the healthy intervals", () => {
  expect(statuses(promo, "gate", "74eec73")).toMatchInlineSnapshot(`
    [
      "pending: Waiting for the commit to be healthy on every cluster for 2m",
      "pending: Passes by 2026-12-26 05:04 UTC if 1/1 clusters stay healthy (2m)",
      "pending: Timer restarted, not ready: stg: promo-staging-app: Deployment promo-stg/web: Deployment does not have minimum availability, Available: 0/1",
      "error: Replaced by ca878c6 before the gate passed",
    ]
  `);
});

test("unreadyGrace does not let a real crash loop pass, although each unready interval is shorter", () => {
  expect(statuses(promo, "graced", "74eec73")).toMatchInlineSnapshot(`
    [
      "pending: Waiting for the commit to be healthy on every cluster for 2m",
      "pending: Passes by 2026-12-26 05:04 UTC if 1/1 clusters stay healthy (2m)",
      "pending: Timer stopped by flapping, not ready: stg: promo-staging-app: Deployment … Deployment does not have minimum availability, Available: 0/1",
      "pending: Timer restarted, not ready: stg: promo-staging-app: Deployment promo-stg/web: Deployment does not have minimum availability, Available: 0/1",
      "error: Replaced by ca878c6 before the gate passed",
    ]
  `);
});

test("a Pod that is down for 6 s goes unnoticed: the gate's timer restarts only at the next crash", () => {
  const restarted = promo.requests.find((it) => JSON.stringify(it.request.body).includes("Timer restarted"));
  // The Pod was down from second 1,280 of the recording to 1,286, and again from 1,336.
  expect(Math.floor((restarted?.ms ?? 0) / 10_000) * 10).toBe(1_340);
});
