import type { Rule } from "../../core/notification/rule.ts";
import type { KubernetesClient } from "../../kubernetes/client.ts";
import { KubernetesError } from "../../kubernetes/kubernetes-error.ts";
import { describeClusterError } from "../cluster-problem.ts";
import { explainRules } from "./explain-rules.ts";
import type { StageSources } from "../../core/notification/resolving/stages.ts";

/** The rules by which `run` evaluates the GitRepo. There are none before Signalman is installed. */
export async function readActiveRules(
  client: KubernetesClient,
  request: Parameters<typeof explainRules>[1],
  signal: AbortSignal,
): Promise<{ rules: readonly Rule[]; notes: readonly string[]; stageSources?: StageSources }> {
  try {
    const { rules, stageSources } = await explainRules(client, request, signal);
    return { rules: rules.map((it) => it.rule).filter((it) => !it.suspended), notes: [], stageSources };
  } catch (error) {
    if (!(error instanceof KubernetesError)) throw error;
    const note = `This result uses the default settings and no targets, because the Notifications cannot be read: ${describeClusterError(error)}`;
    return { rules: [], notes: error.reason === "KindMissing" ? [] : [note] };
  }
}
