import { expect, test } from "vitest";
import type { BundleOutcome } from "../../../simulator/world/fleet-content.ts";
import { visibilityWaitMs } from "../../../src/destinations/repository-visibility.ts";
import { everyCluster } from "../../support/workloads/downstream.ts";
import { startEstate } from "./estate.ts";
import { app, failsMs, plain, several, typo } from "./pod-estate.ts";

const internal = "vault.corp.example";
const denial = `admission webhook "policy.example.com" denied the request: spec.replicas: ask ${internal} for a quota`;
const rejected = { kind: "applyFails", message: denial } as const;
const useful = 'admission webhook "policy.example.com" denied the request: spec.replicas';

const onHost = {
  status: { commitStatus: { scope: "gitRepo" } },
  apps: { commitStatus: { scope: "apps", context: "apps" } },
  group: { commitStatus: { group: "repository" } },
  gate: { commitStatus: { healthyFor: "1h" } },
  worded: { commitStatus: { context: "worded", description: "{{rollout.failure.message}} {{summary}}" } },
  comment: { pullRequestComment: { announceFailures: true } },
  body: { pullRequestComment: { body: "{{#each rows}}{{label}} {{failureMessage}}{{/each}}", announceFailures: false } },
  deployment: { deployment: {} },
  dispatch: { repositoryDispatch: {} },
};
type Name = keyof typeof onHost;
const names = Object.keys(onHost) as Name[];

interface Options {
  readonly visibility: "private" | "internal" | "public";
  readonly destinations?: readonly Name[];
  readonly fields?: object;
}

async function start({ visibility, destinations = names, fields = {} }: Options) {
  const it = await startEstate({ files: several, isSilent: true, workloadAccess: everyCluster });
  const repository = it.gitHub.repository(it.host.fullName);
  repository.visibility = visibility;
  const chat = { name: "chat", webhook: { url: it.stage.receiverUrl } };
  await it.stage.notify("team", {
    destinations: [...destinations.map((name) => ({ name, ...fields, github: onHost[name] })), chat],
  });
  const writes: { readonly ms: number; readonly text: string }[] = [];
  const visibilityReads = { count: 0, respond: (): Response | undefined => undefined };
  it.stage.front = async ({ url, body }, pass) => {
    if (body !== "" && !url.pathname.includes("graphql")) writes.push({ ms: it.now(), text: plain(body) });
    if (!url.pathname.endsWith(`/repos/${it.host.fullName}`)) return await pass();
    visibilityReads.count += 1;
    return visibilityReads.respond() ?? (await pass());
  };
  return {
    ...it,
    repository,
    writes,
    visibilityReads,
    written: (from = 0) =>
      writes
        .slice(from)
        .map(({ text }) => text)
        .join("\n"),
    /** Merges a change of `web` with this outcome. */
    async change(outcome: BundleOutcome, passMs = failsMs) {
      const merged = await it.merge("Change", app("web", `shop:${it.trees.size}`), 0);
      const tree = new Map(it.trees.get(merged.sha));
      it.trees.set(merged.sha, tree.set("apps/web", { ...tree.get("apps/web")!, outcome }));
      await it.stage.pass(passMs);
      return merged;
    },
  };
}

test.each(names)("%s: only a private repository gets the full error", async (name) => {
  await using it = await start({ visibility: "private", destinations: [name] });
  await it.change({ kind: "applyFails", message: `no access to ${internal}` });
  expect(it.written()).toContain(internal);
  expect(it.written()).not.toContain("withheld");
  it.repository.visibility = "public";
  const count = it.writes.length;
  await it.change({ kind: "ok" });
  await it.change({ kind: "applyFails", message: `cannot connect to ${internal}` });
  expect(it.written(count)).toContain("cannot connect to [withheld]");
  expect(it.written(count)).not.toContain("corp");
});

test.each(["public", "internal"] as const)(
  "%s: the repository gets the resource and the field, and chat all",
  async (visibility) => {
    await using it = await start({ visibility });
    const { number } = await it.change(rejected);
    expect(plain(it.comment(number))).toContain(useful);
    expect(it.comment(number)).toContain("Withheld, as this repository is not known to be private.");
    expect(it.stage.webhooks.join()).toContain(internal);
    await it.merge("Another app", app("pay", "pay:2"), failsMs);
    const count = it.writes.length;
    await it.stage.restart();
    expect(it.writes.slice(count)).toEqual([]);
    await it.change({ kind: "ok" });
    await it.stage.deleteNotification("team");
    expect(it.written()).not.toMatch(/corp|Secret/);
  },
);

