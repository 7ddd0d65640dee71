import { expect, test } from "vitest";
import { findPodCause } from "../../../src/core/workloads/pod-cause.ts";
import type { WorkloadRead } from "../../../src/core/workloads/workload-reads.ts";
import { everyCluster } from "../../support/workloads/downstream.ts";
import { podWith } from "../../support/workloads/pods.ts";
import { heardIn } from "./heard.ts";

test("hotfix: a merge behind a broken fleet.yaml shows who blocks it, and does not page", async () => {
  const { all, texts } = await heardIn("hotfix");
  expect([...texts("status #4 (prod)"), ...texts("comment #4"), ...texts("mention #4")]).toMatchInlineSnapshot(`
    [
      "failure: Blocked by 4f79af5, which Fleet cannot apply: invalid fleet.yaml: line 18: found character that cannot start any token",
      "success: cart 1.3.0 is deployed to prod1",
      "⚠️ cart is blocked in prod by 4f79af5 ⏎ **Fleet could not apply this commit** ⏎ > invalid fleet.yaml: line 18: found character that cannot start any token",
      "✅ cart 1.3.0 is deployed to prod ⏎ Image: cart \`1.2.0\` → \`1.3.0\`",
    ]
  `);
  const meanwhile = all.filter((it) => it.second > 931 && it.second < 1_050).map((it) => it.where);
  expect(meanwhile.sort()).toEqual(["comment #4", "head #4 (prod)", "status #4 (prod)"]);
});

test("storm: a change that breaks five apps names them all, and is not blamed for a later failure of one", async () => {
  const { texts } = await heardIn("storm");
  for (const where of ["status #1 (prod)", "head #1 (prod)"])
    expect(texts(where).at(-1)).toMatch(/^failure: cart, gateway, mailer, search, wiki failed/);
  expect([...texts("comment #1").slice(1), texts("comment #4")[0]]).toMatchInlineSnapshot(`
    [
      "❌ cart 1.0.0, gateway 1.0.0, mailer 1.0.0 and 2 more failed in prod ⏎ Failed: cart, gateway, mailer, search, wiki ⏎ > search: Deployment.apps "search": spec.replicas: -1: must be greater than or equal to 0 (on prod1) ⏎ Changes: ⏎ - changes \`cart\` ⏎ - changes \`gateway\` ⏎ - changes \`mailer\` ⏎ - changes \`search\` ⏎ - changes \`wiki\`",
      "🗑️ cart, gateway, mailer and 2 more were removed from prod ⏎ **Previous error** ⏎ > search: Deployment.apps "search": spec.replicas: -1: must be greater than or equal to 0",
      "❌ A change to cart failed in prod ⏎ > Deployment.apps "cart": spec.template.metadata.labels: \`selector\` does not match template \`labels\` • spec.selector: field is immutable (on prod1)",
    ]
  `);
  expect(texts("mention #1")).toEqual([]);
});

test("twostages: the changes for dev and for prod in one rollout are each reported in their own stage", async () => {
  const { texts } = await heardIn("twostages");
  const chat = texts("slack").filter((it) => /1\.3\.0|Promote/.test(it));
  expect([...texts("comment #5"), ...texts("comment #6"), ...chat]).toMatchInlineSnapshot(`
    [
      "✅ cart 1.3.0 (set in values) is deployed to dev ⏎ Image: cart \`1.2.0\` → \`1.3.0\` (set in values)",
      "✅ cart 1.2.0 (set in values) is deployed to prod ⏎ Image: cart \`1.1.0\` → \`1.2.0\` (set in values)",
      "✅ cart 1.2.0 → 1.3.0 (set in values) is deployed to dev · Cart 1.3.0 on dev",
      "✅ cart 1.1.0 → 1.2.0 (set in values) is deployed to prod · Promote cart 1.2.0 to prod",
    ]
  `);
  expect([texts("status #5 (prod)"), texts("status #6 (dev)").at(-1)]).toEqual([[], "success: No changes"]);
});

test("pin: a pin that resolves a failure is a rollback, and an app that returns cites its own pull request", async () => {
  const { texts } = await heardIn("pin");
  expect(texts("slack").slice(3)).toMatchInlineSnapshot(`
    [
      "↩️ cart and wiki 1.1.0 → 1.0.0 were rolled back in prod to 57dd1eb; the failure is resolved · Cart 1.1.0 · Wiki 1.1.0",
      "✅ cart 1.0.0 → 1.1.0 is deployed to prod · Cart: one replica",
      "✅ wiki 1.0.0 → 1.1.0 is deployed to prod · Wiki 1.1.0",
    ]
  `);
  expect(texts("pagerduty").at(-1)).toMatch(/^resolve /);
});

test("outside: the comment warns of a folder that has moved out of the paths", async () => {
  expect((await heardIn("outside")).texts("comment #2")).toMatchInlineSnapshot(`
    [
      "⚠️ pay was uninstalled from dev and prod ⏎ > Its folder moved from apps/pay to services/pay, which is outside the paths of the GitRepo move ⏎ Changes: 🗑️ **removes \`pay\`**",
    ]
  `);
});

test("busy: #6 was deployed, #12 keeps its text, and #23 is only about coupons", async () => {
  // kubectl showed Pods that could not pull their image for these two contents.
  const wrongTags = { search: /^s-f054/, catalog: /676c$/ };
  const read = async ({ purpose, deployment: { bundleName, deploymentId, clusterName } }: WorkloadRead) => {
    const [name] = Object.entries(wrongTags).find(([app, id]) => bundleName.endsWith(app) && id.test(deploymentId)) ?? [];
    if (purpose !== "cause" || name === undefined) return {};
    const pod = podWith({ app: { state: { waiting: { reason: "ErrImagePull", message: "not found" } } } });
    return {
      cause: findPodCause({ kind: "Deployment", namespace: "platform", name }, [pod], {
        cluster: clusterName,
        hasSecretValues: false,
      }),
    };
  };
  const { all, texts } = await heardIn("busy", { access: everyCluster, reader: { read } });
  expect(texts("status #6 (prod)")).toEqual(["success: search 1.1.0 is deployed to prod1"]);
  expect(texts("comment #6").at(-1)).toContain("| prod | ✅ Deployed |");
  expect(texts("comment #10").join()).toContain("cannot be pulled");
  expect(all.filter((it) => /#6\b/.test(it.where) && /cannot be pulled|fail/i.test(it.text))).toEqual([]);
  expect(texts("status #12 (dev)")).toMatchInlineSnapshot(`
    [
      "pending: catalog is deploying to dev1",
      "pending: catalog v1.1.0 (set in values) is deploying to dev1: image registry.example.test/acme/shop:3.1 cannot be pulled",
      "failure: Failed, then superseded by #15",
    ]
  `);
  expect(texts("comment #23")).toMatchInlineSnapshot(`
    [
      "✅ coupons is removed from dev, test and prod ⏎ Changes: 🗑️ **removes \`coupons\`**",
    ]
  `);
  expect(all.filter((it) => it.second > 1_080 && it.text.includes("postman"))).toEqual([]);
});
