import { repositoryKeyOf } from "../../history/parse-repository.ts";
import { limits } from "../../limits.ts";
import { markNameOf } from "../../notification/context-conflicts.ts";
import { leaveBehind } from "./leftovers.ts";
import { traitsOf } from "../../destination/traits.ts";
import { marksElsewhere, resume } from "./orphan.ts";
import type { DeliveryState } from "../stream/state.ts";
import { resetHead } from "../stream/head.ts";
import { mayBePending, noHistory, runningNothing, shownNothing } from "../stream/rollout-history.ts";
import type { StreamState } from "../stream/stream.ts";
import { type ReceiverPosition, possiblePositions } from "../stream/receiver-position.ts";
import type { Pass } from "./pass.ts";
import { isOnHost } from "../../destination/kinds.ts";

/** postponed: the stream must first finish with its former rule or repository. Try again at `untilMs`, or after a change. */
type Attachment = { readonly kind: "attached" } | { readonly kind: "postponed"; readonly untilMs: number };

/**
 * Attaches the stream to the rule and the GitRepo that it reports from now on. `isDeserted`: every GitRepo of the group that had
 * the last reported commit is gone. The commit of the others is then no rollback: the stream starts again.
 */
export function attachStream(
  state: DeliveryState,
  { stream, rule, rollout, isDeserted }: Pass & { isDeserted: boolean },
  now: number,
): Attachment {
  const { gitRepo, key } = rollout;
  const isOfAnother = isDeserted || (stream.repo !== "" && repositoryKeyOf(stream.repo) !== repositoryKeyOf(gitRepo.repo));
  if (isOfAnother || marksElsewhere(stream, rule)) {
    // Wait for the request in flight, or its answer would be taken for the next message's answer.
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
    // GitHub refused a write to the former repository, but may accept one to the new repository.
    if (isOnHost(rule.config) && stream.head.phase === "parked") dropQueue(stream);
    // Finish the former repository's queue first: commits of two repositories cannot be compared.
    if (rule.order === "every" && stream.queue.length > 0) return { kind: "postponed", untilMs: now + limits.retryMinMs };
    if (key.commit === "") return { kind: "postponed", untilMs: Infinity };
    resetForRepository(stream, key.commit);
  } else if (stream.gitRepoUid !== "" && stream.gitRepoUid !== gitRepo.uid) recreate(stream);
  stream.gitRepoUid = gitRepo.uid;
  stream.repo = gitRepo.repo;
  return { kind: "attached" };
}

function dropQueue(stream: StreamState): void {
  stream.queue = [];
  resetHead(stream);
}

/** Forgets all that was reported about the former repository. The first commit of the new one is news. */
function resetForRepository(stream: StreamState, commit: string): void {
  stream.origin = commit;
  stream.acknowledged = null;
  stream.possible = [];
  // Unplaced messages are about the former repository's commits, and were never stored.
  stream.unplaced = [];
  stream.stored = { ...stream.stored, possible: [] };
  stream.pullRequestBase = "";
  stream.runningUnreported = "";
  stream.rolloutMemory = "";
  stream.history = noHistory;
  stream.row = null;
  stream.deployedRow = null;
}

/**
 * Handles a GitRepo that was recreated with the same name and repository. The stream continues in a new epoch, so that Fleet's
 * current state is trusted. Possible positions stay unacknowledged. No commit counts as running any more.
 */
function recreate(stream: StreamState): void {
  const epochs = possiblePositions(stream).map((it) => it.epoch);
  const laterBy = 1 + Math.max(...epochs) - Math.min(...epochs);
  const later = (it: ReceiverPosition): ReceiverPosition => ({ ...it, epoch: it.epoch + laterBy });
  stream.history = runningNothing(stream.history);
  stream.rolloutMemory = "";
  stream.acknowledged = stream.acknowledged === null ? null : later(stream.acknowledged);
  stream.possible = stream.possible.map(later);
}