test.each<BundleOutcome>([
  {
    kind: "jobFails",
    message: `failed to process bundle: retrieving file from "https://${internal}/web.tgz": connection refused`,
  },
  { kind: "neverReady", message: `waiting for ${internal}: no route` },
  { kind: "unhealthyLate", message: `lost ${internal}` },
])("$kind: a later change that is blocked or waits does not quote the error either", async (outcome) => {
  for (const visibility of ["private", "public"] as const) {
    await using it = await start({ visibility, destinations: ["status", "apps", "gate", "comment"] });
    it.stage.downstream.refusing = ["c1", "c2"];
    const { sha } = await it.change(outcome);
    const next = await it.merge("Another app", app("pay", "pay:2"), 0);
    it.trees.set(next.sha, new Map(it.trees.get(next.sha)).set("apps/web", it.trees.get(sha)!.get("apps/web")!));
    await it.stage.pass(failsMs);
    await it.stage.restart();
    await it.change({ kind: "ok" });
    expect(it.written().includes("corp"), visibility).toBe(visibility === "private");
    expect(it.written().includes("withheld"), visibility).toBe(visibility === "public");
  }
});

test("a gate whose timer restarts names the cause without its text", async () => {
  await using it = await start({ visibility: "public", destinations: ["gate"] });
  it.stage.downstream.refusing = ["c1", "c2"];
  await it.change({ kind: "crashesSoon", message: `cannot connect to ${internal}` });
  expect(it.written()).toMatch(/Timer restarted.*cannot connect to \[withheld\]/);
  expect(it.written()).not.toContain("corp");
});

test("Pod diagnostics keep their cause, without the image", async () => {
  await using it = await start({ visibility: "public" });
  const { number } = await it.merge("Typo", typo, failsMs);
  expect(plain(it.comment(number))).toContain("image [withheld] cannot be pulled: not found");
  expect(it.written()).not.toContain("2.4.l cannot");
});

test("errors: full opts in, and needs no request", async () => {
  await using it = await start({ visibility: "public", fields: { errors: "full" } });
  const { number } = await it.change(rejected);
  expect([plain(it.comment(number)).includes(internal), it.visibilityReads.count]).toEqual([true, 0]);
});

test("errors: allowlist applies to a private repository too", async () => {
  await using it = await start({ visibility: "private", fields: { errors: "allowlist" } });
  await it.change(rejected);
  expect([it.written().includes("corp"), it.visibilityReads.count]).toEqual([false, 0]);
});

test("in a shared comment, each row follows the setting of its own target", async () => {
  await using it = await start({ visibility: "public", destinations: [] });
  const targets = [
    { name: "dev", match: { clusterName: "c1" }, destinations: [{ name: "comment", errors: "full" }] },
    { name: "prod", match: { clusterName: "c2" } },
  ];
  await it.stage.notify("team", { destinations: [{ name: "comment", github: onHost.comment }], targets });
  await it.change({ ...rejected, clusters: ["c2"] });
  expect([it.written().includes("withheld"), it.written().includes("corp")]).toEqual([true, false]);
  await it.change({ kind: "ok" });
  const { number } = await it.change({ ...rejected, clusters: ["c1"] });
  expect(plain(it.comment(number))).toContain(internal);
  expect(it.comment(number)).not.toContain("withheld");
});

test("a healthy commit needs no request, even while another app fails", async () => {
  await using it = await start({ visibility: "private", destinations: ["apps", "comment"] });
  await it.merge("Slow", app("pay", "slow/pay:2"), failsMs);
  expect(it.visibilityReads.count).toBe(0);
  const { sha } = await it.change(rejected);
  it.visibilityReads.count = 0;
  const next = await it.merge("Another app", app("pay", "pay:3"), 0);
  it.trees.set(next.sha, new Map(it.trees.get(next.sha)).set("apps/web", it.trees.get(sha)!.get("apps/web")!));
  await it.stage.pass(failsMs);
  expect([await it.stateOn(next.sha), it.visibilityReads.count]).toEqual([expect.stringMatching(/^success/), 0]);
});

