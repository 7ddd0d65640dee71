import { expect, test } from "vitest";
import { newStream } from "../delivery/stream/stream.ts";
import { allowAnyRepository } from "../notification/resolving/repository-policy.ts";
import { newCoreState } from "./core-state.ts";
import { rebuildPreviousRule } from "./previous-rule.ts";

const webhook = { url: "https://pager.tools.svc", format: "template", body: '{"key": "{{alertKey}}"}' };

test.each([
  ["team-a", true],
  ["fleet-default", undefined],
])("the stored pager of a deleted Notification in %s has a tenant's URL: %s", (namespace, isTenantUrl) => {
  const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
  const notification = { kind: "Notification", namespace, name: "pager" } as const;
  const stream = newStream({
    notification,
    destination: "pager",
    target: "",
    subject: "",
    gitRepoNamespace: namespace,
    gitRepoName: "shop",
  });
  const rule = rebuildPreviousRule(state, stream, { overrides: [], pager: { events: ["AppFailed"], webhook } });
  expect([rule?.isPrevious, rule?.isTenantUrl]).toEqual([true, isTenantUrl]);
});
