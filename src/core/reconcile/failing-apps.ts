import { z } from "zod";
import { createAppResolver } from "../app/app-resolver.ts";
import { type FailingApp, computeFailingApps } from "../app/failing-apps.ts";
import { deflateJson, inflateJson } from "../fleet/deflate-json.ts";
import type { Shape } from "../delivery/storage/shape.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { isSameValue } from "../fleet/same-record.ts";
import { WakeTimer } from "../verdict/wake-timer.ts";
import { type RolloutMemory, recordFailingApps } from "../verdict/tracking/memory.ts";
import type { CoreState } from "../state/core-state.ts";
import { failureSeverities } from "../event-schema/app-data.ts";
import type { GitRepoEvaluator } from "./git-repo-evaluator.ts";

// The gauge of failing apps belongs to no destination, so no filter, typo or suspension can hide an app from it. Its alerts are
// stored with the GitRepo's memory, so that the next Lease holder continues them.

/** Enough for about 2,000 alerts. If there are more, the next Lease holder starts from the apps that it observes failing. */
const storedLengthMax = 32_768;

const text = z.string();
const storedApp = z.object({
  target: text,
  stage: text,
  isProduction: z.boolean().optional(),
  bundle: text,
  name: text,
  namespace: text,
  harm: z.enum(failureSeverities),
  clusters: z.array(text).optional(),
  clusterCount: z.number().optional(),
  hasOutage: z.boolean().optional(),
  blockedBy: text.optional(),
  escalations: z.number().optional(),
} satisfies Shape<FailingApp>);
const storedApps = text.transform(inflateJson).pipe(z.array(storedApp));

interface GaugeSources {
  readonly gitRepo: GitRepoRecord;
  readonly memory: RolloutMemory;
  readonly evaluator: GitRepoEvaluator;
}

/** Updates the GitRepo's series in the gauge. Returns the time at which they may change without a new input. */
export function updateFailingApps(state: CoreState, { gitRepo, memory, evaluator }: GaugeSources, now: number): number {
  const { failingApps, notifications } = state;
  if (failingApps === undefined) {
    recordFailingApps(memory, "");
    return Infinity;
  }
  const before = failingApps.get(gitRepo.uid) ?? parseApps(memory.failingApps);
  const targets = notifications.resolution.getFinestTargets(gitRepo);
  const targetVerdicts = targets.targets.map(({ name: target, timing }) => {
    const { rollout } = evaluator.evaluate({ targets, target, readsWorkloads: false });
    return { target, timing, rollout };
  });
  const hasClusters = targetVerdicts.some((it) => it.rollout.clusters.total > 0);
  const stageVerdicts = targetVerdicts.flatMap(({ rollout: whole, ...fields }) => {
    const byStage = [...(whole.stages?.verdicts().values() ?? [])];
    // A failure of the whole GitRepo shows in every target. It counts in those that have clusters, or else in the unnamed one.
    const isOccupied = whole.clusters.total > 0 || (fields.target === "" && !hasClusters);
    return (byStage.length > 0 ? byStage : [whole]).map((rollout) => ({ ...fields, rollout, isOccupied }));
  });
  const timer = new WakeTimer(now);
  // All targets have the same app names, so any rollout can supply them.
  const [first] = targetVerdicts;
  const after = first ? computeFailingApps(before, { stageVerdicts, apps: createAppResolver(first.rollout, {}), timer }) : [];
  failingApps.set(gitRepo.uid, after);
  if (!isSameValue(before, after)) recordFailingApps(memory, serializeApps(after));
  return timer.nextMs;
}

function serializeApps(apps: readonly FailingApp[]): string {
  const packed = apps.length === 0 ? "" : deflateJson(apps);
  return packed.length <= storedLengthMax ? packed : "";
}

function parseApps(packed: string): readonly FailingApp[] {
  return packed === "" ? [] : (storedApps.safeParse(packed).data ?? []);
}

export interface FailingApps {
  readonly apps: readonly (FailingApp & { readonly gitRepo: GitRepoRecord })[];
  /** False until every GitRepo was evaluated. Until then, an app that is missing from the list may still be failing. */
  readonly isComplete: boolean;
}

export function getFailingApps({ failingApps, inventory, isSynced }: CoreState): FailingApps {
  const gitRepos = failingApps === undefined ? [] : [...inventory.gitRepos()].filter((it) => !it.deleting);
  return {
    apps: gitRepos.flatMap((gitRepo) => failingApps?.get(gitRepo.uid)?.map((it) => ({ ...it, gitRepo })) ?? []),
    isComplete: failingApps !== undefined && isSynced && gitRepos.every((it) => failingApps.has(it.uid)),
  };
}
