import { oneLine } from "../core/text/one-line.ts";
import { KubernetesError } from "../kubernetes/kubernetes-error.ts";
import { MissingGitRepoError } from "./missing-git-repo-error.ts";

/** Why a command cannot use the cluster. The codes are stable; docs/reference/troubleshooting.md explains exactly these. */
export const clusterProblemCodes = [
  "ClusterCredentials",
  "ClusterForbidden",
  "ClusterUnreachable",
  "GitRepoMissing",
  "KindMissing",
] as const;

/** What a command advises, where the usual advice would ask for more rights than it needs. */
interface Remedies {
  readonly forbidden?: string;
  readonly kind?: string;
  /** A call of kubectl that shows whether the cluster can be reached. */
  readonly probe?: string;
}

/** One line for the terminal: the problem, its remedy and its code. Other errors keep their own message. */
export function clusterProblem(error: unknown, remedies: Remedies = {}): string {
  const {
    forbidden = "Ask your cluster administrator for this permission, or use another kubeconfig.",
    probe = "kubectl get gitrepos -A",
  } = remedies;
  if (error instanceof MissingGitRepoError) return coded("GitRepoMissing", error.message);
  if ((error as { name?: unknown }).name === "AbortError") return stopped;
  if (!(error instanceof KubernetesError)) return oneLine(error instanceof Error ? error.message : String(error));
  const { status, reason, message } = error;
  if (reason === "Aborted") return stopped;
  // The message already includes the remedy.
  if (reason === "NoCredentials") return coded("ClusterCredentials", message);
  if (reason === "KindMissing") return coded("KindMissing", `${message}. ${remedies.kind ?? kindRemedy(message)}`);
  if (status === 401) {
    const remedy = "They may have expired. Log in again, as you do for kubectl.";
    return coded("ClusterCredentials", `the cluster rejected the kubeconfig's credentials (401 ${message}). ${remedy}`);
  }
  if (status === 403) return coded("ClusterForbidden", `${message}. ${forbidden}`);
  if (status > 0 && status < 500) return oneLine(message);
  const remedy = `Check that "${probe}" works from here, and that --kubeconfig or KUBECONFIG points to the right cluster.`;
  return coded("ClusterUnreachable", `the cluster cannot be reached: ${message.replace(/^[A-Z]+ \S+: /, "")}. ${remedy}`);
}

const stopped = "interrupted before completion.";

function coded(code: (typeof clusterProblemCodes)[number], message: string): string {
  return `${oneLine(message)} [${code}]`;
}

function kindRemedy(message: string): string {
  return message.includes("signalman.dev")
    ? '"signalman doctor" prints the command that installs Signalman and its CRDs.'
    : "Point --kubeconfig or KUBECONFIG at the cluster that runs the Fleet controllers.";
}
