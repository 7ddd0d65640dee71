import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import { clusterProblem } from "../cluster-problem.ts";
import type { JudgeOptions } from "./judge-stage.ts";
import type { ClustersAnswer } from "./views.ts";

/** An answer is kept for ten times as long as it took, within these bounds, so that open pages do not load the API server. */
const keptMs = { min: 1_500, max: 30_000 };

/** The verdicts on the clusters of stages, shared by all open pages. */
export class LiveClusters {
  readonly #options: JudgeOptions;
  readonly #answers = new Map<string, { answer: Promise<ClustersAnswer>; untilMs: number }>();

  constructor(options: JudgeOptions) {
    this.#options = options;
  }

  /** Never rejects. */
  of(history: RolloutHistory): Promise<ClustersAnswer> {
    const { clock } = this.#options;
    const askedMs = clock.now();
    for (const [key, { untilMs }] of this.#answers) if (untilMs <= askedMs) this.#answers.delete(key);
    const key = JSON.stringify([history.namespace, history.gitRepo, history.target]);
    const known = this.#answers.get(key);
    if (known !== undefined) return known.answer;
    const forbidden = "Viewing clusters requires permission to list Fleet resources. Ask the cluster admin for access.";
    // The first view must not wait for the judge and the Notifications' libraries to load.
    const answer = import("./judge-stage.ts")
      .then((it) => it.judgeStage(history, this.#options))
      .catch((error: unknown) => ({
        problem: `Cannot show clusters: ${clusterProblem(error, { forbidden })}`,
      }));
    const entry = { answer, untilMs: Infinity };
    this.#answers.set(key, entry);
    return answer.finally(() => {
      entry.untilMs = clock.now() + Math.min(keptMs.max, Math.max(keptMs.min, 10 * (clock.now() - askedMs)));
    });
  }
}
