import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { parse } from "yaml";
import { shaOf } from "../../bench/rollout-objects.ts";
import { createRollouts } from "../../bench/write-objects.ts";
import { type KubernetesApi, startKubernetesApi } from "../../simulator/faces/kubernetes-api.ts";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { KubernetesObjects } from "../../simulator/world/kubernetes-objects.ts";
import { ApiClient } from "../../test/e2e/contract/api-client.ts";
import { runCommand } from "../../test/repository/docs/run-command.ts";
import { explainCommand } from "./explain.ts";
import { writeCheckins } from "../../test/support/samples/board.ts";

let folder: string;
let objects: KubernetesObjects;
let kubernetes: KubernetesApi;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "signalman-explain-"));
  objects = new KubernetesObjects({ nowMs: 0 });
  for (const name of ["fleet-default", "team-shop"]) objects.create(kinds.namespace, { metadata: { name } }, { nowMs: 0 });
  kubernetes = await startKubernetesApi(objects, { now: () => 0 });
  await writeFile(join(folder, "kubeconfig"), kubernetes.kubeconfig);
});
afterEach(async () => {
  await kubernetes.close();
  await rm(folder, { recursive: true, force: true });
});

function addGitRepo(namespace: string, metadata: object = {}): void {
  const object = { metadata: { name: "shop", ...metadata }, spec: { repo: "https://github.com/acme/shop.git", branch: "main" } };
  objects.create(kinds.gitRepo, object, { nowMs: 0, namespace });
}

function add(kind: "notification" | "clusterNotification", name: string, spec: string, namespace = "fleet-default"): void {
  const at = kind === "notification" ? { nowMs: 0, namespace } : { nowMs: 0 };
  objects.create(kinds[kind], { metadata: { name }, spec: parse(spec) as unknown }, at);
}

function explained(...args: readonly string[]) {
  return runCommand(explainCommand, [`--kubeconfig=${join(folder, "kubeconfig")}`, ...args]);
}

const platform = `
destinations:
- name: chat
  events: [GitRepoReady, GitRepoFailed]
  webhook:
    url: https://hooks.example.com/all
    auth: { bearer: { secretRef: { namespace: platform, name: hook, key: token } } }
- { name: status, github: { commitStatus: {} } }
`;

test("a tenant who may not list the clusters' objects is pointed to `status`", async () => {
  const fault = { kind: "status", code: 403, reason: "Forbidden", message: "bundledeployments is forbidden" } as const;
  kubernetes.faults.add({ fault, when: (it) => it.kind?.plural === "bundledeployments" });
  const { exitCode, stderr } = await explained("team-shop/shop");
  expect(exitCode).toBe(1);
  expect(stderr).toMatch(/bundledeployments is forbidden.*"signalman status".*\[ClusterForbidden]/);
});

