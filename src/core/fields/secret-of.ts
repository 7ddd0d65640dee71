import type { SecretReference, WrittenSecret } from "./secret-reference.ts";

/** Completes a reference to a Secret. `namespace` is the default. */
export function secretOf(written: WrittenSecret, namespace: string): SecretReference {
  return { namespace: written.namespace ?? namespace, name: written.name, key: written.key };
}
