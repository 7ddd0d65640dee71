import { type RawObject, toObject } from "../../core/fleet/raw-value.ts";
import type { KubernetesClient } from "../client.ts";
import { hasStatus } from "../kubernetes-error.ts";
import { listEach } from "../list-each.ts";
import { type KubernetesAddress, type KubernetesResource, toResourcePath } from "../resource-path.ts";

/** The result if the user may not read something. It must not be confused with "not found". */
export const forbidden = "forbidden";
export type OrForbidden<Value> = Value | typeof forbidden;

/** Only for a caller that reports the missing permission, or that does not depend on the list. */
export function orEmpty(objects: OrForbidden<readonly RawObject[]>): readonly RawObject[] {
  return objects === forbidden ? [] : objects;
}

interface ListFilter {
  readonly namespace?: string;
  readonly labelSelector?: string;
  /** Only the objects for which this returns true are kept. */
  readonly filter?: (object: RawObject) => boolean;
}

/**
 * Reads with the user's own permissions, and only by GET. A 403 returns `forbidden`. Any other failure throws KubernetesError.
 */
export class UserReader {
  readonly client: KubernetesClient;
  readonly signal: AbortSignal;
  readonly #objects = new Map<string, Promise<OrForbidden<RawObject | null>>>();

  constructor(client: KubernetesClient, signal: AbortSignal) {
    this.client = client;
    this.signal = signal;
  }

  /** null if the object or its kind does not exist. Each object is requested once. */
  get(resource: KubernetesResource, address: KubernetesAddress): Promise<OrForbidden<RawObject | null>> {
    const path = toResourcePath(resource, address);
    const read = () =>
      this.client.get(path, { signal: this.signal }).then(toObject, (error: unknown) => toForbiddenOrAbsent(error, null));
    const object = this.#objects.get(path) ?? read();
    this.#objects.set(path, object);
    return object;
  }

  /** Empty if the kind does not exist. */
  async list(
    resource: KubernetesResource,
    { filter = () => true, ...where }: ListFilter = {},
  ): Promise<OrForbidden<readonly RawObject[]>> {
    const kept: RawObject[] = [];
    const onItem = (item: unknown) => void (filter(toObject(item)) && kept.push(toObject(item)));
    try {
      await listEach(this.client, { resource, ...where, onItem }, this.signal);
      return kept;
    } catch (error) {
      return toForbiddenOrAbsent(error, []);
    }
  }
}

function toForbiddenOrAbsent<Absent>(error: unknown, absent: Absent): OrForbidden<Absent> {
  if (hasStatus(error, 403)) return forbidden;
  if (hasStatus(error, 404)) return absent;
  throw error;
}
