/** One key of one Secret. */
export interface SecretReference {
  /** The Notification's own namespace, unless a ClusterNotification specifies one. */
  readonly namespace: string;
  readonly name: string;
  readonly key: string;
}

export interface SecretRefSpec {
  readonly namespace?: string | undefined;
  readonly name: string;
  readonly key: string;
}

/** Completes a reference to a Secret. `namespace` is the default. */
export function toSecretReference(spec: SecretRefSpec, namespace: string): SecretReference {
  return { namespace: spec.namespace ?? namespace, name: spec.name, key: spec.key };
}
