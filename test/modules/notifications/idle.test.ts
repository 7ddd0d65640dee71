import { resolve } from "node:path";
import { describe, expect, test } from "vitest";
import { stringify } from "yaml";
import { checkCommand } from "../../../src/commands/check.ts";
import { presets } from "../../../src/core/notification/presets/presets.ts";
import { runCommand } from "../../repository/docs/run-command.ts";

// Filters and templates that are valid, but cannot do what was meant.

const url = "https://example.com/hook";
const lisbon = 'cluster.name == "lisbon"';
const mixed = ["GitRepoReady", "BundleFailed"];
const template = (body: string) => ({ url, format: "template", contentType: "text/plain", body });
const followUp = (request: object) => ({ url, remember: { id: "answer.id" }, followUp: { requests: [request] } });
const hook = (fields: object) => ({ destinations: [{ name: "hook", ...fields }] });
const inProd = (fields: object) => ({ targets: [{ name: "prod", match: { clusterGroup: "prod" }, ...hook(fields) }] });
const saying = (...texts: string[]) => texts.map((it) => expect.stringContaining(it) as string);

async function warningsIn(file: string, input = "") {
  const { exitCode, stdout } = await runCommand(checkCommand, [file], input);
  expect(exitCode, stdout).toBe(0);
  return stdout.split("\n").filter(Boolean);
}

/** `above` is the spec of the ClusterNotification of the same name. */
function warningsOf(spec: object, above?: object) {
  const own = { kind: "Notification", metadata: { name: "hook", namespace: "fleet-default" }, spec };
  const all = above === undefined ? [own] : [{ kind: "ClusterNotification", metadata: { name: "hook" }, spec: above }, own];
  return warningsIn("-", all.map((it) => stringify({ apiVersion: "signalman.dev/v1alpha1", ...it })).join("---\n"));
}

const ofFilter = (when: string, events: readonly string[]) => warningsOf(hook({ when, events, webhook: { url } }));

test.each([
  ["cluster-filter", [/:7:.*no cluster, so the filter fails.*target.name == "NAME".*BundleFailed.*bundle and cluster events/]],
  ["empty-fields", [/:10:.*app is always empty/, /:10:.*cluster is always empty/, /\$\{summary\} is sent.*\{\{summary\}\}/]],
  ["glob-in-filter", [/:7:25: .*Use app.name.startsWith\("shop-"\)/]],
])("%s.yaml stays valid, and gets its warnings", async (name, warnings) => {
  const said = await warningsIn(resolve(import.meta.dirname, `typed/${name}.yaml`));
  expect(said).toEqual(warnings.map((it) => expect.stringMatching(it) as string));
});

