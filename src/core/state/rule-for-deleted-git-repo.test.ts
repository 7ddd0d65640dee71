import { expect, test } from "vitest";
import { notification, workspace } from "../../../bench/rollout-objects.ts";
import { newCoreState } from "./core-state.ts";
import { openStream } from "../delivery/stream/state.ts";
import { allowAnyRepository } from "../notification/resolving/repository-policy.ts";
import { findDeletedGitRepoRule } from "./rule-for-deleted-git-repo.ts";
import type { CoreInput } from "../step.ts";
import { stepUnsynced } from "../../../test/support/samples/step-unsynced.ts";
import { changeStream } from "../delivery/stream/change.ts";
import { buildStreamIdentity } from "../delivery/stream/stream.ts";
import { projectObject } from "../fleet/project.ts";

const noticed = (url: string, { generation, suspend = false }: { generation: number; suspend?: boolean }): CoreInput => {
  const object = notification([{ name: "hook", webhook: { url } }]);
  const metadata = { ...object.metadata, generation };
  return { kind: "notification", change: { kind: "put", object: { ...object, metadata, spec: { ...object.spec, suspend } } } };
};

test("a deleted GitRepo's final message uses the current Notification, and waits while that is suspended or gone", () => {
  const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
  const change = (input: CoreInput) => stepUnsynced(state, [input], 1_000);
  change(noticed("https://hooks.example.com/former", { generation: 1 }));
  const [rule] = state.notifications.resolution.getClusterRules(workspace);
  if (rule === undefined) throw new Error("no rule");
  const identity = { notification: rule.notification, destination: "hook", gitRepoNamespace: workspace, gitRepoName: "shop" };
  const stream = openStream(state.delivery, { ...identity, target: "", subject: "" });
  changeStream(stream, { repo: "https://github.com/acme/shop.git" });
  changeStream(stream, { rule });
  const last = () => {
    const { config, suspended } = findDeletedGitRepoRule(state, stream) ?? {};
    return [config?.type === "webhook" ? config.url : config?.type, suspended];
  };
  change(noticed("https://hooks.example.com/now", { generation: 2 }));
  expect(last()).toEqual(["https://hooks.example.com/now", false]);
  change(noticed("https://hooks.example.com/now", { generation: 3, suspend: true }));
  expect(last()).toEqual(["https://hooks.example.com/now", true]);
  change({ kind: "notification", change: { kind: "remove", notification: rule.notification } });
  expect(last()).toEqual(["https://hooks.example.com/former", true]);
});

test("the final message is sent after a restart even if the Notification selects by labels, which are lost", () => {
  const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
  const object = notification([{ name: "hook", webhook: { url: "https://hooks.example.com/now" } }]);
  const spec = { ...object.spec, gitRepos: { selector: { matchLabels: { team: "shop" } } } };
  stepUnsynced(state, [{ kind: "notification", change: { kind: "put", object: { ...object, spec } } }], 1_000);
  const [rule] = state.notifications.resolution.getClusterRules(workspace);
  if (rule === undefined) throw new Error("no rule");
  const identity = { notification: rule.notification, destination: "hook", gitRepoNamespace: workspace, gitRepoName: "shop" };
  const stream = openStream(state.delivery, { ...identity, target: "", subject: "" });
  expect(stream.rule).toBeNull();
  expect(findDeletedGitRepoRule(state, stream)).toMatchObject({ destination: "hook", suspended: false });
});

test("the final message goes to an override that had selected the GitRepo by a label", () => {
  const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
  const own = notification([{ name: "hook", webhook: { url: "https://hooks.example.com/shop" } }]);
  const labels = { team: "shop" };
  const spec = { ...own.spec, overrides: own.metadata.name, gitRepos: { selector: { matchLabels: labels } } };
  const object = { ...own, metadata: { ...own.metadata, name: "of-shop" }, spec };
  const record = projectObject({
    kind: "GitRepo",
    metadata: { uid: "u", name: "shop", namespace: workspace, labels },
    spec: { repo: "r" },
  })!;
  const inputs: CoreInput[] = [
    noticed("https://hooks.example.com/all", { generation: 1 }),
    { kind: "notification", change: { kind: "put", object } },
    { kind: "fleet", change: { kind: "put", record } },
    { kind: "fleet", change: { kind: "remove", recordKind: "GitRepo", uid: "u" } },
  ];
  stepUnsynced(state, inputs, 1_000);
  const [rule] = state.notifications.resolution.getClusterRules(workspace);
  const stream = openStream(state.delivery, buildStreamIdentity(rule!, { namespace: workspace, name: "shop" }, ""));
  expect(findDeletedGitRepoRule(state, stream)?.config).toMatchObject({ url: "https://hooks.example.com/shop" });
});
