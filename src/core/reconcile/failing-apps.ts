import { z } from "zod";
import { appsOn } from "../app/apps-on.ts";
import { type FailingApp, failingAppsOn } from "../app/failing-apps.ts";
import { deflated, inflated } from "../delivery/storage/deflated.ts";
import type { Shape } from "../delivery/storage/shape.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { isSameValue } from "../fleet/same-record.ts";
import type { TargetSet } from "../notification/rule.ts";
import { Alarm } from "../verdict/alarm.ts";
import type { Judgement } from "../verdict/judge.ts";
import { type RolloutMemory, noteFailingApps } from "../verdict/tracking/memory.ts";
import type { CoreState } from "../state/core-state.ts";
import { harms } from "../event-schema/app-data.ts";

// The gauge of failing apps belongs to no destination, so no filter, typo or suspension can hide an app from it. Its alerts are
// stored with the GitRepo's memory, so that the next Lease holder goes on with them.

/** Enough for some 2,000 alerts. If there are more, the next Lease holder begins with the apps that it sees failing. */
const storedLengthMax = 32_768;

const text = z.string();
const storedApp = z.object({
  target: text,
  stage: text,
  bundle: text,
  name: text,
  namespace: text,
  harm: z.enum(harms),
  clusters: z.array(text).optional(),
} satisfies Shape<FailingApp>);
const storedApps = text.transform(inflated).pipe(z.array(storedApp));

interface Followed {
  readonly gitRepo: GitRepoRecord;
  readonly memory: RolloutMemory;
  readonly judge: (targets: TargetSet) => ReadonlyMap<string, Judgement>;
}

/** Updates the GitRepo's series in the gauge. Returns the time at which they may change without a new input. */
export function followFailingApps(state: CoreState, { gitRepo, memory, judge }: Followed, now: number): number {
  const { failingApps, notifications } = state;
  if (failingApps === undefined) {
    noteFailingApps(memory, "");
    return Infinity;
  }
  const before = failingApps.get(gitRepo.uid) ?? restored(memory.failingApps);
  const { targets, isComplete } = notifications.resolution.stagesOf(gitRepo);
  const [judgements, alarm] = [judge(targets), new Alarm(now)];
  const hasClusters = [...judgements.values()].some((it) => it.rollout.clusters.total > 0);
  const found = targets.targets.flatMap(({ name, timing: { settleMs } }) => {
    const { rollout, wakeAtMs = Infinity } = judgements.get(name) ?? {};
    if (rollout === undefined) return [];
    alarm.passed(wakeAtMs);
    const open = before.filter((it) => it.target === name);
    const due = failingAppsOn(open, { rollout, apps: appsOn(rollout, {}), settleMs, alarm });
    // A failure of the whole GitRepo shows in every target. It counts in those that have clusters, or else in the unnamed one.
    const isOccupied = rollout.clusters.total > 0 || (name === "" && !hasClusters);
    return due.filter((it) => isOccupied || open.some(({ bundle }) => bundle === it.bundle));
  });
  const after = [...found, ...(isComplete ? [] : before.filter((it) => !judgements.has(it.target)))];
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
