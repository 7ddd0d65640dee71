import { getErrorMessage } from "../core/text/error-message.ts";
import { toOneLine } from "../core/text/one-line.ts";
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

/** A command's own advice, for cases where the default advice would require more permissions than the command needs. */
interface RemedyOverrides {
  readonly forbidden?: string;
  readonly kind?: string;
  /** A kubectl command that shows whether the cluster is reachable. */
  readonly probe?: string;
}

/** One line for the terminal: the problem, its remedy and its code. Other errors keep their own message. */
export function describeClusterError(error: unknown, remedies: RemedyOverrides = {}): string {
  const {
    forbidden = "Ask your cluster administrator for this permission, or use another kubeconfig.",
    probe = "kubectl get gitrepos -A",
  } = remedies;
  if (error instanceof MissingGitRepoError) return appendCode("GitRepoMissing", error.message);
  if ((error as { name?: unknown }).name === "AbortError") return interruptedMessage;
  if (!(error instanceof KubernetesError)) return toOneLine(getErrorMessage(error));
  const { status, reason, message } = error;
  if (reason === "Aborted") return interruptedMessage;
  // The message already includes the remedy.
  if (reason === "NoCredentials") return appendCode("ClusterCredentials", message);
  if (reason === "KindMissing") return appendCode("KindMissing", `${message}. ${remedies.kind ?? getMissingKindRemedy(message)}`);
  if (status === 401) {
    const remedy = "They may have expired. Log in again, as you do for kubectl.";
    return appendCode("ClusterCredentials", `the cluster rejected the kubeconfig's credentials (401 ${message}). ${remedy}`);
  }
  if (status === 403) return appendCode("ClusterForbidden", `${message}. ${forbidden}`);
  if (status > 0 && status < 500) return toOneLine(message);
  const remedy = `Check that "${probe}" works from here, and that --kubeconfig or KUBECONFIG points to the right cluster.`;
  return appendCode("ClusterUnreachable", `the cluster cannot be reached: ${message.replace(/^[A-Z]+ \S+: /, "")}. ${remedy}`);
}

const interruptedMessage = "interrupted before completion.";

function appendCode(code: (typeof clusterProblemCodes)[number], message: string): string {
  return `${toOneLine(message)} [${code}]`;
}

function getMissingKindRemedy(message: string): string {
  return message.includes("signalman.dev")
    ? '"signalman doctor" prints the command that installs Signalman and its CRDs.'
    : "Point --kubeconfig or KUBECONFIG at the cluster that runs the Fleet controllers.";
}
