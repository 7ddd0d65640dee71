import { KubernetesError } from "../kubernetes-error.ts";

/** The operator's file with the token or the kubeconfig is missing or wrong. */
export class AccessFileError extends Error {}

/** Only the first two mean that access is lost. A cluster may be offline, or be left out of the kubeconfig on purpose. */
export type WorkloadReadFailure = "credentials" | "forbidden" | "other";

export function classifyReadFailure(error: unknown): WorkloadReadFailure {
  if (error instanceof AccessFileError) return "credentials";
  if (!(error instanceof KubernetesError)) return "other";
  if (error.status === 401 || error.reason === "NoCredentials") return "credentials";
  return error.status === 403 ? "forbidden" : "other";
}
