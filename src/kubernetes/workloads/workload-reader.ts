import type { Clock } from "../../clock/clock.ts";
import { sanitizeError } from "../../core/fleet/errors/read-error.ts";
import { sanitizeText } from "../../core/fleet/raw-value.ts";
import { getClusterKey } from "../../core/fleet/record-key.ts";
import { normalizeVersions } from "../../core/fleet/version.ts";
import { limits } from "../../core/limits.ts";
import { getErrorMessage } from "../../core/text/error-message.ts";
import { selectBestFinding, findPodCause } from "../../core/workloads/pod-cause.ts";
import type { WorkloadResult, WorkloadRead } from "../../core/workloads/workload-reads.ts";
import {
  type Workload,
  getField,
  hasOldPods,
  listWorkloadImages,
  isWorkloadObserved,
  listWorkloads,
} from "../../core/workloads/workload.ts";
import type { KubernetesClient, RequestOptions } from "../client.ts";
import { KubernetesError, nullIfNotFound } from "../kubernetes-error.ts";
import { toResourcePath } from "../resource-path.ts";
import { resources } from "../resources.ts";
import { type ClusterClient, type WorkloadRequestContext, getWorkload, listNewestPods } from "./new-pods.ts";
import { type WorkloadReadFailure, classifyReadFailure } from "./read-failure.ts";

/** A cluster that hangs must leave time to try another within the settle time. */
const requestTimeoutMs = 5_000;
/** A cluster that did not respond gets no requests for this long, however many bundles wait for it. */
const unreachableBackoffMs = 8_000;
/** The maximum number of workloads that are read for one bundle. */
const workloadsMax = { cause: 5, images: 12 };

export interface WorkloadReaderOptions {
  readonly management: Pick<KubernetesClient, "get">;
  /** Rejects with the reason if the operator's credentials do not cover the cluster. */
  readonly getClient: (read: WorkloadRead) => Promise<ClusterClient>;
  readonly clock: Clock;
  /** Called when a cluster stops being readable, and when the kind of its failure changes. */
  readonly onProblem?: ((problem: { cluster: string; problem: string }) => void) | undefined;
  /** Called for each read that was tried and failed. */
  readonly onFailure?: ((failure: WorkloadReadFailure) => void) | undefined;
}

/** Reads a bundle's workloads on one cluster. No object leaves this folder: only a cause or the images do. */
export class WorkloadReader {
  readonly #options: WorkloadReaderOptions;
  /** By the cluster's namespace and name. */
  readonly #problems = new Map<
    string,
    { readonly problem: string; readonly failure: WorkloadReadFailure; readonly untilMs: number }
  >();

  constructor(options: WorkloadReaderOptions) {
    this.#options = options;
  }

  /** Never rejects. */
  async read(read: WorkloadRead, signal: AbortSignal): Promise<WorkloadResult> {
    const { clock, onProblem, onFailure } = this.#options;
    const cluster = getClusterKey(read.deployment);
    const { problem: lastProblem = "", untilMs = 0 } = this.#problems.get(cluster) ?? {};
    if (clock.now() < untilMs) return { problem: lastProblem };
    try {
      const result = await this.#inspect(read, { signal, timeoutMs: requestTimeoutMs });
      this.#problems.delete(cluster);
      return result;
    } catch (error) {
      const problem = describeProblem(error);
      const failure = classifyReadFailure(error);
      if (signal.aborted) return { problem };
      onFailure?.(failure);
      if (this.#problems.get(cluster)?.failure !== failure) onProblem?.({ cluster, problem });
      // A 403 or a 404 may be about one namespace only.
      const isClusterWide = error instanceof KubernetesError && error.status !== 403 && error.status !== 404;
      this.#problems.set(cluster, { problem, failure, untilMs: isClusterWide ? clock.now() + unreachableBackoffMs : 0 });
      return { problem };
    }
  }

  async #inspect(read: WorkloadRead, options: RequestOptions): Promise<WorkloadResult> {
    const { purpose, deployment, cluster } = read;
    const context = { client: await this.#options.getClient(read), options };
    // The records do not keep a BundleDeployment's resources, because those would be most of their memory.
    const object = await this.#options.management
      .get(toResourcePath(resources.bundleDeployments, deployment), options)
      .catch(nullIfNotFound)
      .catch((error: unknown) => {
        // An error here comes from the management cluster, and must not count as lost access to the downstream cluster.
        throw new Error(`its BundleDeployment cannot be read: ${getErrorMessage(error)}`);
      });
    if (["spec.deploymentID", "status.appliedDeploymentID"].some((it) => getField(object, it) !== deployment.deploymentId))
      return {};
    const listed = getField(object, purpose === "cause" ? "status.nonReadyStatus" : "status.resources");
    const workloads = listWorkloads(listed).sort(byName).slice(0, workloadsMax[purpose]);
    if (purpose === "images") return await readImages(workloads, context);
    const about = { cluster: cluster.displayName, hasSecretValues: deployment.hasSecretValues === true };
    const causes = await Promise.all(
      workloads.map(async (it) => findPodCause(it, await listNewestPods(it, context), about) ?? []),
    );
    return { cause: selectBestFinding(causes.flat()) };
  }
}

/** The order of an agent's list can differ between clusters. */
function byName(one: Workload, other: Workload): number {
  return `${one.name} ${one.kind}` < `${other.name} ${other.kind}` ? -1 : 1;
}

async function readImages(workloads: readonly Workload[], context: WorkloadRequestContext): Promise<WorkloadResult> {
  const objects = await Promise.all(workloads.map((it) => getWorkload(it, context)));
  const behind = workloads[objects.findIndex((it) => !isWorkloadObserved(it) || hasOldPods(it))];
  if (behind !== undefined)
    return { problem: `${behind.kind} ${behind.namespace}/${behind.name} still has Pods of an older revision.` };
  return { images: normalizeVersions(objects.flatMap(listWorkloadImages)) };
}

const remedies: Readonly<Record<number, string>> = {
  401: "Renew the token.",
  403: "Grant its user the role signalman-workload-reader on that cluster.",
  404: "Check that the credentials are for this cluster.",
};

const credentialsRemedy =
  "Signalman's image does not include credential plugins or your local files. Add a token for this cluster to the kubeconfig. See docs/guide/workloads.md.";

function describeProblem(error: unknown): string {
  const text = sanitizeText(sanitizeError(getErrorMessage(error), false), limits.summaryMax)
    .replaceAll(/\s+/g, " ")
    .replace(/\.?$/, ".");
  if (!(error instanceof KubernetesError)) return text;
  return [text, error.reason === "NoCredentials" ? credentialsRemedy : remedies[error.status]].filter(Boolean).join(" ");
}
