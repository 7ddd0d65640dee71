import { join } from "node:path";
import { startGitHubApi } from "../../simulator/faces/github-api.ts";
import { startWebhookReceiver } from "../../simulator/faces/webhook-receiver.ts";
import { createGitHubWorld, type GitHubWorld } from "../../simulator/world/github.ts";
import { createReceiverWorld, type ReceivedRequest, type ReceiverWorld } from "../../simulator/world/receiver.ts";
import type { ApiClient } from "../e2e/contract/api-client.ts";
import { installCrds } from "../e2e/servers/control-plane/apply.ts";
import { MirroredObjects } from "../e2e/mirrored-objects.ts";
import { PlayedFleet } from "../e2e/played-fleet.ts";
import { administrator, apply, clear, renewClusterUid, root, workspace } from "./cluster.ts";

/** The node's network has this address for everything that is not in the cluster. */
export const outside = "10.99.0.10";

/** A real one-node Kubernetes, and the world around it: a simulated Fleet, a simulated GitHub, a receiver of webhooks. */
export class Stage {
  readonly github: GitHubWorld;
  readonly receiver: ReceiverWorld;
  readonly receiverUrl: string;
  readonly gitHubUrl: string;
  readonly fleet: PlayedFleet;
  readonly client: ApiClient;
  readonly #parts: Parts;

  private constructor(parts: Parts) {
    this.github = parts.github;
    this.receiver = parts.receiver;
    this.fleet = parts.fleet;
    this.client = parts.client;
    this.receiverUrl = parts.receiverFace.url;
    this.gitHubUrl = parts.gitHubFace.url;
    this.#parts = parts;
  }

  static async start(): Promise<Stage> {
    const client = await administrator();
    await reset(client);
    const now = () => Date.now();
    const github = createGitHubWorld({ now });
    const receiver = createReceiverWorld({ now });
    const gitHubFace = await startGitHubApi(github, { host: outside });
    const receiverFace = await startWebhookReceiver(receiver, { host: outside });
    const mirrored = new MirroredObjects(client, workspace);
    const fleet = new PlayedFleet(mirrored.objects, github);
    for (const name of ["berlin", "lisbon"]) fleet.now.addCluster({ name, labels: { city: name } });
    await mirrored.written();
    return new Stage({ client, github, receiver, gitHubFace, receiverFace, mirrored, fleet });
  }

  async stop(): Promise<void> {
    const { client, fleet, mirrored, gitHubFace, receiverFace } = this.#parts;
    fleet.stop();
    await mirrored.written();
    await Promise.all([gitHubFace.close(), receiverFace.close()]);
    await client.close();
  }

  /** Imitates a new cluster into which only Rancher's own backup is restored: every uid is new, and Signalman is missing. */
  async moveRancher(): Promise<void> {
    await this.#parts.mirrored.recreate(async () => {
      await reset(this.client);
      await renewClusterUid();
    });
  }

  /** The content of the Secret `signalman-github-app`: an App's keys, and the URL of this GitHub. */
  get secret(): Readonly<Record<string, string>> {
    const { app, privateKey } = this.github.installations;
    return {
      APP_ID: String(app.id),
      PRIVATE_KEY: privateKey,
      WEBHOOK_SECRET: "secret",
      GITHUB_API_URL: this.gitHubUrl,
    };
  }

  /** Puts a repository with a first commit, its GitRepo and a Notification into the world; returns the commit. */
  async deploy(name: string): Promise<string> {
    const sha = await this.fleet.commit(name);
    this.github.install(`acme/${name}`);
    const destinations = [
      { name: "status", github: { commitStatus: {} } },
      { name: "hook", order: "every", webhook: { url: `${this.receiverUrl}/${name}` } },
    ];
    const spec = { gitRepos: { names: [name] }, timing: { settle: "100ms" }, destinations };
    await apply({ apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata: { name, namespace: workspace }, spec });
    this.fleet.addGitRepo(name);
    return sha;
  }

  /** What GitHub shows on a commit, like "success Deployed to 2/2 clusters"; "" if there is no status. */
  status(name: string, sha: string): string {
    const shown = this.github.latestStatuses(`acme/${name}`, sha).get(`fleet/${workspace}/${name}`);
    return shown === undefined ? "" : `${shown.state} ${shown.description}`;
  }

  /** The webhooks that were accepted for a GitRepo, in order. Duplicates are recognised by their id. */
  hooks(name: string): readonly ReceivedRequest[] {
    const byId = new Map<string | undefined, ReceivedRequest>();
    for (const request of this.receiver.accepted()) {
      const id = request.headers["webhook-id"];
      if (request.path === `/${name}` && !byId.has(id)) byId.set(id, request);
    }
    return [...byId.values()];
  }
}

async function reset(client: ApiClient): Promise<void> {
  await clear(client);
  await installCrds(client, [join(root, "test/e2e/servers/control-plane/fleet-crds.yaml")]);
}

interface Parts {
  readonly client: ApiClient;
  readonly github: GitHubWorld;
  readonly receiver: ReceiverWorld;
  readonly gitHubFace: { close(): Promise<void>; readonly url: string };
  readonly receiverFace: { close(): Promise<void>; readonly url: string };
  readonly mirrored: MirroredObjects;
  readonly fleet: PlayedFleet;
}
