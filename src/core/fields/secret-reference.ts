/** One key of one Secret. */
export interface SecretReference {
  /** The Notification's own namespace, unless a ClusterNotification names one. */
  readonly namespace: string;
  readonly name: string;
  readonly key: string;
}

export interface WrittenSecret {
  readonly namespace?: string | undefined;
  readonly name: string;
  readonly key: string;
}

/** Completes a reference to a Secret. `namespace` is the default. */
export function secretOf(written: WrittenSecret, namespace: string): SecretReference {
  return { namespace: written.namespace ?? namespace, name: written.name, key: written.key };
}
