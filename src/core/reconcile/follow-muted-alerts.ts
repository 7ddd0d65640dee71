import { hasPaged } from "../delivery/stream/alerted.ts";
import { streamsNamed } from "../delivery/stream/state.ts";
import { isAppStream } from "../delivery/stream/told-apps.ts";
import { isPager } from "../destination/receiver.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import type { Rule } from "../notification/rule.ts";
import { resolveMutedAlerts } from "../reports/apps/muted-alerts.ts";
import type { CoreState } from "../state/core-state.ts";
import { ruleForEnd } from "../state/former-rule.ts";
import { isRuleOf } from "../state/rule-for-deleted-git-repo.ts";
import type { Judging } from "./judging.ts";

interface Judged {
  readonly gitRepo: GitRepoRecord;
  readonly rules: readonly Rule[];
  readonly muted: readonly Rule[];
  readonly judging: Judging;
}

/** Judges the GitRepo for the open alerts of pagers that are muted, or whose Notification is deleted. Returns the next wake. */
export function followMutedAlerts(state: CoreState, { gitRepo, rules, muted, judging }: Judged, now: number): number {
  let wakeAtMs = Infinity;
  for (const stream of streamsNamed(state.delivery, `${gitRepo.namespace}/${gitRepo.name}`)) {
    const { identity } = stream;
    if (!isAppStream(identity) || !hasPaged(stream) || rules.some((it) => isRuleOf(it, identity))) continue;
    const rule = muted.find((it) => isRuleOf(it, identity)) ?? ruleForEnd(state, stream);
    if (rule === undefined || !isPager(rule.config) || !(rule.suspended || muted.includes(rule))) continue;
    const { rollout } = judging.of({ targets: rule.targets, target: rule.target, readsWorkloads: false });
    wakeAtMs = Math.min(wakeAtMs, resolveMutedAlerts(state.delivery, { stream, rule, rollout }, now));
  }
  return wakeAtMs;
}
