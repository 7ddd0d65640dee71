import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import { startGitHubApi } from "../../../simulator/faces/github-api.ts";
import { RecordedHistory } from "../../../simulator/world/git-recorded-history.ts";
import { createGitHubWorld } from "../../../simulator/world/github.ts";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { KubernetesObjects } from "../../../simulator/world/kubernetes-objects.ts";
import { projectObject } from "../../../src/core/fleet/project.ts";
import type { HttpRequest } from "../../../src/http/request.ts";
import { PlayedFleet, repoOf } from "../../e2e/played-fleet.ts";
import { FaultyNetwork, type KnownAnswers } from "../../stories/failing-requests/faulty-network.ts";
import { Reporting } from "../../stories/failing-requests/reporting.ts";

const page = resolve(import.meta.dirname, "story.md");
const at = { namespace: "fleet-default", nowMs: Date.UTC(2026, 10, 23, 12) };

const answers: KnownAnswers = new Map();
const reporting = new Reporting(new FaultyNetwork(null, { known: answers, host: fetch }), at.nowMs);
const objects = new KubernetesObjects(at);
// Octokit signs an App's requests with the real time.
const github = createGitHubWorld({ now: Date.now });
const fleet = new PlayedFleet(objects, github, reporting.clock);
const received: HttpRequest[] = [];
let api: Awaited<ReturnType<typeof startGitHubApi>>;

beforeAll(async () => {
  api = await startGitHubApi(github);
  const { app, privateKey } = github.installations;
  await github.createRepository("acme/shop", { history: new RecordedHistory([], {}) });
  github.install("acme/shop", { ...app.permissions, contents: "write" });
  await reporting.start(
    { gitHubApiUrl: api.url, appId: app.id, privateKey },
    {
      http: async (request) => (received.push(request), { status: 204, headers: {}, body: "" }),
      readSecret: async ({ name }) => `${name}-token`,
    },
  );
  objects.subscribe(({ type, object }) => {
    const record = projectObject(object);
    if (record === null) return;
    const removal = { kind: "remove", recordKind: record.kind, uid: record.uid } as const;
    reporting.feed({ kind: "fleet", change: type === "DELETED" ? removal : { kind: "put", record } });
  });
  objects.create(kinds.namespace, { metadata: { name: at.namespace } }, { nowMs: at.nowMs });
  objects.create(kinds.clusterGroup, { metadata: { name: "prod" }, spec: { selector: { matchLabels: { stage: "prod" } } } }, at);
  fleet.now.addCluster({ name: "dev", labels: { env: "dev" } });
  for (const name of ["staging", "prod-1", "prod-2"]) fleet.now.addCluster({ name, labels: { stage: name.replace(/-.*/, "") } });
});
afterAll(async () => {
  reporting.stop();
  await api?.close();
  await github.close();
});

/** Advances the time for Fleet and Signalman. The default is longer than every grace period. */
async function pass(minutes = 5): Promise<void> {
  // The branch may have moved.
  answers.clear();
  const { clock } = reporting;
  const endMs = clock.now() + minutes * 60_000;
  while (clock.now() < endMs) await reporting.pass(Math.min(fleet.now.nextMs, endMs) - clock.now());
}

function shown({ url, headers, body }: HttpRequest): string {
  const { type, data, ...template } = JSON.parse(body) as { type?: string; data?: { summary: string } };
  const words = type === undefined ? JSON.stringify(template) : `${type}: ${data?.summary}`;
  return [url, headers["authorization"] ?? [], words].flat().join(" · ");
}

function statusesOf(sha: string): string[] {
  return [...github.latestStatuses("acme/shop", sha)].map(([name, it]) => `${name}: ${it.state}, ${it.description}`).toSorted();
}

function checksAndDeploymentsOf(sha: string): string[] {
  const { checkRuns, deployments } = github.repository("acme/shop");
  return [
    ...checkRuns.list(sha).map((it) => `check run ${it.name}: ${it.conclusion ?? it.status}, ${it.title}`),
    ...deployments
      .list({ sha, task: null, environment: null })
      .map((it) => `deployment to ${it.environment}: ${it.statuses[0]?.state}, ${it.statuses[0]?.description}`),
  ].toSorted();
}