test("an announcement that is edited after the repository became public loses its error", async () => {
  await using it = await start({ visibility: "private", destinations: ["comment"] });
  const { number } = await it.change({ kind: "neverReady", message: `lost ${internal}` }, 0);
  it.stage.downstream.refusing = ["c1", "c2"];
  await it.stage.pass(failsMs);
  expect(it.gitHub.comments(it.host.fullName, number).map(({ body }) => body.includes("corp"))).toEqual([true, true]);
  it.repository.visibility = "public";
  await it.change({ kind: "ok" });
  expect(it.comment(number)).toContain("**Now:**");
  expect(it.comment(number)).not.toContain("corp");
});

test.each([
  ["403", () => Response.json({ message: "Resource not accessible by integration" }, { status: 403 }), 0],
  ["404", () => Response.json({ message: "Not Found" }, { status: 404 }), 0],
  ["no field", () => Response.json({ private: true }), 0],
  ["500 for ever", () => Response.json({ message: "Server Error" }, { status: 500 }), 3 * visibilityWaitMs],
] as const)("%s: the failure is reported once, with the allowlist", async (_, respond, delayMaxMs) => {
  await using it = await start({ visibility: "private", destinations: ["status"] });
  it.visibilityReads.respond = respond;
  await it.change(rejected);
  const failures = it.writes.filter(({ text }) => text.includes('"failure"') && text.includes("2/2 clusters failed"));
  const { timestamp } = JSON.parse(it.stage.webhooks.at(-1)!) as { timestamp: string };
  expect(failures.map(({ text }) => text.includes("[withheld]"))).toEqual([true, true]);
  expect(failures[0]!.ms - Date.parse(timestamp)).toBeLessThanOrEqual(delayMaxMs + 60_000);
  expect(it.written()).not.toContain("corp");
});

test("a request that fails twice delays the full error, and nothing is written without it", async () => {
  await using it = await start({ visibility: "private", destinations: ["status", "comment"] });
  it.visibilityReads.respond = () => (it.visibilityReads.count <= 2 ? Response.json({}, { status: 502 }) : undefined);
  const { number } = await it.change(rejected);
  expect(plain(it.comment(number))).toContain(internal);
  expect(it.written()).not.toContain("withheld");
});

test("a source's pull request gets what the source's visibility allows", async () => {
  await using it = await start({ visibility: "private", destinations: [] });
  const source = await it.gitHub.createRepository("acme/web", { private: false });
  const label = (sha: string) => ({ "apps/web/fleet.yaml": `labels:\n  source.signalman.dev/web: "${sha}"\n` });
  const github = { pullRequestComment: { sources: { web: "acme/web" } } };
  await it.stage.notify("team", { destinations: [{ name: "comment", github }] });
  await it.merge("Label", label(await source.git.commit({ "main.go": "package main\n" })), failsMs);
  const { number } = await source.openPullRequest({ title: "Basket" }, { "basket.go": "package main\n" });
  const { mergeCommitSha } = await source.mergePullRequest(number, "squash");
  const bump = await it.merge("Bump", { ...typo, ...label(mergeCommitSha!) }, failsMs);
  expect(plain(it.comment(bump.number))).toContain("image shop:2.4.l cannot be pulled");
  expect(plain(it.gitHub.comments("acme/web", number)[0]!.body)).toContain("image [withheld] cannot be pulled");
});

test.each([
  ["the issue preset", { preset: "issue", url: "https://tracker.example.com/new" }],
  [
    "a status for each commit",
    { url: "https://git.example.com/{{commit}}", perCommit: true, format: "template", body: "{{json status}}" },
  ],
  ["a repository's URL in a Secret", { urlSecretRef: { name: "hook", key: "url" } }],
  ["GitLab's endpoint for statuses", { url: "https://gitlab.example.com/api/v4/projects/42/statuses/{{commit}}" }],
])("%s gets the allowlist, unless it has errors: full", async (_, webhook) => {
  for (const fields of [{}, { errors: "full" }]) {
    await using it = await start({ visibility: "private", destinations: [] });
    it.stage.readSecret = () => "https://api.github.com/repos/acme/house/releases";
    await it.stage.notify("team", { destinations: [{ name: "hook", ...fields, webhook }] });
    await it.change({ kind: "applyFails", message: `cannot connect to ${internal}` });
    expect(plain(it.stage.webhooks.join())).toContain(`cannot connect to ${"errors" in fields ? internal : "[withheld]"}`);
    expect(it.stage.webhooks.join().includes("corp")).toBe("errors" in fields);
  }
});
