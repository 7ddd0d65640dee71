import { consider } from "../commits/consider.ts";
import type { Knowledge } from "../../state/knowledge.ts";
import { orphan } from "../commits/orphan.ts";
import { withdraw } from "../../delivery/stream/withdraw.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { finishByRule } from "../../delivery/stream/attachment.ts";
import { asksForOriginals, asksForPreviews, sourcesOf } from "../../delivery/stream/followed.ts";
import { streamsNamed } from "../../delivery/stream/state.ts";
import { parseRepository } from "../../git/parse-repository.ts";
import type { Draft, Reported } from "../pass.ts";
import { shortSha } from "../../message/sentences/names.ts";
import { printable } from "../../fields/found.ts";
import type { CoreState } from "../../state/core-state.ts";
import { knownGitOf } from "../../state/known-git-of.ts";
import { isRuleOf } from "../../state/rule-for-deleted-git-repo.ts";
import type { JudgedRule } from "./concern.ts";
import { previewConcerns } from "./previews.ts";
import { sourceConcerns } from "./sources.ts";
import { isRemoval } from "../../message/is-removal.ts";

/**
 * Which pull requests does a rollout concern? Always those that its commits merged. A comment can ask for more:
 *
 * | field         | pull requests                           | reported by                                          |
 * |---------------|-----------------------------------------|------------------------------------------------------|
 * | `cherryPicks` | the originals of its copied commits     | the GitRepo's stream, whose ledger then lists them   |
 * | `sources`     | those of the applications that it bumps | a stream for each application, in its own repository |
 * | `previews`    | the open ones of its branch             | a stream for each of them                            |
 *
 * Shows the rollout to each of these streams. They do not wait for each other, so a bad reference stops no other report. Only the
 * GitRepo's own stream stores `memory`.
 */
export function considerConcerned(
  state: CoreState,
  judged: JudgedRule & { readonly memory: string; readonly knowledge: Knowledge } & Pick<Draft, "gate" | "eachCluster">,
  now: number,
): ReturnType<typeof consider> {
  const { rule, rollout, memory, knowledge, gate, eachCluster } = judged;
  if (asksForOriginals(rule)) noteUnknownOriginals(state, judged);
  const own = consider(state.delivery, { rule, rollout, memory, knowledge, gate, eachCluster }, now);
  // The streams of applications and previews report a removal later, when the target becomes vacant.
  if ((!asksForPreviews(rule) && sourcesOf(rule).length === 0) || isRemoval(rollout)) return own;
  const others = considerFollowed(state, judged, now);
  return {
    followed: own.followed,
    wakeAtMs: Math.min(own.wakeAtMs, others.wakeAtMs),
    isReportDue: own.isReportDue || others.isReportDue,
    effects: [...own.effects, ...others.effects],
  };
}

/** Shows a rollout to the streams of the rule's applications and previews. */
function considerFollowed(state: CoreState, judged: JudgedRule, now: number): Reported {
  const { delivery } = state;
  const { rule } = judged;
  const { namespace, name } = judged.rollout.gitRepo;
  const ofRule = streamsNamed(delivery, `${namespace}/${name}`).filter((it) => isRuleOf(rule, it.identity));
  const streams = new Map(ofRule.map((it) => [it.identity.subject, it]));
  const following = { ...judged, streams };
  const previews = asksForPreviews(rule) ? previewConcerns(state, following, now) : { concerns: [], wakeAtMs: Infinity };
  let { wakeAtMs } = previews;
  let isReportDue = false;
  const effects: DeliveryEffect[] = [];
  for (const concern of [...sourceConcerns(state, following, now), ...previews.concerns]) {
    const stream = streams.get(concern.subject);
    if (concern.kind === "report") {
      const considered = consider(delivery, { ...concern, rule, memory: "" }, now);
      effects.push(...considered.effects);
      isReportDue ||= considered.isReportDue;
      wakeAtMs = Math.min(wakeAtMs, considered.wakeAtMs);
    } else if (stream === undefined) continue;
    else if (concern.kind === "hold") effects.push(...withdraw(delivery, { stream, rule }, now));
    else {
      finishByRule(stream, rule);
      orphan(delivery, { stream, reason: concern.kind, knowledge: concern.knowledge }, now);
    }
  }
  return { wakeAtMs, isReportDue, effects };
}

function noteUnknownOriginals(state: CoreState, { rule, rollout: { gitRepo, key } }: JudgedRule): void {
  const git = knownGitOf(state, { namespace: gitRepo.namespace, repo: gitRepo.repo, rule });
  for (const { commit, named } of git.unknownOriginals({ repository: parseRepository(gitRepo.repo), commit: key.commit })) {
    const problem =
      `Commit ${shortSha(commit)} is marked as cherry-picked from ${printable(named)}, which is not the full SHA of a commit ` +
      `in ${gitRepo.repo}. Cherry-pick commits that were merged there.`;
    state.references.add(gitRepo.uid, { rule, problem });
  }
}
