import { readFileSync } from "node:fs";
import { mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { gunzipSync } from "node:zlib";
import { startGitHubApi } from "../../simulator/faces/github-api.ts";
import { startWebhookReceiver } from "../../simulator/faces/webhook-receiver.ts";
import type { ProductProcess } from "../../simulator/product-process.ts";
import { RecordedHistory } from "../../simulator/world/git-recorded-history.ts";
import { createGitHubWorld, type GitHubWorld } from "../../simulator/world/github.ts";
import { createReceiverWorld, type ReceiverWorld } from "../../simulator/world/receiver.ts";
import { readRecording, type Recording } from "../../src/commands/replay/recording.ts";
import { replayRecording } from "../../src/commands/replay/replay-recording.ts";
import { ApiClient } from "./contract/api-client.ts";
import { apply, installCrds, readManifests } from "./servers/control-plane/apply.ts";
import { type ControlPlane, startControlPlane } from "./servers/control-plane/start.ts";
import { type Played, playRecording } from "./play-recording.ts";
import { type ProductOptions, startProduct } from "./product.ts";

const root = resolve(import.meta.dirname, "../..");
const token = "e2e-token";
const pollMs = 2_000;
const pollsMax = 45;

/** The final result at the receivers: the last status of every commit, and the webhooks in order. */
export interface Reported {
  readonly statuses: Readonly<Record<string, string>>;
  readonly hooks: readonly string[];
}

/** A real API server with Fleet's and Signalman's kinds, and the world around the product: a simulated GitHub and a receiver. */
export class Stage {
  readonly controlPlane: ControlPlane;
  readonly github: GitHubWorld;
  readonly receiver: ReceiverWorld;
  readonly #client: ApiClient;
  readonly #folder: string;
  readonly #faces: readonly { readonly url: string; close(): Promise<void> }[];

  private constructor(
    parts: Pick<Stage, "controlPlane" | "github" | "receiver" | "faces"> & { client: ApiClient; folder: string },
  ) {
    this.#folder = parts.folder;
    this.controlPlane = parts.controlPlane;
    this.github = parts.github;
    this.receiver = parts.receiver;
    this.#client = parts.client;
    this.#faces = parts.faces;
  }

  get faces(): readonly { readonly url: string; close(): Promise<void> }[] {
    return this.#faces;
  }

  static async start(): Promise<Stage> {
    const controlPlane = await startControlPlane();
    const client = new ApiClient(controlPlane);
    const crds = (await readdir(join(root, "deploy/crds"))).map((file) => join(root, "deploy/crds", file));
    await installCrds(client, [join(root, "test/e2e/servers/control-plane/fleet-crds.yaml"), ...crds]);
    for (const file of ["signalman.yaml", "secrets-all-namespaces.yaml"]) {
      for (const manifest of await readManifests(join(root, "deploy", file))) {
        // The tests create namespaces as they go, so the empty role gets what `secrets.namespaces: ["*"]` grants.
        if (manifest.kind === "ClusterRole" && manifest.metadata.name === "signalman-secrets")
          Object.assign(manifest, { rules: [{ apiGroups: [""], resources: ["secrets"], verbs: ["get"] }] });
        const answer = await apply(client, manifest, { dryRun: false });
        if (answer.code >= 300) throw new Error(`${file}: ${JSON.stringify(answer.body)}`);
      }
    }
    const now = () => Date.now();
    const github = createGitHubWorld({ now });
    github.addToken(token, "signalman-bot");
    const receiver = createReceiverWorld({ now });
    const faces = [await startGitHubApi(github), await startWebhookReceiver(receiver)];
    const folder = await mkdtemp(join(tmpdir(), "signalman-e2e-"));
    await writeFile(join(folder, "kubeconfig"), controlPlane.kubeconfigFor(controlPlane.serviceAccountToken), { mode: 0o600 });
    return new Stage({ controlPlane, github, receiver, client, faces, folder });
  }

  async stop(): Promise<void> {
    await Promise.all(this.#faces.map((it) => it.close()));
    await this.#client.close();
    await this.controlPlane.stop();
    await rm(this.#folder, { recursive: true, force: true });
  }

  /** The variables that give the product the permissions that deploy/ grants, and no others. */
  get withOwnRights(): Readonly<Record<string, string>> {
    return { KUBECONFIG: join(this.#folder, "kubeconfig") };
  }

  /** The product has the administrator's permissions, unless `env` has `withOwnRights`. */
  startProduct(
    podUid = "",
    env: Readonly<Record<string, string>> = {},
    more: Pick<ProductOptions, "app" | "flags"> = {},
  ): ProductProcess {
    return startProduct({
      ...more,
      kubeconfigPath: this.controlPlane.kubeconfigPath,
      gitHubUrl: this.gitHubUrl,
      gitHubToken: token,
      podUid,
      env: { REPOSITORY_POLICY: "fleet-*=acme/*", ...env },
    });
  }

  get gitHubUrl(): string {
    return this.#faces[0]?.url ?? "";
  }

  get receiverUrl(): string {
    return this.#faces[1]?.url ?? "";
  }

  get client(): ApiClient {
    return this.#client;
  }

  /** Creates a recording's repository on GitHub, and its Notification in the cluster, with timing scaled to the replay speed. */
  async prepare(recording: Recording, speed: number): Promise<RecordedHistory> {
    const { namespace, gitrepo, git } = recording.meta;
    const history = new RecordedHistory(git, {});
    await this.github.createRepository(`acme/${gitrepo}`, { history });
    await this.#client.request("POST", "/api/v1/namespaces", { body: { metadata: { name: namespace } } });
    const path = `/apis/signalman.dev/v1alpha1/namespaces/${namespace}/notifications`;
    const seconds = (whole: number) => `${Math.round((whole * 1_000) / speed)}ms`;
    const spec = {
      gitRepos: { names: [gitrepo] },
      timing: { settle: seconds(15), errorGrace: seconds(180), notReadyDeadline: seconds(600) },
      destinations: destinations(`${this.receiverUrl}/${gitrepo}`),
    };
    const body = { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata: { name: gitrepo }, spec };
    const answer = await this.#client.request("POST", path, { body });
    if (answer.code !== 201) throw new Error(JSON.stringify(answer.body));
    return history;
  }

  /** Replays a recording at the given speed, including its pushes to the branch. */
  async play(
    recording: Recording,
    { file, history, speed }: { file: string; history: RecordedHistory; speed: number },
  ): Promise<Played> {
    const acts = pushes(file).map(({ ms, sha }) => ({ ms, run: () => history.setBranch("main", sha) }));
    return await playRecording(this.controlPlane, recording, { speed, acts });
  }

  /**
   * Continues polling after a recording ends, as Fleet would, until `isDone`. A process that missed a Job relies on later polls
   * instead, and the recording may have none left.
   */
  async pollUntil({ meta: { namespace, gitrepo } }: Recording, isDone: () => boolean): Promise<void> {
    const path = `/apis/fleet.cattle.io/v1alpha1/namespaces/${namespace}/gitrepos/${gitrepo}`;
    for (let polls = 0; polls < pollsMax && !isDone(); polls += 1) {
      const lastMs = Date.parse((await this.#client.get(path)).body.status.lastPollingTriggered);
      const lastPollingTriggered = new Date(lastMs + pollMs).toISOString().replace(".000", "");
      const answer = await this.#client.patch(`${path}/status`, { status: { lastPollingTriggered } });
      if (answer.code !== 200) throw new Error(JSON.stringify(answer.body));
      await delay(pollMs);
    }
  }

  /** The statuses and webhooks that the product has sent so far for a recording's repository. */
  reported(recording: Recording): Reported {
    const { gitrepo, git } = recording.meta;
    const statuses: Record<string, string> = {};
    for (const { sha } of git) {
      const [newest] = this.github.statuses(`acme/${gitrepo}`, sha);
      if (newest !== undefined) statuses[sha] = `${newest.state} ${newest.description}`;
    }
    return { statuses, hooks: this.hooks(recording).map((it) => hookOf(it.body)) };
  }

  /** The webhooks about a recording that got a 2xx response. Each id appears once, because the id identifies a duplicate. */
  hooks({ meta: { gitrepo } }: Recording): readonly { id: string; sequence: number; body: string }[] {
    const byId = new Map<string, { id: string; sequence: number; body: string }>();
    for (const { path, headers, body } of this.receiver.accepted()) {
      const id = headers["webhook-id"] ?? "";
      if (path !== `/${gitrepo}`) continue;
      const before = byId.get(id);
      if (before !== undefined && before.body !== body) throw new Error(`${id} came with two bodies`);
      if (before === undefined) byId.set(id, { id, sequence: Number(headers["signalman-sequence"]), body });
    }
    return [...byId.values()];
  }

  /** Commits that have the same status twice in a row. */
  repeatedStatuses({ meta: { gitrepo, git } }: Recording): readonly string[] {
    return git.flatMap(({ sha }) => {
      const texts = this.github.statuses(`acme/${gitrepo}`, sha).map((it) => `${it.state} ${it.description}`);
      return texts.some((text, index) => text === texts[index + 1]) ? [`${sha}: ${texts.join(" | ")}`] : [];
    });
  }
}

/** The final statuses and the webhooks that `replay` predicts for a recording. */
export async function expected(recording: Recording): Promise<Reported> {
  const { namespace, git } = recording.meta;
  const statuses: Record<string, string> = {};
  const hooks: string[] = [];
  const spec = {
    // The grace is set, as in `prepare`: by default, some errors fail sooner.
    timing: { errorGrace: "3m" },
    destinations: destinations("https://hooks.example.com/x"),
  };
  const notification = { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata: { name: "n", namespace }, spec };
  await replayRecording({ recording, commits: git, notifications: [notification] }, ({ destination, request }) => {
    const body = request.body as { state: string; description: string };
    if (destination === "status") statuses[request.url.split("/").at(-1) ?? ""] = `${body.state} ${body.description}`;
    else hooks.push(hookOf(JSON.stringify(request.body)));
  });
  return { statuses, hooks };
}

/**
 * A recording in its own workspace, so that many can be replayed concurrently: the originals all use `fleet-default` and clusters
 * d1 to d3.
 */
export async function readTestRecording(name: string): Promise<{ recording: Recording; file: string }> {
  const file = join(root, "test/recordings", `${name}.jsonl.gz`);
  const recording = await readRecording(file);
  const workspace = `fleet-${recording.meta.gitrepo}`;
  return { file, recording: JSON.parse(JSON.stringify(recording).replaceAll("fleet-default", workspace)) as Recording };
}

function destinations(url: string): unknown[] {
  return [
    { name: "status", github: { commitStatus: { scope: "gitRepo" } } },
    { name: "hook", webhook: { url } },
  ];
}

/** A summary of a webhook, like "GitRepoReady 51b68556". */
function hookOf(body: string): string {
  const { type, data } = JSON.parse(body) as { type: string; data: { commit: string | { sha: string } } };
  return `${type} ${typeof data.commit === "string" ? data.commit : data.commit.sha}`;
}

/** The time at which each commit became the branch's head. */
function pushes(file: string): { ms: number; sha: string }[] {
  const lines = gunzipSync(readFileSync(file))
    .toString("utf8")
    .split("\n")
    .filter((line) => line !== "");
  return lines.flatMap((line) => {
    const { ms, act, sha } = JSON.parse(line) as { ms?: number; act?: string; sha?: string };
    return ms !== undefined && act !== undefined && sha !== undefined && act.includes("pushed") ? [{ ms, sha }] : [];
  });
}
