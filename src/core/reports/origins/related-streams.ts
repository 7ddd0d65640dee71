import { reconcileStream } from "../commits/reconcile-stream.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import { orphanStream } from "../commits/orphan.ts";
import { withdrawStaleMessages } from "../../delivery/stream/withdraw.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { setOrphanRule } from "../../delivery/stream/attachment.ts";
import { shouldFollowCherryPicks, shouldFollowPreviews, listRuleSources } from "../../delivery/stream/followed-subjects.ts";
import { listStreamsByName } from "../../delivery/stream/state.ts";
import { parseRepository } from "../../git/parse-repository.ts";
import type { MessageParams, ReportResult } from "../context.ts";
import { shortenSha } from "../../message/sentences/names.ts";
import { quotePrintable } from "../../fields/format-value.ts";
import type { CoreState } from "../../state/core-state.ts";
import { getGitCache } from "../../state/git-access.ts";
import { isRuleForStream } from "../../state/rule-for-deleted-git-repo.ts";
import type { EvaluatedRule } from "./subject-action.ts";
import { listPreviewActions } from "./previews.ts";
import { listSourceActions } from "./sources.ts";
import { isRemovalRollout } from "../../message/is-removal.ts";

/**
 * A rollout always affects the pull requests that its commits merged. A comment destination can enable more:
 * - `cherryPicks`: the originals of its cherry-picked commits, which the ledger of the GitRepo's stream then lists.
 * - `sources`: those of the applications that it bumps. Each application has a stream in its own repository.
 * - `previews`: the open pull requests of its branch. Each of them has a stream.
 * Reconciles each of these streams with the rollout. They do not wait for each other, so a bad reference blocks no other report.
 * Only the GitRepo's own stream stores `memory`.
 */
export function reconcileRelatedStreams(
  state: CoreState,
  evaluated: EvaluatedRule & { readonly memory: string; readonly graph: CommitGraph } & Pick<
      MessageParams,
      "gate" | "eachCluster"
    >,
  now: number,
): ReturnType<typeof reconcileStream> {
  const { rule, rollout, memory, graph, gate, eachCluster } = evaluated;
  if (shouldFollowCherryPicks(rule)) recordUnknownOriginals(state, evaluated);
  const own = reconcileStream(state.delivery, { rule, rollout, memory, graph, gate, eachCluster }, now);
  // The streams of applications and previews report a removal later, when the GitRepo has no cluster in the target.
  if ((!shouldFollowPreviews(rule) && listRuleSources(rule).length === 0) || isRemovalRollout(rollout)) return own;
  const others = reconcileSubjectStreams(state, evaluated, now);
  return {
    reconciled: own.reconciled,
    wakeAtMs: Math.min(own.wakeAtMs, others.wakeAtMs),
    isReportDue: own.isReportDue || others.isReportDue,
    effects: [...own.effects, ...others.effects],
  };
}

/** Reconciles the streams of the rule's applications and previews. */
function reconcileSubjectStreams(state: CoreState, evaluated: EvaluatedRule, now: number): ReportResult {
  const { delivery } = state;
  const { rule } = evaluated;
  const { namespace, name } = evaluated.rollout.gitRepo;
  const ruleStreams = listStreamsByName(delivery, `${namespace}/${name}`).filter((it) => isRuleForStream(rule, it.identity));
  const streams = new Map(ruleStreams.map((it) => [it.identity.subject, it]));
  const withStreams = { ...evaluated, streams };
  const previews = shouldFollowPreviews(rule) ? listPreviewActions(state, withStreams, now) : { actions: [], wakeAtMs: Infinity };
  let { wakeAtMs } = previews;
  let isReportDue = false;
  const effects: DeliveryEffect[] = [];
  for (const action of [...listSourceActions(state, withStreams, now), ...previews.actions]) {
    const stream = streams.get(action.subject);
    if (action.kind === "report") {
      const result = reconcileStream(delivery, { ...action, rule, memory: "" }, now);
      effects.push(...result.effects);
      isReportDue ||= result.isReportDue;
      wakeAtMs = Math.min(wakeAtMs, result.wakeAtMs);
    } else if (stream === undefined) continue;
    else if (action.kind === "hold") effects.push(...withdrawStaleMessages(delivery, { stream, rule }, now));
    else {
      setOrphanRule(stream, rule);
      orphanStream(delivery, { stream, reason: action.kind, graph: action.graph }, now);
    }
  }
  return { wakeAtMs, isReportDue, effects };
}

function recordUnknownOriginals(state: CoreState, { rule, rollout: { gitRepo, key } }: EvaluatedRule): void {
  const git = getGitCache(state, { namespace: gitRepo.namespace, repo: gitRepo.repo, rule });
  for (const { commit, originalSha } of git.unknownOriginals({ repository: parseRepository(gitRepo.repo), commit: key.commit })) {
    const problem =
      `Commit ${shortenSha(commit)} is marked as cherry-picked from ${quotePrintable(originalSha)}, which is not the full SHA of a commit ` +
      `in ${gitRepo.repo}. Cherry-pick commits that were merged there.`;
    state.references.add(gitRepo.uid, { rule, problem });
  }
}
