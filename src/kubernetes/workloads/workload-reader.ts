import type { Clock } from "../../clock/clock.ts";
import { safeText } from "../../core/fleet/errors/read-error.ts";
import { textOf } from "../../core/fleet/raw-value.ts";
import { clusterKeyOf } from "../../core/fleet/record-key.ts";
import { listedVersions } from "../../core/fleet/version.ts";
import { limits } from "../../core/limits.ts";
import { mostTelling, podCauseOf } from "../../core/workloads/pod-cause.ts";
import type { WorkloadAnswer, WorkloadRead } from "../../core/workloads/workload-reads.ts";
import { type Workload, fieldOf, hasOldPods, imagesOf, isObserved, workloadsIn } from "../../core/workloads/workload.ts";
import type { KubernetesClient, RequestOptions } from "../client.ts";
import { KubernetesError, messageOf, nullIfNotFound } from "../kubernetes-error.ts";
import { resourcePath } from "../resource-path.ts";
import { resources } from "../resources.ts";
import { type ClusterClient, type Reading, getWorkload, newPods } from "./new-pods.ts";
import { type ReadFailure, readFailureOf } from "./read-failure.ts";

/** A cluster that hangs must leave time to try another within the settle time. */
const requestMs = 5_000;
/** A cluster that did not answer is left alone for this long, however many bundles wait for it. */
const unreachableMs = 8_000;
/** The workloads that are read of one bundle. */
const workloadsMax = { cause: 5, images: 12 };

export interface WorkloadReaderOptions {
  readonly management: Pick<KubernetesClient, "get">;
  /** Rejects with the reason if the operator's credentials do not cover the cluster. */
  readonly clientOf: (read: WorkloadRead) => Promise<ClusterClient>;
  readonly clock: Clock;
  /** Called when a cluster stops being readable, and when the kind of its failure changes. */
  readonly onProblem?: ((problem: { cluster: string; problem: string }) => void) | undefined;
  /** Called for each read that was tried and failed. */
  readonly onFailure?: ((failure: ReadFailure) => void) | undefined;
}

/** Reads a bundle's workloads on one cluster. No object leaves this folder: only a cause or the images do. */
export class WorkloadReader {
  readonly #options: WorkloadReaderOptions;
  /** By the cluster's namespace and name. */
  readonly #problems = new Map<string, { readonly problem: string; readonly failure: ReadFailure; readonly untilMs: number }>();

  constructor(options: WorkloadReaderOptions) {
    this.#options = options;
  }

  /** Never rejects. */
  async read(read: WorkloadRead, signal: AbortSignal): Promise<WorkloadAnswer> {
    const { clock, onProblem, onFailure } = this.#options;
    const cluster = clusterKeyOf(read.deployment);
    const { problem: known = "", untilMs = 0 } = this.#problems.get(cluster) ?? {};
    if (clock.now() < untilMs) return { problem: known };
    try {
      const answer = await this.#answer(read, { signal, timeoutMs: requestMs });
      this.#problems.delete(cluster);
      return answer;
    } catch (error) {
      const [problem, failure] = [problemOf(error), readFailureOf(error)];
      if (signal.aborted) return { problem };
      onFailure?.(failure);
      if (this.#problems.get(cluster)?.failure !== failure) onProblem?.({ cluster, problem });
      // A 403 or a 404 may be about one namespace only.
      const isOfCluster = error instanceof KubernetesError && error.status !== 403 && error.status !== 404;
      this.#problems.set(cluster, { problem, failure, untilMs: isOfCluster ? clock.now() + unreachableMs : 0 });
      return { problem };
    }
  }

  async #answer(read: WorkloadRead, options: RequestOptions): Promise<WorkloadAnswer> {
    const { purpose, deployment, cluster } = read;
    const reading = { client: await this.#options.clientOf(read), options };
    // The records do not keep a BundleDeployment's resources, because those would be most of their memory.
    const object = await this.#options.management
      .get(resourcePath(resources.bundleDeployments, deployment), options)
      .catch(nullIfNotFound)
      .catch((error: unknown) => {
        // A refusal here says nothing of the access to the downstream cluster.
        throw new Error(`its BundleDeployment cannot be read: ${messageOf(error)}`);
      });
    if (["spec.deploymentID", "status.appliedDeploymentID"].some((it) => fieldOf(object, it) !== deployment.deploymentId))
      return {};
    const listed = fieldOf(object, purpose === "cause" ? "status.nonReadyStatus" : "status.resources");
    const workloads = workloadsIn(listed).sort(byName).slice(0, workloadsMax[purpose]);
    if (purpose === "images") return await imagesIn(workloads, reading);
    const about = { cluster: cluster.displayName, hasSecretValues: deployment.hasSecretValues === true };
    const causes = await Promise.all(workloads.map(async (it) => podCauseOf(it, await newPods(it, reading), about) ?? []));
    return { cause: mostTelling(causes.flat()) };
  }
}

/** The order of an agent's list can differ between clusters. */
function byName(one: Workload, other: Workload): number {
  return `${one.name} ${one.kind}` < `${other.name} ${other.kind}` ? -1 : 1;
}

async function imagesIn(workloads: readonly Workload[], reading: Reading): Promise<WorkloadAnswer> {
  const objects = await Promise.all(workloads.map((it) => getWorkload(it, reading)));
  const behind = workloads[objects.findIndex((it) => !isObserved(it) || hasOldPods(it))];
  if (behind !== undefined)
    return { problem: `${behind.kind} ${behind.namespace}/${behind.name} still has Pods of an older revision.` };
  return { images: listedVersions(objects.flatMap(imagesOf)) };
}

const remedies: Readonly<Record<number, string>> = {
  401: "Renew the token.",
  403: "Grant its user the role signalman-workload-reader on that cluster.",
  404: "Check that the credentials are for this cluster.",
};

const credentialsRemedy =
  "Signalman's image does not include credential plugins or your local files. Add a token for this cluster to the kubeconfig. See docs/guide/workloads.md.";

function problemOf(error: unknown): string {
  const text = textOf(safeText(messageOf(error), false), limits.summaryMax)
    .replaceAll(/\s+/g, " ")
    .replace(/\.?$/, ".");
  if (!(error instanceof KubernetesError)) return text;
  return [text, error.reason === "NoCredentials" ? credentialsRemedy : remedies[error.status]].filter(Boolean).join(" ");
}
