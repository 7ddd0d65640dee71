import * as fc from "fast-check";
import { expect, test } from "vitest";
import { eventTypes } from "../../notification/rule.ts";
import { countCodePoints } from "../../text/truncate.ts";
import { createSampleMessage } from "../sample-message.ts";
import { formatMessageSummary } from "./summary.ts";

test("every event in one line for a chat", () => {
  expect(eventTypes.map((event) => formatMessageSummary(createSampleMessage(event)))).toMatchInlineSnapshot(`
    [
      "fleet-default/shop: GitRepo added",
      "fleet-default/shop: GitRepo deleted",
      "fleet-default/shop: deploying 4f2a91c: 31/40 clusters ready, 7 updating, 2 offline: c7, c9",
      "fleet-default/shop: 4f2a91c is still waiting: 31/40 clusters ready, 7 updating, 2 offline: c7, c9",
      "fleet-default/shop: 4f2a91c deployed to 40/40 clusters",
      "fleet-default/shop: 4f2a91c failed: 2/40 clusters failed: c1, c7: shop-web: Deployment.apps "web": spec.selector: field is immutable",
      "fleet-default/shop: 4f2a91c rolled back to 1d0c3e2 on 40/40 clusters",
      "fleet-default/shop: 4f2a91c degraded: 2/40 clusters failed: c1, c7: shop-web: Deployment.apps "web": spec.selector: field is immutable",
      "fleet-default/shop: bundle shop-web on c7 runs 4f2a91c",
      "fleet-default/shop: bundle shop-web on c7 failed: Deployment.apps "web": spec.selector: field is immutable",
      "fleet-default/shop: bundle shop-web on c7 was changed outside git",
      "cluster fleet-default/c7: offline; last check-in on 2026-11-23 at 12:00 UTC",
      "cluster fleet-default/c7: back online",
      "fleet-default/shop: Fleet cannot read the repository and will not detect new commits: authentication required: Repository not found.",
      "fleet-default/shop: Fleet can read the repository again",
      "fleet-default/shop: Fleet has not picked up 4f2a91c, the head of main, and has been behind since 2026-11-23 at 12:00 UTC: it is still on 1d0c3e2; check Fleet's webhook and its gitjob controller",
      "fleet-default/shop: Fleet has caught up with main at 4f2a91c",
      "fleet-default/shop: bundle shop-web on c7 was removed",
      "cluster fleet-default/c7: removed from its workspace",
      "fleet-default/shop: web is deploying to 40 clusters",
      "fleet-default/shop: web 2.4.0 → 2.4.1 is waiting to deploy to 9 of 40 clusters: 31/40 clusters ready, 7 updating, 2 offline: c7, c9",
      "fleet-default/shop: web 2.4.0 → 2.4.1 is deployed to 40 clusters",
      "fleet-default/shop: web 2.4.0 → 2.4.1 was rolled back on 40 clusters to 1d0c3e2",
      "fleet-default/shop: web 2.4.0 → 2.4.1 is crashing on 9 of 40 clusters: exit code 1, 2 restarts (seen on c1)",
      "fleet-default/shop: web 2.4.0 → 2.4.1 failed on 2 of 40 clusters: Deployment.apps "web": spec.selector: field is immutable (on c1, c7)",
      "fleet-default/shop: web 2.4.0 → 2.4.1 has recovered on 40 clusters",
      "fleet-default/shop: web is uninstalled from the clusters of shop; the failure is resolved",
    ]
  `);
});

test("shows the target in parentheses, a commit without changes, and the cause of a failed Job", () => {
  const job = { kind: "job" as const, message: "reading fleet.yaml: yaml: line 1: bad", clusters: [] };
  expect([
    formatMessageSummary(createSampleMessage("GitRepoReady", { target: "prod" })),
    formatMessageSummary(createSampleMessage("GitRepoReady", { rollout: { changed: false } })),
    formatMessageSummary(createSampleMessage("GitRepoFailed", { rollout: { failure: job } })),
  ]).toMatchInlineSnapshot(`
    [
      "fleet-default/shop (prod): 4f2a91c deployed to 40/40 clusters",
      "fleet-default/shop: 4f2a91c has no changes; 40/40 clusters ready",
      "fleet-default/shop: 4f2a91c failed: Fleet could not apply this commit: invalid fleet.yaml: line 1: bad",
    ]
  `);
});

test("for any names and errors, it is one line of at most 300 code points", () => {
  const text = fc.string({ unit: "binary", maxLength: 500 });
  fc.assert(
    fc.property(fc.constantFrom(...eventTypes), text, text, (event, name, message) => {
      const { gitRepo } = createSampleMessage(event);
      const failure = { kind: "cluster" as const, message, clusters: [{ cluster: name, bundle: name, message }] };
      const line = formatMessageSummary(
        createSampleMessage(event, { target: name, gitRepo: { ...gitRepo, name, namespace: name }, rollout: { failure } }),
      );
      expect(countCodePoints(line)).toBeLessThanOrEqual(300);
      expect(line).not.toMatch(/[\p{Cc}\p{Cf}\p{Cs}\u2028\u2029]/u);
    }),
  );
});

test.each([
  [Date.UTC(2026, 10, 23, 11, 48), "on c1, last check-in at 11:48 UTC on 23 Nov"],
  [0, "on c1, its agent has never checked in"],
])("a long wait for several clusters names the cluster whose check-in it shows", (checkinMs, words) => {
  const waitingFor = [{ code: "WaitApplied", bundle: "shop-web", cluster: "c1", message: "", sinceMs: 0, checkinMs }] as const;
  expect(formatMessageSummary(createSampleMessage("GitRepoWaiting", { rollout: { waitingFor } }))).toContain(
    `2 offline: c7, c9: ${words}`,
  );
});
