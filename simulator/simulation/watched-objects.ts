import { type ProjectOptions, projectObject } from "../../src/core/fleet/project.ts";
import type { RecordChange, FleetKind } from "../../src/core/fleet/record.ts";
import { isSameValue } from "../../src/core/fleet/same-record.ts";
import { readSecretAccess } from "../../src/kubernetes/versions/secret-access.ts";
import { timestamp } from "../world/fleet-model.ts";
import type { FleetObjectKind, FleetObjects, WrittenObject } from "../world/fleet-objects.ts";
import type { KubernetesObject, ObjectInput } from "../world/kubernetes-object.ts";
import type { SimulatedWatch } from "./simulated-watch.ts";

const watchedKinds: readonly string[] = [
  "GitRepo",
  "Job",
  "Bundle",
  "BundleDeployment",
  "Cluster",
  "ClusterGroup",
] satisfies FleetKind[];

/** Fleet's objects on the API server, and their watches. */
export class WatchedObjects implements FleetObjects {
  readonly #objects = new Map<string, KubernetesObject>();
  readonly #watches: SimulatedWatch[] = [];
  readonly #nowMs: () => number;
  readonly #uidPrefix: string;
  #counter = 0;
  /** Most worlds have no versions in their Bundles. */
  projectOptions: ProjectOptions = { readContent: readSecretAccess };

  /** Each uid begins with `uidPrefix`, so that one process can watch two sets of objects. */
  constructor(nowMs: () => number, uidPrefix = "u") {
    this.#uidPrefix = uidPrefix;
    this.#nowMs = nowMs;
  }

  /** Subscribes the watch to all later changes. */
  join(watch: SimulatedWatch): void {
    this.#watches.push(watch);
  }

  /** Lists all watched objects in their current state. */
  list(): readonly RecordChange[] {
    return [...this.#objects.values()].flatMap((object): RecordChange[] => {
      const record = projectObject(object, this.projectOptions);
      return record === null ? [] : [{ kind: "put", record }];
    });
  }

  /** The number of faults in all watches. */
  get disturbances(): number {
    return this.#watches.reduce((sum, it) => sum + it.disturbances, 0);
  }

  /** The uid of a GitRepo; "" if there is none. */
  uidOf(gitRepo: string): string {
    return [...this.#objects.values()].find((it) => it.kind === "GitRepo" && it.metadata.name === gitRepo)?.metadata.uid ?? "";
  }

  find(kind: FleetObjectKind, identity: { namespace: string; name: string }): KubernetesObject | undefined {
    return this.#objects.get(keyOf(kind, identity));
  }

  put(kind: FleetObjectKind, object: WrittenObject): KubernetesObject {
    const key = keyOf(kind, object);
    const current = this.#objects.get(key);
    const next = current === undefined ? this.#created(kind, object) : changed(current, object);
    return this.#write(key, next);
  }

  putStatus(kind: FleetObjectKind, identity: { namespace: string; name: string }, status: unknown): KubernetesObject {
    const key = keyOf(kind, identity);
    const current = this.#objects.get(key);
    if (current === undefined) throw new Error(`no ${key} to write a status of`);
    // As on an API server, an update that changes nothing causes no write and no watch event.
    if (isSameValue(current.status, status)) return current;
    return this.#write(key, { ...current, status });
  }

  remove(kind: FleetObjectKind, identity: { namespace: string; name: string }): void {
    const key = keyOf(kind, identity);
    const current = this.#objects.get(key);
    if (current === undefined) return;
    const { metadata } = current;
    if ((metadata.finalizers ?? []).length === 0) return this.#forget(key, current);
    const deletionTimestamp = timestamp(this.#nowMs());
    this.#write(key, { ...current, metadata: { ...metadata, deletionTimestamp, generation: (metadata.generation ?? 1) + 1 } });
  }

  #created(kind: FleetObjectKind, object: WrittenObject): KubernetesObject {
    this.#counter += 1;
    const creationTimestamp = timestamp(this.#nowMs());
    const metadata = {
      ...metadataOf(object),
      uid: `${this.#uidPrefix}${this.#counter}`,
      resourceVersion: "0",
      generation: 1,
      creationTimestamp,
    };
    return {
      apiVersion: "fleet.cattle.io/v1alpha1",
      kind,
      metadata,
      ...(object.spec === undefined ? {} : { spec: object.spec }),
    };
  }

  /** Stores the object, or removes it if it is being deleted and has no finalizer left. */
  #write(key: string, object: KubernetesObject): KubernetesObject {
    const { metadata } = object;
    if (metadata.deletionTimestamp !== undefined && (metadata.finalizers ?? []).length === 0) {
      this.#forget(key, object);
      return object;
    }
    this.#counter += 1;
    const written = { ...object, metadata: { ...metadata, resourceVersion: String(this.#counter) } };
    this.#objects.set(key, written);
    const record = projectObject(written, this.projectOptions);
    if (record !== null) this.#tell(object.kind, { kind: "put", record });
    return written;
  }

  #forget(key: string, { kind, metadata }: KubernetesObject): void {
    this.#objects.delete(key);
    if (watchedKinds.includes(kind)) this.#tell(kind, { kind: "remove", recordKind: kind as FleetKind, uid: metadata.uid });
  }

  #tell(kind: string, change: RecordChange): void {
    for (const watch of this.#watches) watch.see(kind, change);
  }
}

function keyOf(kind: string, { namespace, name }: { namespace: string; name: string }): string {
  return `${kind}/${namespace}/${name}`;
}

function metadataOf({ namespace, name, labels, annotations, finalizers, owner }: WrittenObject): NonNullable<
  ObjectInput["metadata"]
> & {
  name: string;
} {
  return {
    name,
    namespace,
    ...(labels === undefined ? {} : { labels }),
    ...(annotations === undefined ? {} : { annotations }),
    ...(finalizers === undefined ? {} : { finalizers }),
    ...(owner === undefined ? {} : { ownerReferences: [ownerOf(owner)] }),
  };
}

function ownerOf({ apiVersion, kind, metadata: { name, uid } }: KubernetesObject) {
  return { apiVersion, kind, name, uid, controller: true };
}

/** A changed spec increments the generation, as on an API server. */
function changed(current: KubernetesObject, object: WrittenObject): KubernetesObject {
  const isSame = object.spec === undefined || JSON.stringify(current.spec) === JSON.stringify(object.spec);
  const generation = (current.metadata.generation ?? 1) + (isSame ? 0 : 1);
  const metadata = { ...current.metadata, ...metadataOf(object), generation };
  return { ...current, metadata, ...(object.spec === undefined ? {} : { spec: object.spec }) };
}
