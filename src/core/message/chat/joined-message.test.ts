import { expect, test } from "vitest";
import type { NamedLocation } from "../../verdict/bundles/named-apps.ts";
import { composeEventMessage } from "../compose-event.ts";
import type { Message } from "../message.ts";
import { formatMessageSummary } from "../sentences/summary.ts";
import { buildBrief } from "./brief.ts";
import { joinMessages } from "./joined-message.ts";

const commit = "a".repeat(40);

function inStage(stage: string, cluster?: string): NamedLocation {
  return {
    stages: [stage],
    count: 0,
    clusters: [],
    ...(cluster && { partly: [{ stage, count: 1, total: 3, clusters: [cluster] }] }),
  };
}

function deployed(name: string, on: NamedLocation, version = "1"): Message {
  const gitRepo = {
    uid: name,
    namespace: "fleet-default",
    name,
    repo: "https://github.com/acme/house",
    branch: "",
    revision: "",
  };
  const key = { gitRepoUid: name, commit, generation: 1, forceSyncGeneration: 0 };
  return {
    ...composeEventMessage({ event: "AppDeployed", target: "", gitRepo, key, startedMs: 0, failure: "" }, 0),
    apps: { commit, listed: [{ name, bundle: name, version }], on },
    appUpdate: { alertKey: "", listed: [{ name, bundle: name, namespace: "" }], count: 1, pushes: [] },
  };
}

function textOf(...parts: readonly Message[]): string {
  return buildBrief(joinMessages(parts)).text;
}

test("an app that the first line only counts is not reported in the locations of the others", () => {
  const inProd = ["cart", "mail", "pay"].map((it) => deployed(it, inStage("prod")));
  expect(textOf(...inProd, deployed("wiki", inStage("dev")))).toBe(
    "✅ cart 1 in prod, mail 1 in prod, pay 1 in prod and 1 more are deployed · cart in prod, mail in prod, pay in prod, wiki in dev",
  );
});

test("a stage is named without clusters only if the parts cover all its clusters", () => {
  const parts = ["c1", "c2", "c3"].map((it) => deployed("cart", inStage("prod", it)));
  expect([textOf(...parts.slice(1)), textOf(...parts)]).toEqual([
    "✅ cart 1 is deployed to prod (c2, c3)",
    "✅ cart 1 is deployed to prod",
  ]);
});

test("an app is named once, with the version of each stage", () => {
  expect(textOf(deployed("cart", inStage("prod")), deployed("cart", inStage("dev"), "2"))).toBe(
    "✅ cart (2 in dev, 1 in prod) is deployed to dev and prod",
  );
});

test("a summary lists the apps that it only counted, and fits a pager's limit", () => {
  const summaryOf = (names: readonly string[]) =>
    formatMessageSummary(joinMessages(names.map((it) => deployed(it, inStage("prod")))));
  expect(summaryOf(["art", "law", "music", "sport"])).toMatch(/^fleet-default: .* · art, law, music, sport$/);
  expect(summaryOf(Array.from({ length: 500 }, (_, index) => `${index}`.padEnd(80, "x"))).length).toBeLessThan(900);
});

test("the error of an app with a GitRepo for each cluster names each cluster that shows it", () => {
  const failedOn = (cluster: string): Message => {
    const message = deployed("cart", inStage("prod", cluster));
    const failure = { kind: "cluster", message: "", clusters: [{ cluster, bundle: "cart", message: "quota exceeded" }] } as const;
    const clusters = { ...message.rollout.clusters, total: 1, failed: 1, failedNames: [cluster] };
    return { ...message, event: "AppFailed", rollout: { ...message.rollout, phase: "failed", failure, clusters } };
  };
  expect(textOf(...["c1", "c2", "c3"].map(failedOn))).toBe("❌ cart 1 failed in prod · quota exceeded (on c1, c2, c3)");
});
