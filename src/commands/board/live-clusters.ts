import type { Clock } from "../../clock/clock.ts";
import { traitsOf } from "../../core/destination/traits.ts";
import type { RolloutHistory } from "../../core/rollout-history/rollout-history.ts";
import type { KubernetesClient } from "../../kubernetes/client.ts";
import { clusterProblem } from "../cluster-problem.ts";
import { explanationByCluster } from "../explain/explanation-by-cluster.ts";
import { rulesInForce } from "../explain/rules-in-force.ts";
import { verdictsOf, worstOf } from "../explain/verdicts.ts";
import { LiveCluster } from "../live-cluster.ts";
import type { ClustersAnswer } from "./views.ts";

/** An answer is kept for ten times as long as it took, within these bounds, so that open pages do not load the API server. */
const keptMs = { min: 1_500, max: 30_000 };

interface Options {
  readonly client: KubernetesClient;
  readonly clock: Clock;
  readonly checkinIntervalMs: number;
}

/** The verdict of `explain` on a stage, cluster by cluster. */
export class LiveClusters {
  readonly #options: Options;
  readonly #answers = new Map<string, { answer: Promise<ClustersAnswer>; untilMs: number }>();
  readonly #stopping = new AbortController();

  constructor(options: Options) {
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
    const forbidden = "The clusters are shown to readers who may list Fleet's objects. Ask the cluster admin for that right.";
    const answer = this.#judge(history).catch((error: unknown) => ({
      problem: `Not shown: ${clusterProblem(error, { forbidden })}`,
    }));
    const entry = { answer, untilMs: Infinity };
    this.#answers.set(key, entry);
    return answer.finally(() => {
      entry.untilMs = clock.now() + Math.min(keptMs.max, Math.max(keptMs.min, 10 * (clock.now() - askedMs)));
    });
  }

  stop(): void {
    this.#stopping.abort();
  }

  async #judge({ namespace, gitRepo: name, target }: RolloutHistory): Promise<ClustersAnswer> {
    const { client, clock, checkinIntervalMs } = this.#options;
    const { signal } = this.#stopping;
    const cluster = await LiveCluster.look(client, { checkinIntervalMs, signal, only: { namespace, name } });
    const now = clock.now();
    const live = cluster.gitRepo({ namespace, name }, now);
    const { rules, remarks } = await rulesInForce(client, { namespace, name, grants: [] }, signal);
    // Another Notification may divide the clusters in another way.
    const own = rules.filter((it) => it.target === target && traitsOf(it.config.type).keepsRollouts === true);
    if (own.length === 0 && target !== "")
      return {
        problem: ["Not shown: no Notification that can be read says which clusters this target has.", ...remarks].join(" "),
      };
    const verdict = worstOf(verdictsOf(own, { cluster, live, now }));
    const explained = explanationByCluster(verdict, { now, isRemembered: live.isRemembered });
    return { ...explained, notes: [...explained.notes, ...remarks] };
  }
}