/** Runs the page, and replaces each block with the actual output. */
class Page {
  #text = readFileSync(page, "utf8");
  #position = 0;

  get text(): string {
    return this.#text;
  }

  /** The text of the next block of this kind. */
  next(info: string): { readonly text: string; readonly start: number } {
    const fence = `\n\`\`\`${info}\n`;
    const at = this.#text.indexOf(fence, this.#position);
    if (at < 0) throw new Error(`test/repository/docs/story.md has no further block "${info}"`);
    const start = at + fence.length;
    this.#position = this.#text.indexOf("```", start);
    return { text: this.#text.slice(start, this.#position), start };
  }

  /** Advances the time, and writes the webhooks received since the last block. */
  async hears(): Promise<void> {
    await pass();
    this.#write(this.next("text story"), received.splice(0).toSorted(byStream).map(shown));
  }

  /** Writes the commit's statuses, and then its check runs and deployments. */
  shows(sha: string): void {
    this.#write(this.next("text statuses"), statusesOf(sha));
    this.#write(this.next("text github"), checksAndDeploymentsOf(sha));
  }

  #write({ text, start }: { text: string; start: number }, lines: readonly string[]): void {
    const now = lines.map((it) => `${it}\n`).join("");
    this.#text = this.#text.slice(0, start) + now + this.#text.slice(start + text.length);
    this.#position = start + now.length;
  }
}

/** Order is guaranteed only within one stream. */
function byStream(...requests: readonly [HttpRequest, HttpRequest]): number {
  const [one = "", other = ""] = requests.map(({ url, headers }) => `${url} ${headers["signalman-stream"]}`);
  return Number(one > other) - Number(one < other);
}

test("test/repository/docs/story.md shows the real messages about a GitRepo, its bundles and its clusters, in three stages", async () => {
  const story = new Page();
  const object = objects.create(kinds.notification, parse(story.next("yaml story").text), at);
  reporting.feed(
    { kind: "notification", change: { kind: "put", object } },
    { kind: "synced" },
    { kind: "watched", span: { fromMs: at.nowMs, untilMs: Infinity } },
  );
  await pass();

  await fleet.commit("shop");
  fleet.now.addGitRepo({ name: "shop", repo: repoOf("shop") });
  await story.hears();

  const message = 'Deployment.apps "web" is invalid: spec.selector: field is immutable';
  const broken = await fleet.commit("shop", { kind: "applyFails", message, clusters: ["prod-2"] });
  await story.hears();
  story.shows(broken);

  const mended = await fleet.commit("shop");
  await story.hears();
  const marks = ["fleet/fleet-default/shop (STAGE)", "check run fleet/fleet-default/shop (STAGE) rollout", "deployment to STAGE"];
  const counts = Object.entries({ dev: "1/1", prod: "2/2", staging: "1/1" });
  expect([...statusesOf(mended), ...checksAndDeploymentsOf(mended)]).toEqual(
    marks.flatMap((mark) =>
      counts.map(([stage, count]) => `${mark.replace("STAGE", stage)}: success, Deployed to ${count} clusters`),
    ),
  );
  const { dispatches } = github.repository("acme/shop");
  expect(dispatches.filter(({ payload }) => JSON.stringify(payload).includes(mended))).toHaveLength(3);

  const edited = { gitRepo: "shop", path: "app", cluster: "staging" };
  fleet.now.setWhole(edited, false);
  await pass();
  fleet.now.setWhole(edited, true);
  await story.hears();

  fleet.now.setClusterOnline("dev", false);
  await pass(50);
  fleet.now.setClusterOnline("dev", true);
  await story.hears();

  fleet.now.removeGitRepo("shop");
  await story.hears();
  expect(github.violations).toEqual([]);
  await expect(story.text).toMatchFileSnapshot(page);
});
