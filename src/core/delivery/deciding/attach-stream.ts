import { repositoryKeyOf } from "../../history/parse-repository.ts";
import { limits } from "../../limits.ts";
import { markNameOf } from "../../notification/context-conflicts.ts";
import type { Rule } from "../../notification/rule.ts";
import type { Rollout } from "../../rollout/rollout.ts";
import { leaveBehind } from "./leftovers.ts";
import { traitsOf } from "../stream/traits.ts";
import { marksElsewhere, resume } from "./orphan.ts";
import type { DeliveryState } from "../stream/state.ts";
import { resetHead } from "../stream/head.ts";
import { mayBePending, noHistory, runningNothing, shownNothing } from "../stream/rollout-history.ts";
import type { StreamState } from "../stream/stream.ts";
import { type ReceiverPosition, possiblePositions } from "../stream/receiver-position.ts";

/** postponed: the stream must first finish with its former rule or repository. Try again at `untilMs`, or after a change. */
type Attachment = { readonly kind: "attached" } | { readonly kind: "postponed"; readonly untilMs: number };

/**
 * Attaches the stream to the rule and the GitRepo that it reports from now on. `isDeserted`: every GitRepo of the group that had
 * the last reported commit is gone. The commit of the others is then no rollback: the stream begins anew.
 */
export function attachStream(
  state: DeliveryState,
  { stream, rule, rollout, isDeserted }: { stream: StreamState; rule: Rule; rollout: Rollout; isDeserted: boolean },
  now: number,
): Attachment {
  const { gitRepo, key } = rollout;
  const isOfAnother = isDeserted || (stream.repo !== "" && repositoryKeyOf(stream.repo) !== repositoryKeyOf(gitRepo.repo));
  if (isOfAnother || marksElsewhere(stream, rule)) {
    // Its answer must not be taken for what is told next.
    if (stream.head.phase === "sending") return { kind: "postponed", untilMs: now + limits.retryMinMs };
    if (traitsOf(stream.destinationType).marksCommits && mayBePending(stream.history).length > 0) leaveBehind(state, stream, now);
    stream.history = shownNothing(stream.history);
  }
  resume(state, stream, now);
  stream.rule = rule;
  stream.destinationType = rule.config.type;
  stream.markName = markNameOf(rule, gitRepo);
  stream.account = rule.account;
  if (isOfAnother) {
    // What GitHub refuses there it may take here.
    if (rule.config.type !== "webhook" && stream.head.phase === "parked") dropQueue(stream);
    // What still has to be told of the former repository cannot be compared with what is to be told of this one.
    if (rule.order === "every" && stream.queue.length > 0) return { kind: "postponed", untilMs: now + limits.retryMinMs };
    if (key.commit === "") return { kind: "postponed", untilMs: Infinity };
    beginAnew(stream, key.commit);
  } else if (stream.gitRepoUid !== "" && stream.gitRepoUid !== gitRepo.uid) recreate(stream);
  stream.gitRepoUid = gitRepo.uid;
  stream.repo = gitRepo.repo;
  return { kind: "attached" };
}

function dropQueue(stream: StreamState): void {
  stream.queue = [];
  resetHead(stream);
}

/** Nothing that was told of another repository means anything here; its first commit is news. */
function beginAnew(stream: StreamState, commit: string): void {
  stream.origin = commit;
  stream.acknowledged = null;
  stream.possible = [];
  // What waited for its place among commits of the former one has none here, and was never stored.
  stream.unplaced = [];
  stream.stored = { ...stream.stored, possible: [] };
  stream.pullRequestBase = "";
  stream.runningUnreported = "";
  stream.rollout = "";
  stream.history = noHistory;
  stream.row = null;
  stream.deployedRow = null;
}

/**
 * The GitRepo was deleted and made anew under its name, for the same repository: the stream goes on in a new epoch, so that what Fleet shows now is
 * believed, and what was only attempted stays that. Nothing of the former one runs any more.
 */
function recreate(stream: StreamState): void {
  const epochs = possiblePositions(stream).map((it) => it.epoch);
  const laterBy = 1 + Math.max(...epochs) - Math.min(...epochs);
  const later = (it: ReceiverPosition): ReceiverPosition => ({ ...it, epoch: it.epoch + laterBy });
  stream.history = runningNothing(stream.history);
  stream.rollout = "";
  stream.acknowledged = stream.acknowledged === null ? null : later(stream.acknowledged);
  stream.possible = stream.possible.map(later);
}
