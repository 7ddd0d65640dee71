/**
 * An object as the API server sends it. Only the common fields are typed. `spec`, `status` and `data` are `unknown`, because
 * other programs write them and the reader must check them.
 */
export interface KubernetesObject {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata: KubernetesMetadata;
  readonly spec?: unknown;
  readonly status?: unknown;
  readonly data?: unknown;
}

export interface KubernetesMetadata {
  readonly name: string;
  /** Absent for cluster-scoped kinds. */
  readonly namespace?: string;
  readonly uid: string;
  /** Opaque, except that the newer of two numeric versions is greater. */
  readonly resourceVersion: string;
  readonly generation?: number;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
}

/** Kubernetes' times have no fractions of a second. */
export function toKubernetesTime(ms: number): string {
  return `${new Date(ms).toISOString().slice(0, 19)}Z`;
}
