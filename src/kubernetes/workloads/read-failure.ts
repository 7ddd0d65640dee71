import { KubernetesError } from "../kubernetes-error.ts";

/** The operator's token or kubeconfig file is missing or invalid. */
export class AccessFileError extends Error {}

/** Only the first two mean that access is lost. A cluster may be offline, or omitted from the kubeconfig on purpose. */
export type WorkloadReadFailure = "credentials" | "forbidden" | "other";

export function classifyReadFailure(error: unknown): WorkloadReadFailure {
  if (error instanceof AccessFileError) return "credentials";
  if (!(error instanceof KubernetesError)) return "other";
  if (error.status === 401 || error.reason === "NoCredentials") return "credentials";
  return error.status === 403 ? "forbidden" : "other";
}
