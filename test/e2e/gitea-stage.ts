import type { NotificationStatus } from "../../src/kubernetes/notification-status.ts";
import { apply } from "./servers/control-plane/apply.ts";
import { Fleet } from "../../simulator/world/fleet.ts";
import { fleetObjectsIn } from "../../simulator/world/fleet-objects.ts";
import { fastTimings } from "../../simulator/world/fleet-timings.ts";
import type { Files } from "../../simulator/world/git-repository.ts";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { seededRandom } from "../../simulator/world/seeded-random.ts";
import { GiteaRepository } from "./servers/gitea/gitea-repository.ts";
import { RealGitea } from "./servers/gitea/real-gitea.ts";
import { MirroredObjects } from "./mirrored-objects.ts";
import { Stage } from "./stage.ts";

const namespace = "fleet-default";

type Served = Pick<GiteaRepository, "url" | "git" | "heads" | "trees">;

/** A real API server and a real Gitea, with a simulated Fleet that deploys Gitea's repositories (see `treeOfFiles`). */
export class GiteaStage {
  /** Has the API server, the receiver of webhooks, and `startProduct`. */
  readonly stage: Stage;
  readonly gitea: RealGitea;
  readonly #repositories = new Map<string, Served>();
  readonly #mirrored: MirroredObjects;
  readonly #fleet: Fleet;
  readonly #timer: NodeJS.Timeout;

  private constructor(stage: Stage, gitea: RealGitea) {
    this.stage = stage;
    this.gitea = gitea;
    this.#mirrored = new MirroredObjects(stage.client, namespace);
    this.#fleet = new Fleet({
      startMs: Date.now(),
      git: {
        head: (repo, branch) => this.#repositories.get(repo)?.heads.get(branch) ?? null,
        tree: (repo, sha) => this.#repositories.get(repo)?.trees.get(sha) ?? null,
      },
      timings: fastTimings,
      objects: fleetObjectsIn(this.#mirrored.objects, () => Date.now()),
      random: seededRandom(7),
    });
    this.#timer = setInterval(() => this.#fleet.advance(Date.now()), 10);
  }

  /** `clusters` has the labels of each cluster, by its name. */
  static async start(clusters: Readonly<Record<string, Readonly<Record<string, string>>>>): Promise<GiteaStage> {
    const stage = await Stage.start();
    const gitea = await RealGitea.start().catch(async (error: unknown) => {
      await stage.stop();
      throw error;
    });
    const made = new GiteaStage(stage, gitea);
    for (const [name, labels] of Object.entries(clusters)) made.fleet.addCluster({ name, labels });
    await made.#mirrored.written();
    await made.#create(`/api/v1/namespaces/${namespace}/secrets`, {
      metadata: { name: "gitea", labels: { "signalman.dev/secret": "true" } },
      stringData: { ...gitea.tokens, wrong: "expired" },
    });
    return made;
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer);
    await Promise.allSettled([this.#mirrored.written(), ...[...this.#repositories.values()].map((it) => it.git.close())]);
    await Promise.all([this.stage.stop(), this.gitea.stop()]);
  }

  /** Fleet at the current time, for a test that changes it or its clusters. */
  get fleet(): Fleet {
    this.#fleet.advance(Date.now());
    return this.#fleet;
  }

  /** Creates another workspace, with one cluster. */
  async addWorkspace(name: string): Promise<void> {
    this.#mirrored.objects.create(kinds.namespace, { metadata: { name } }, { nowMs: Date.now() });
    this.fleet.addCluster({ namespace: name, name: "sandbox", labels: {} });
    await this.#mirrored.written();
  }

  /** Creates acme/<name>, by default with the bundle "app". The caller adds GitRepos for its `url`. */
  async repository(name: string, files: Files = { "app/fleet.yaml": "" }): Promise<GiteaRepository> {
    const repository = await GiteaRepository.create(this.gitea, name, files);
    this.serve(repository);
    return repository;
  }

  /** Lets Fleet read a repository, which may be on another host. */
  serve(repository: Served): void {
    this.#repositories.set(repository.url, repository);
  }

  /** The fields of a `gitea` destination that specify the server and the token. */
  account(key: keyof RealGitea["tokens"] | "wrong" = "signalman") {
    return { apiUrl: this.gitea.url, auth: { tokenSecretRef: { name: "gitea", key } } };
  }

  /** Creates or replaces a Notification. */
  async notify(name: string, spec: object): Promise<void> {
    const body = { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata: { name, namespace }, spec };
    const answer = await apply(this.stage.client, body, { dryRun: false });
    if (answer.code >= 300) throw new Error(JSON.stringify(answer.body));
  }

  /** A condition of a Notification, like "False Unauthorized: …"; "" if it has none. */
  async condition(name: string, type: "Ready" | "Delivering", inNamespace = namespace): Promise<string> {
    const notifications = `/apis/signalman.dev/v1alpha1/namespaces/${inNamespace}/notifications`;
    const { body } = await this.stage.client.request("GET", `${notifications}/${name}`);
    const found = (body as { status?: NotificationStatus }).status?.conditions.find((it) => it.type === type);
    return found === undefined ? "" : `${found.status} ${found.reason}: ${found.message}`;
  }

  async #create(path: string, body: object): Promise<void> {
    const answer = await this.stage.client.request("POST", path, { body });
    if (answer.code !== 201) throw new Error(JSON.stringify(answer.body));
  }
}