describe("a field in a filter", () => {
  test.each([
    ['cluster["name"] == "lisbon"', ["GitRepoReady"], "no cluster, so the filter fails"],
    ['["a", "b"].exists(it, it == cluster.name)', ["AppFailed"], "no cluster, so the filter fails"],
    [`has(cluster.name) && ${lisbon}`, ["AppFailed"], "no cluster, so they never match the filter"],
    [`cluster == null || ${lisbon}`, ["AppFailed"], "not filtered by cluster"],
    [lisbon, mixed, "fails on them: GitRepoReady. Use cluster == null ||"],
    [`gitRepo.name == "shop" && ${lisbon}`, mixed, "fails on them: GitRepoReady."],
    [`cluster != null || ${lisbon}`, mixed, "fails on them: GitRepoReady."],
    [`cluster.name != "" && ${lisbon}`, mixed, "fails on them: GitRepoReady."],
    [`${lisbon} && bundle.name == "a"`, mixed, "no cluster"],
    ['bundle.name == "a"', ["GitRepoFailed"], "List BundleFailed in events"],
    [
      'gitRepo.labels["team"] == "a"',
      [...mixed, "ClusterOffline"],
      "no gitRepo, so they never match the filter: ClusterOffline.",
    ],
    ['app.name == "a" && harm == "down"', ["AppFailed", "GitRepoFailed"], "never match the filter: GitRepoFailed."],
    ['pullRequests.exists(it, it.author == "ada")', ["BundleFailed"], "no pullRequests"],
    ["rollout.clusters.failed > 1", ["BundleFailed"], "no rollout.clusters"],
    ['rollout.failure.kind == "job"', ["GitRepoReady", "GitRepoFailed"], "fails on them: GitRepoReady."],
  ])("%s on %j gets one warning", async (when, events, warning) => {
    expect(await ofFilter(when, events)).toEqual(saying(warning));
  });

  test.each([
    [lisbon, ["BundleFailed", "ClusterOffline"]],
    [`cluster != null && ${lisbon}`, mixed],
    [`has(cluster.name) && ${lisbon}`, mixed],
    ["has(gitRepo.labels.team)", mixed],
    [`(${lisbon} || cluster == null) && production`, mixed],
    [`has(cluster.name) ? ${lisbon} : production`, mixed],
    [`production || type.startsWith("Bundle") && ${lisbon}`, mixed],
    [`gitRepo.name != "" || ${lisbon}`, ["GitRepoReady", "ClusterOffline"]],
    ['rollout.phase == "failed" && rollout.failure.kind == "job"', ["GitRepoReady", "GitRepoFailed"]],
    ['rollout.clusters.failedNames.exists(cluster, cluster == "a")', ["GitRepoFailed"]],
  ])("%s on %j gets none", async (when, events) => {
    expect(await ofFilter(when, events)).toEqual([]);
  });

  test("a pager filters only failures, and is not advised to list events that it does not support", async () => {
    const webhook = { preset: "pagerduty", url };
    expect(await warningsOf(hook({ webhook, when: 'rollout.failure.kind == "job"' }))).toEqual([]);
    expect(await warningsOf(hook({ webhook, when: lisbon }))).toEqual([expect.not.stringContaining("BundleFailed")]);
  });

  test("a follow-up sees only what the destination's filter lets through", async () => {
    const fields = { events: mixed, webhook: followUp({ when: lisbon }) };
    expect(await warningsOf(hook(fields))).toEqual(saying("requests[0].when"));
    expect(await warningsOf(hook({ ...fields, when: "cluster != null" }))).toEqual([]);
  });

  test("an override gets a warning if its events break the inherited filter, without that filter's text", async () => {
    const under = (when: string) =>
      warningsOf(hook({ events: ["GitRepoReady"] }), hook({ when, events: ["BundleFailed"], webhook: { url } }));
    expect(await under(lisbon)).toEqual([expect.stringMatching(/^(?!.*lisbon).*\.events: .*no cluster/)]);
    expect(await under(`cluster == null || ${lisbon}`)).toEqual([]);
  });
});

describe("a pattern in a filter", () => {
  test.each([
    ['"shop-*" == app.name', 'app.name.startsWith("shop-")'],
    ['app["name"] != "*-prod"', '!app["name"].endsWith("-prod")'],
    ['gitRepo.name in ["pay", "*shop*"]', 'gitRepo.name.contains("shop")'],
    ['app.name.startsWith("shop-*")', 'app.name.startsWith("shop-")'],
    ['app.name.contains("shop-*")', 'app.name.contains("shop-")'],
    ['app.labels.team == "a.b-?"', 'app.labels.team.matches("^a[.]b-.$")'],
    ['app.name == "shop-.*"', 'app.name.matches("^shop-.*$")'],
    ['app.name == "^shop"', 'app.name.matches("^shop")'],
    ['app.name == "shop-*|pay"', 'app.name.matches("^(shop-.*|pay)$")'],
    ['gitRepo.branch == "release/*"', 'gitRepo.branch.startsWith("release/")'],
    ['apps[0].name == "a*"', 'apps[0].name.startsWith("a")'],
    ['apps.exists(app, app.bundle == "a*")', 'app.bundle.startsWith("a")'],
    ['"prod*" in stages', 'stages.exists(it, it.startsWith("prod"))'],
    ['stage == "prod*"', 'stage.startsWith("prod")'],
    ['target.name == "prod*"', 'target.name.startsWith("prod")'],
    ['type == "App*"', 'type.startsWith("App")'],
  ])("%s gets one warning, and %s none", async (typed, advised) => {
    const of = (when: string) => warningsOf({ ...hook({ when, events: ["AppFailed"], webhook: { url } }), ...inProd({}) });
    expect(await of(typed)).toEqual(saying(`Use ${advised}`));
    expect(await of(advised)).toEqual([]);
  });

  test.each([
    'commitMessage.contains("*")',
    'gitRepo.revision == "*"',
    'gitRepo.annotations["hosts"] == "*.example.com"',
    'pullRequests.exists(app, app.title == "why?" || app.author == "renovate[bot]")',
    '"shop|pay".contains(app.name)',
  ])("%s can be true", async (when) => {
    expect(await ofFilter(when, ["AppFailed"])).toEqual([]);
  });
});

