import type { WatchedObjects } from "../../../simulator/simulation/watched-objects.ts";
import { type DownstreamObject, downstreamAnswer, downstreamObjects } from "../../../simulator/world/downstream-objects.ts";
import type { Fleet } from "../../../simulator/world/fleet.ts";
import type { Clock } from "../../../src/clock/clock.ts";
import type { WorkloadAccess } from "../../../src/core/workloads/access.ts";
import type { WorkloadRead } from "../../../src/core/workloads/workload-reads.ts";
import type { Actor } from "../../../src/engine/actor.ts";
import { KubernetesError } from "../../../src/kubernetes/kubernetes-error.ts";
import type { KubernetesObject } from "../../../src/kubernetes/kubernetes-object.ts";
import type { ClusterClient } from "../../../src/kubernetes/workloads/new-pods.ts";
import { WorkloadReader } from "../../../src/kubernetes/workloads/workload-reader.ts";

export const everyCluster: WorkloadAccess = { workspaces: ["fleet-default"], rancherUrl: "", covers: () => true };

/** A client for a cluster with these objects, without sockets. */
export function clientWith(objectsIn: (namespace: string) => readonly DownstreamObject[]): ClusterClient {
  const get: ClusterClient["get"] = async (path, { query = {} }) => {
    const answer = downstreamAnswer(
      new URL(`https://cluster.test${path}?labelSelector=${query["labelSelector"] ?? ""}`),
      objectsIn,
    );
    if (answer === undefined) throw new KubernetesError({ status: 404, reason: "NotFound", message: `${path} not found` });
    return answer as KubernetesObject;
  };
  return {
    get,
    async list(path, options) {
      ((await get(path, options)) as unknown as { items: unknown[] }).items.forEach(options.onItem);
      return { resourceVersion: "1", continueToken: "" };
    },
  };
}

/** The clusters of a simulated Fleet, and Signalman's reader for them. */
export class Downstream {
  readonly access: WorkloadAccess | undefined;
  readonly reader: WorkloadReader;
  /** The cluster of each request. */
  readonly requested: string[] = [];
  refusing: readonly string[] = [];
  /** If true, no read completes, not even with a timeout. */
  hangs = false;
  /** Replaces the objects of every cluster. */
  objects: readonly DownstreamObject[] | undefined;

  constructor({
    fleet,
    objects,
    clock,
    access,
  }: {
    fleet: Fleet;
    objects: WatchedObjects;
    clock: Clock;
    access: WorkloadAccess | undefined;
  }) {
    const get = async (path: string) => {
      const [namespace = "", , name = ""] = path.split("/").slice(-3);
      return objects.find("BundleDeployment", { namespace, name }) as KubernetesObject;
    };
    const getClient = async ({ cluster: { name } }: WorkloadRead) =>
      clientWith((namespace) => {
        this.requested.push(name);
        if (this.refusing.includes(name)) throw new KubernetesError({ status: 403, reason: "Forbidden", message: "forbidden" });
        return this.objects ?? downstreamObjects(fleet, name, namespace);
      });
    this.access = access;
    this.reader = new WorkloadReader({ management: { get }, getClient, clock });
  }

  /** A virtual clock is paused during an effect, so a hanging read is simulated by never returning its result to the core. */
  around(actor: Actor): Actor {
    const perform = actor.perform.bind(actor);
    actor.perform = (effect, state) =>
      this.hangs && effect.kind === "readWorkloads" ? Promise.resolve(null) : perform(effect, state);
    return actor;
  }
}