describe("explain --notifications", () => {
  test("shows each rule with its fields and their origins, muted rules, errors, and Notifications that select other GitRepos", async () => {
    addGitRepo("fleet-default");
    add("clusterNotification", "deployments", platform);
    add(
      "notification",
      "deployments",
      `
destinations:
- { name: chat, order: every }
- { name: status, suspend: true }
targets:
- name: prod
  match: { clusterGroup: prod }
  timing: { settle: 1m }
  destinations: [{ name: chat, webhook: { url: "https://hooks.example.com/prod" } }]
`,
    );
    add("notification", "broken", "destinations: [{ name: x, webhook: { url: 'ftp://x' } }]");
    add(
      "notification",
      "others",
      "gitRepos: { names: [pay] }\ndestinations: [{ name: x, webhook: { url: 'https://x.example' } }]",
    );
    expect(await explained("fleet-default/shop", "--notifications")).toMatchInlineSnapshot(`
      {
        "exitCode": 1,
        "stderr": "",
        "stdout": "fleet-default/shop: 4 rules

      ClusterNotification deployments, destination "chat" (webhook), target "prod"
        match          {"clusterGroup":"prod"}         Notification fleet-default/deployments: spec.targets[0].match
        events         GitRepoReady, GitRepoFailed     ClusterNotification deployments: spec.destinations[0].events
        order          every                           Notification fleet-default/deployments: spec.destinations[0].order
        webhook.url    https://hooks.example.com/prod  Notification fleet-default/deployments: spec.targets[0].destinations[0].webhook.url
        timing.settle  1m                              Notification fleet-default/deployments: spec.targets[0].timing.settle
        defaults: webhook.method POST; webhook.format event; webhook.timeout 10s; timing.errorGrace 3m; timing.notReadyDeadline 10m; timing.maxHold 10m; modified failure
        not inherited from ClusterNotification deployments: webhook.auth

      ClusterNotification deployments, destination "status" (commitStatus), target "prod"
        muted by Notification fleet-default/deployments: spec.destinations[1].suspend
        match          {"clusterGroup":"prod"}  Notification fleet-default/deployments: spec.targets[0].match
        timing.settle  1m                       Notification fleet-default/deployments: spec.targets[0].timing.settle
        defaults: events GitRepoDeploying, GitRepoReady, GitRepoFailed, GitRepoRolledBack; errors full if the repository is private; order latest; github.commitStatus.group gitRepo; github.commitStatus.pullRequestHeads true; github.commitStatus.scope apps; timing.errorGrace 3m; timing.notReadyDeadline 10m; timing.maxHold 10m; modified failure

      ClusterNotification deployments, destination "chat" (webhook)
        events        GitRepoReady, GitRepoFailed                                   ClusterNotification deployments: spec.destinations[0].events
        order         every                                                         Notification fleet-default/deployments: spec.destinations[0].order
        webhook.url   https://hooks.example.com/all                                 ClusterNotification deployments: spec.destinations[0].webhook.url
        webhook.auth  {"bearer":{"secretRef":{"namespace":"platform","name":"hook…  ClusterNotification deployments: spec.destinations[0].webhook.auth
        defaults: webhook.method POST; webhook.format event; webhook.timeout 10s; timing.settle 15s; timing.errorGrace 3m; timing.notReadyDeadline 10m; timing.maxHold 10m; modified failure

      ClusterNotification deployments, destination "status" (commitStatus)
        muted by Notification fleet-default/deployments: spec.destinations[1].suspend
        defaults: events GitRepoDeploying, GitRepoReady, GitRepoFailed, GitRepoRolledBack; errors full if the repository is private; order latest; github.commitStatus.group gitRepo; github.commitStatus.pullRequestHeads true; github.commitStatus.scope apps; timing.settle 15s; timing.errorGrace 3m; timing.notReadyDeadline 10m; timing.maxHold 10m; modified failure

      Not sent because of errors:
        Notification fleet-default/broken: spec.destinations[0].webhook.url: This is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host. [InvalidUrl]

      Notifications that do not select this GitRepo (spec.gitRepos):
        Notification fleet-default/others
      ",
      }
    `);
  });

  test("after an invalid edit, shows the rules and the generation of the last valid spec", async () => {
    addGitRepo("fleet-default");
    const identity = { namespace: "fleet-default", name: "pager" };
    const specWith = (url: string) => ({ destinations: [{ name: "x", webhook: { url } }] });
    const { uid } = objects.create(kinds.notification, { metadata: identity, spec: specWith("ftp://x") }, { nowMs: 0 }).metadata;
    const lastValid = { uid, generation: 7, spec: JSON.stringify(specWith("https://saved.example.com")) };
    objects.patch(kinds.notification, { ...identity, patch: { status: { lastValid } } }, { nowMs: 0, subresource: "status" });
    const { stdout } = await explained("fleet-default/shop", "--notifications");
    expect(stdout).toMatch(/saved.example.com.*generation 7 remains in effect.*fleet-default\/pager.*InvalidUrl/s);
    expect(stdout).not.toContain("Not sent");
  });

  test("a final destination shows the platform's values, and is muted by nothing in the namespace", async () => {
    addGitRepo("fleet-default", { annotations: { "signalman.dev/suspend": "true" } });
    add(
      "clusterNotification",
      "deployments",
      "destinations: [{ name: gate, final: true, github: { commitStatus: { healthyFor: 2h } } }]",
    );
    const override = "{ name: gate, suspend: true, github: { commitStatus: { healthyFor: 1s } } }";
    add("notification", "deployments", `{ timing: { settle: 1s }, destinations: [${override}] }`);
    const { stdout } = await explained("fleet-default/shop", "--notifications");
    expect(stdout).toContain("muted, except for final destinations");
    expect(stdout).toMatch(/healthyFor +2h +ClusterNotification.*\n.*timing\.settle 15s/);
    expect(stdout).not.toContain("muted by");
    expect(stdout).toContain("[FinalDestination]");
  });

  test("a context that may belong to another namespace is listed as not verified", async () => {
    addGitRepo("fleet-default");
    add("notification", "own", "destinations: [{ name: status, github: { commitStatus: { context: fleet/shop/prod } } }]");
    expect((await explained("fleet-default/shop", "--notifications")).stdout).toContain("If that namespace is in use: ");
  });

  test("as one object for programs", async () => {
    addGitRepo("fleet-default", { annotations: { "signalman.dev/suspend": "true" } });
    add("notification", "small", "destinations: [{ name: status, github: { commitStatus: {} } }]");
    const { stdout, exitCode } = await explained("fleet-default/shop", "--notifications", "--output=json");
    expect(exitCode).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({
      gitRepo: { namespace: "fleet-default", name: "shop", suspended: true },
      rules: [
        {
          notification: { kind: "Notification", namespace: "fleet-default", name: "small" },
          destination: "status",
          type: "commitStatus",
          target: "",
          fields: expect.arrayContaining([{ field: "order", value: "latest", from: null }]) as unknown,
        },
      ],
      problems: [],
      notSelecting: [],
    });
    expect((await explained("fleet-default/shop", "--notifications")).stdout).toContain(
      'muted: its annotation signalman.dev/suspend is "true"',
    );
  });

  test("only the grants of run determine whether a namespace may report to the repository", async () => {
    addGitRepo("team-shop");
    add("notification", "own", "destinations: [{ name: status, github: { commitStatus: {} } }]", "team-shop");
    const unknown = await explained("team-shop/shop", "--notifications");
    expect(unknown).toMatchObject({ exitCode: 0, stdout: expect.stringContaining("--repository-policy for it") as unknown });
    const refused = await explained("team-shop/shop", "--notifications", "--repository-policy=other=acme/*");
    expect(refused).toMatchObject({ exitCode: 1, stdout: expect.stringContaining("[RepositoryNotAllowed]") as unknown });
    const granted = await explained("team-shop/shop", "--notifications", "--repository-policy=team-shop=acme/*");
    expect(granted).toMatchObject({ exitCode: 0, stdout: expect.stringContaining("1 rule\n") as unknown });
  });

  test("no Notification selects the GitRepo", async () => {
    addGitRepo("fleet-default");
    expect((await explained("fleet-default/shop", "--notifications")).stdout).toBe(
      "fleet-default/shop: no Notification applies\n",
    );
  });
});

