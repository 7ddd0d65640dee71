import type { GitRepoView, Inventory } from "../fleet/inventory.ts";
import type { Alarm } from "../verdict/alarm.ts";
import type { JudgedDeployment } from "../verdict/clusters/judged.ts";
import { rancherIdOf } from "./access.ts";
import { type Question, type WorkloadRead, type WorkloadReads, triedClustersMax } from "./workload-reads.ts";

/** One pass over one target of a GitRepo. */
export interface Sampling {
  readonly reads: WorkloadReads;
  readonly view: GitRepoView;
  readonly inventory: Pick<Inventory, "clusters">;
  /** Tells the GitRepo's targets apart. A target never shows what was read on a cluster of another target. */
  readonly targetKey: string;
  readonly alarm: Alarm;
}

interface Alike extends Pick<WorkloadRead, "purpose" | "key"> {
  /** The clusters that could be read, the best first. The list is made only when a read is due. */
  readonly candidates: () => readonly JudgedDeployment[];
  /** False while it is too early to read that cluster. */
  readonly canAnswer: (candidate: JudgedDeployment) => boolean;
}

/** The last answer from one of several clusters that run the same thing. Requests a new read if one is due. */
export function sample({ purpose, key: ownKey, candidates, canAnswer }: Alike, sampling: Sampling): Question["found"] {
  const { reads, view, inventory, targetKey, alarm } = sampling;
  if (reads.access.covers === undefined) return undefined;
  const [gitRepoUid, key] = [view.gitRepo.uid, `${targetKey} ${purpose} ${ownKey}`];
  const question = reads.question(gitRepoUid, key, alarm.now);
  if (!alarm.passed(question.dueMs)) return question.found;
  const allowed = candidates().filter((it) => isAllowed(it, sampling));
  const all = coveredOrAll(allowed, sampling).filter(canAnswer);
  // The cluster that has answered is asked again, or each read would change the text.
  const same = question.misses === 0 ? all.find((it) => it.deployment.uid === question.found?.deployment.uid) : undefined;
  const { deployment } = same ?? all[question.misses % Math.min(all.length, triedClustersMax)] ?? {};
  const cluster = deployment && view.clusterOf(deployment);
  if (cluster)
    reads.request(question, {
      purpose,
      gitRepoUid,
      key,
      deployment,
      cluster,
      rancherId: rancherIdOf(cluster, inventory.clusters()),
    });
  return question.found;
}

export function isAllowed({ deployment }: JudgedDeployment, { reads }: Sampling): boolean {
  return reads.access.workspaces.includes(deployment.clusterNamespace);
}

/** The clusters that the credentials cover. If they cover none, all are returned, so that a failed read shows the problem. */
function coveredOrAll(all: readonly JudgedDeployment[], { reads, view }: Sampling): readonly JudgedDeployment[] {
  const covered = all.filter(({ deployment }) => [view.clusterOf(deployment)].some((it) => it && reads.access.covers?.(it)));
  return covered.length > 0 ? covered : all;
}

export function byCluster(one: JudgedDeployment, other: JudgedDeployment): number {
  return one.cluster < other.cluster ? -1 : 1;
}
