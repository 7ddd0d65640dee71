import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import { describeClusterError } from "../cluster-problem.ts";
import type { EvaluateStageOptions } from "./evaluate-stage.ts";
import type { ClustersResponse } from "./views.ts";

/**
 * A response is cached for ten times as long as it took, within these bounds, so that open pages do not overload the API server.
 */
const ttlMs = { min: 1_500, max: 30_000 };

type CacheOptions = Omit<EvaluateStageOptions, "checkinIntervalMs">;

/** The verdicts on the clusters of stages, shared by all open pages. */
export class ClusterVerdictCache {
  readonly #options: CacheOptions;
  readonly #entries = new Map<string, { response: Promise<ClustersResponse>; untilMs: number }>();

  constructor(options: CacheOptions) {
    this.#options = options;
  }

  /** Never rejects. */
  get(history: RolloutHistory, checkinIntervalMs: number): Promise<ClustersResponse> {
    const { clock } = this.#options;
    const startedMs = clock.now();
    for (const [key, { untilMs }] of this.#entries) if (untilMs <= startedMs) this.#entries.delete(key);
    const key = JSON.stringify([history.namespace, history.gitRepo, history.target]);
    const cached = this.#entries.get(key);
    if (cached !== undefined) return cached.response;
    const forbidden = "Viewing clusters requires permission to list Fleet resources. Ask the cluster admin for access.";
    // A dynamic import, so that the first view does not wait for the evaluation code and the Notifications' libraries to load.
    const response = import("./evaluate-stage.ts")
      .then((it) => it.evaluateStageClusters(history, { ...this.#options, checkinIntervalMs }))
      .catch((error: unknown) => ({
        problem: `Cannot show clusters: ${describeClusterError(error, { forbidden })}`,
      }));
    // The entry does not expire while its request is running.
    const entry = { response, untilMs: Infinity };
    this.#entries.set(key, entry);
    return response.finally(() => {
      entry.untilMs = clock.now() + Math.min(ttlMs.max, Math.max(ttlMs.min, 10 * (clock.now() - startedMs)));
    });
  }
}
