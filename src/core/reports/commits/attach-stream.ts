import { repositoryKeyOf } from "../../git/parse-repository.ts";
import { limits } from "../../limits.ts";
import { markNameOf } from "../../notification/resolving/context-conflicts.ts";
import { resume } from "../../delivery/stream/resume.ts";
import { withoutShownStates } from "../../delivery/stream/shown-states.ts";
import { recordApps } from "../../delivery/stream/told-apps.ts";
import { handMarksToCleanup } from "./cleanup-streams.ts";
import { traitsOf } from "../../destination/traits.ts";
import { hasMarkPlaceChanged } from "./orphan.ts";
import type { DeliveryState } from "../../delivery/stream/state.ts";
import { mayBePending } from "../../delivery/stream/journal.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import type { Pass } from "../pass.ts";
import { isOnHost } from "../../destination/kinds.ts";
import { recordJournal, observeRepository, observeRecreation } from "../../delivery/stream/observed.ts";
import { followRule, followGitRepo } from "../../delivery/stream/attachment.ts";
import { forgetError } from "../../delivery/stream/front.ts";
import { noteStuck, stopAwaitingHost } from "../../delivery/stream/obstacles.ts";
import { dropQueue, dropUnplaced } from "../../delivery/stream/queue.ts";
import { forgetCommits, renewEpochs } from "../../delivery/stream/received.ts";
import { forgetStoredIntents } from "../../delivery/stream/saves.ts";
import { forgetRows } from "../../delivery/stream/rows.ts";
import { unknownCommit } from "../../verdict/blanks.ts";

/** postponed: the stream must first finish with its former rule or repository. Try again at `untilMs`, or after a change. */
type Attached = { readonly kind: "attached" } | { readonly kind: "postponed"; readonly untilMs: number };

/**
 * Attaches the stream to the rule and the GitRepo that it reports from now on. `isDeserted`: every GitRepo of the group that had
 * the last reported commit is gone. The commit of the others is then no rollback: the stream starts again.
 */
export function attachStream(
  state: DeliveryState,
  { stream, rule, rollout, isDeserted }: Pass & { isDeserted: boolean },
  now: number,
): Attached {
  const { gitRepo, key } = rollout;
  const isOfAnother = isDeserted || (stream.repo !== "" && repositoryKeyOf(stream.repo) !== repositoryKeyOf(gitRepo.repo));
  if (isOfAnother || hasMarkPlaceChanged(stream, rule)) {
    // Wait for the request in flight, or its answer would be taken for the next message's answer.
    if (stream.front.phase === "sending") return { kind: "postponed", untilMs: now + limits.retryMinMs };
    if (traitsOf(stream.destinationType).marksCommits && mayBePending(stream.journal).length > 0)
      handMarksToCleanup(state, stream, now);
    recordJournal(stream, withoutShownStates(stream.journal));
  }
  resume(state, stream, now);
  followRule(stream, rule, markNameOf(rule, gitRepo));
  if (isOfAnother) {
    stopAwaitingHost(stream);
    // The host refused a write to the former repository, but may accept one to the new repository.
    if (isOnHost(rule.config) && stream.front.phase === "parked") dropQueue(stream);
    // Finish the former repository's queue first: commits of two repositories cannot be compared.
    if (rule.order === "every" && stream.queue.length > 0) return { kind: "postponed", untilMs: now + limits.retryMinMs };
    if (key.commit === unknownCommit) return { kind: "postponed", untilMs: Infinity };
    resetForRepository(stream, key.commit);
  } else if (stream.gitRepoUid !== "" && stream.gitRepoUid !== gitRepo.uid) recreate(stream);
  followGitRepo(stream, gitRepo);
  return { kind: "attached" };
}

/** Forgets all that was reported about the former repository. The first commit of the new one is news. */
function resetForRepository(stream: StreamState, commit: string): void {
  observeRepository(stream, commit);
  forgetCommits(stream);
  forgetStoredIntents(stream);
  forgetRows(stream);
  forgetError(stream);
  noteStuck(stream, undefined);
  if (stream.apps !== undefined) recordApps(stream, { ...stream.apps, commit: "", rolledBackFrom: "" });
  // Unplaced messages are about the former repository's commits, and were never stored.
  dropUnplaced(stream);
}

/** Handles a GitRepo that was recreated with the same name and repository. */
function recreate(stream: StreamState): void {
  observeRecreation(stream);
  renewEpochs(stream);
}