test("explain --output json: the derivation as one object", async () => {
  addGitRepo("fleet-default");
  const { stdout, exitCode } = await explained("fleet-default/shop", "--output=json");
  expect(exitCode).toBe(1);
  expect(JSON.parse(stdout)).toMatchObject({
    gitRepo: { namespace: "fleet-default", name: "shop" },
    commit: "",
    phase: "deploying",
    waitingFor: expect.arrayContaining([
      expect.objectContaining({ code: "NoCommit", text: "A  Fleet has not seen a commit yet" }) as unknown,
    ]) as unknown,
  });
});

test.each([
  ["failure", 1, "live resources differ"],
  ["ignore", 0, "deployed; 1 of 1 cluster ready"],
])("explain evaluates modified resources as the Notification does: %s", async (modified, exitCode, words) => {
  const client = new ApiClient({ url: kubernetes.url, token: kubernetes.token, certificateAuthority: "" });
  const rollout = { gitRepo: "shop", commit: shaOf("a"), repo: "https://github.com/acme/shop.git", clusters: ["c0"] };
  await createRollouts(client, [rollout], "modified");
  await client.close();
  add("notification", "n", `{ modified: ${modified}, destinations: [{ name: status, github: { commitStatus: {} } }] }`);
  expect(await explained("fleet-default/shop")).toMatchObject({ exitCode, stdout: expect.stringContaining(words) as unknown });
});

test("explain shows which clusters are offline, and since when", async () => {
  const client = new ApiClient({ url: kubernetes.url, token: kubernetes.token, certificateAuthority: "" });
  const rollout = { gitRepo: "shop", commit: shaOf("a"), repo: "https://github.com/acme/shop.git", clusters: ["c0", "c1"] };
  await createRollouts(client, [rollout], "modified");
  await client.close();
  writeCheckins(objects, { c1: Date.UTC(2020, 0, 2, 8, 37) });
  expect((await explained("fleet-default/shop")).stdout).toContain("  offline since 08:37 UTC on 02 Jan: c1. ");
  expect(JSON.parse((await explained("fleet-default/shop", "--output=json")).stdout)).toMatchObject({
    silentClusters: [{ name: "c1", lastSeenTime: "2020-01-02T08:37:00.000Z" }],
  });
});
