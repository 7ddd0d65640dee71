import { fleetKinds } from "../../simulator/world/fleet-objects.ts";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import type { KubernetesObject } from "../../simulator/world/kubernetes-object.ts";
import { KubernetesObjects } from "../../simulator/world/kubernetes-objects.ts";
import type { ApiClient } from "./contract/api-client.ts";
import { ObjectPlayer } from "./object-player.ts";

/** Owners come before what they own. */
const mirroredKinds = Object.values(fleetKinds).filter((it) => it.kind !== "Namespace");

/** The objects of a simulated Fleet. Each write is repeated on a real API server, in order for each GitRepo. */
export class MirroredObjects {
  readonly objects: KubernetesObjects;
  readonly #client: ApiClient;
  #player: ObjectPlayer;
  readonly #lanes = new Map<string, Promise<void>>();
  /** The number of writes that have not reached the API server yet. */
  waiting = 0;

  constructor(client: ApiClient, namespace: string) {
    this.#client = client;
    this.#player = new ObjectPlayer(client, 0);
    this.objects = new KubernetesObjects({ nowMs: Date.now() });
    this.objects.create(kinds.namespace, { metadata: { name: namespace } }, { nowMs: Date.now() });
    this.objects.subscribe(({ type, kind, object }) => {
      if (!mirroredKinds.some((it) => it.kind === kind.kind)) return;
      const lane = laneOf(object);
      this.waiting += 1;
      this.#lanes.set(lane, this.#play(this.#lanes.get(lane), { ms: 0, type, object: structuredClone(object) }));
    });
  }

  /** Resolves when all writes so far have reached the API server. Rejects if the server rejected one of them. */
  async written(): Promise<void> {
    await Promise.all(this.#lanes.values());
  }

  /** Pauses the writes while `empty` empties the API server, then creates every object again, with a new uid. */
  async recreate(empty: () => Promise<void>): Promise<void> {
    const objects = structuredClone(mirroredKinds.flatMap((kind) => this.objects.list(kind).items));
    const recreated = (async () => {
      await this.written();
      await empty();
      this.#player = new ObjectPlayer(this.#client, 0);
      for (const object of objects) await this.#player.play({ ms: 0, type: "ADDED", object });
    })();
    for (const lane of this.#lanes.keys()) this.#lanes.set(lane, recreated);
    await recreated;
  }

  async #play(before: Promise<void> | undefined, change: Parameters<ObjectPlayer["play"]>[0]): Promise<void> {
    await before;
    await this.#player.play(change);
    this.waiting -= 1;
  }

  /** The API server's uid of a GitRepo; "" if there is none. */
  uidOf(namespace: string, gitRepo: string): string {
    const object = this.objects.find(kinds.gitRepo, { namespace, name: gitRepo });
    return this.#player.uids.get(object?.metadata.uid ?? "") ?? "";
  }
}

/** The writes of one GitRepo share a queue, and so do the writes of all clusters. */
function laneOf({ kind, metadata }: KubernetesObject): string {
  if (kind === "GitRepo") return metadata.name;
  const owner = metadata.ownerReferences?.find((it) => it.kind === "GitRepo");
  return owner?.name ?? metadata.labels?.["fleet.cattle.io/repo-name"] ?? "";
}
