import { z } from "zod";
import { appsOn } from "../app/apps-on.ts";
import { type FailingApp, failingAppsAmong } from "../app/failing-apps.ts";
import { deflated, inflated } from "../fleet/deflated.ts";
import type { Shape } from "../delivery/storage/shape.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { isSameValue } from "../fleet/same-record.ts";
import { Alarm } from "../verdict/alarm.ts";
import { type RolloutMemory, noteFailingApps } from "../verdict/tracking/memory.ts";
import type { CoreState } from "../state/core-state.ts";
import { harms } from "../event-schema/app-data.ts";
import type { Judging } from "./judging.ts";

// The gauge of failing apps belongs to no destination, so no filter, typo or suspension can hide an app from it. Its alerts are
// stored with the GitRepo's memory, so that the next Lease holder goes on with them.

/** Enough for some 2,000 alerts. If there are more, the next Lease holder begins with the apps that it sees failing. */
const storedLengthMax = 32_768;

const text = z.string();
const storedApp = z.object({
  target: text,
  stage: text,
  isProduction: z.boolean().optional(),
  bundle: text,
  name: text,
  namespace: text,
  harm: z.enum(harms),
  clusters: z.array(text).optional(),
  clusterCount: z.number().optional(),
  hasOutage: z.boolean().optional(),
  blockedBy: text.optional(),
  escalations: z.number().optional(),
} satisfies Shape<FailingApp>);
const storedApps = text.transform(inflated).pipe(z.array(storedApp));

interface Followed {
  readonly gitRepo: GitRepoRecord;
  readonly memory: RolloutMemory;
  readonly judging: Judging;
}

/** Updates the GitRepo's series in the gauge. Returns the time at which they may change without a new input. */
export function followFailingApps(state: CoreState, { gitRepo, memory, judging }: Followed, now: number): number {
  const { failingApps, notifications } = state;
  if (failingApps === undefined) {
    noteFailingApps(memory, "");
    return Infinity;
  }
  const before = failingApps.get(gitRepo.uid) ?? restored(memory.failingApps);
  const targets = notifications.resolution.finestTargetsOf(gitRepo);
  const wholes = targets.targets.map(({ name: target, timing }) => {
    const { rollout } = judging.of({ targets, target, readsWorkloads: false });
    return { target, timing, rollout };
  });
  const hasClusters = wholes.some((it) => it.rollout.clusters.total > 0);
  const places = wholes.flatMap(({ rollout: whole, ...place }) => {
    const byStage = [...(whole.stages?.verdicts().values() ?? [])];
    // A failure of the whole GitRepo shows in every target. It counts in those that have clusters, or else in the unnamed one.
    const isOccupied = whole.clusters.total > 0 || (place.target === "" && !hasClusters);
    return (byStage.length > 0 ? byStage : [whole]).map((rollout) => ({ ...place, rollout, isOccupied }));
  });
  const alarm = new Alarm(now);
  const after = wholes
    .slice(0, 1)
    .flatMap(({ rollout }) => failingAppsAmong(before, { places, apps: appsOn(rollout, {}), alarm }));
  failingApps.set(gitRepo.uid, after);
  if (!isSameValue(before, after)) noteFailingApps(memory, stored(after));
  return alarm.nextMs;
}

function stored(apps: readonly FailingApp[]): string {
  const packed = apps.length === 0 ? "" : deflated(apps);
  return packed.length <= storedLengthMax ? packed : "";
}

function restored(packed: string): readonly FailingApp[] {
  return packed === "" ? [] : (storedApps.safeParse(packed).data ?? []);
}

export interface FailingApps {
  readonly apps: readonly (FailingApp & { readonly gitRepo: GitRepoRecord })[];
  /** False until every GitRepo was judged. An app that is missing from the list may still fail then. */
  readonly isComplete: boolean;
}

export function failingAppsIn({ failingApps, inventory, isSynced }: CoreState): FailingApps {
  const gitRepos = failingApps === undefined ? [] : [...inventory.gitRepos()].filter((it) => !it.deleting);
  return {
    apps: gitRepos.flatMap((gitRepo) => failingApps?.get(gitRepo.uid)?.map((it) => ({ ...it, gitRepo })) ?? []),
    isComplete: failingApps !== undefined && isSynced && gitRepos.every((it) => failingApps.has(it.uid)),
  };
}