describe("a template", () => {
  test.each([
    ["{{json (cut cluster.name 3)}} {{cluster.namespace}}", "column 13: cluster is always empty"],
    ["{{#with bundle}}{{name}}{{/with}}", "bundle is always empty"],
    ["{{#each pullRequests}}{{../app.name}}{{/each}}", "app is always empty"],
    ["{{#with gitRepo}}{{@root.harm}}{{/with}}", "harm is always empty"],
    ["{{#with rollout}}{{failure.message}}{{/with}}", "rollout.failure is always empty"],
    ["${HOME} ${ gitRepo.name } ${summary}", "use {{gitRepo.name}}"],
    ["$(commit)", "use {{commit}}"],
    ["{rollout}", "use {{json rollout}}"],
  ])("%s gets one warning", async (body, warning) => {
    expect(await warningsOf(hook({ events: ["GitRepoReady"], webhook: template(body) }))).toEqual(saying(warning));
  });

  test.each([
    "{{#each rollout.failure.clusters}}{{cluster}} {{bundle}}{{/each}}",
    "{{json this}} {{{summary}}} {{!-- {{app.name}} ${summary} --}}",
    "mutation($summary: String) { add(text: $summary){summary} }",
  ])("%s gets none", async (body) => {
    expect(await warningsOf(hook({ webhook: template(body) }))).toEqual([]);
  });

  const field = "{{cluster.name}}";
  test.each([
    ["webhook.url", { webhook: { url: `${url}?on=${field}` } }],
    ["webhook.headers.place", { webhook: { url, headers: { place: field } } }],
    ["webhook.channel", { webhook: { url, preset: "slack-api", channel: field }, events: ["AppFailed"] }],
    ["requests[0].path", { webhook: followUp({ path: field }) }],
    ["requests[0].body", { webhook: followUp({ body: `"${field}"` }) }],
    ["commitStatus.description", { github: { commitStatus: { description: field } } }],
    ["deployment.environment", { github: { deployment: { environment: field } } }],
    ["pullRequestComment.body", { github: { pullRequestComment: { body: "${pullRequest.title}" } } }],
  ])("%s is checked as a template", async (path, fields) => {
    expect(await warningsOf(hook(fields))).toEqual(saying(path));
  });

  test("a stage's events remove the warning about the spec's body, unless the stage has its own body", async () => {
    const spec = hook({ webhook: template(field) });
    expect(await warningsOf({ ...spec, ...inProd({ events: mixed }) })).toEqual([]);
    expect(await warningsOf({ ...spec, ...inProd({ events: mixed, webhook: { body: "a" } }) })).toEqual(
      saying("cluster is always"),
    );
  });

  test("an override's own body is checked against the inherited events, and an inherited body is not checked", async () => {
    const above = hook({ events: mixed, webhook: template(field) });
    expect(await warningsOf(hook({ events: ["GitRepoReady"] }), above)).toEqual([]);
    expect(await warningsOf(hook({ webhook: { body: "{{bundle.name}} {{app.name}}" } }), above)).toEqual(saying("app is always"));
  });

  test("a copy of a preset's body gets no warning", async () => {
    const webhook = { url, format: "template", body: presets.pagerduty.webhook.body };
    expect(await warningsOf(hook({ events: ["AppRecovered"], webhook }))).toEqual([]);
  });
});
