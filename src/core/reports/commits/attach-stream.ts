import { parseRepositoryKey } from "../../git/parse-repository.ts";
import { limits } from "../../limits.ts";
import { getRuleMarkName } from "../../notification/resolving/context-conflicts.ts";
import { resumeStream } from "../../delivery/stream/resume.ts";
import { clearShownStates } from "../../delivery/stream/shown-states.ts";
import { setReportedApps } from "../../delivery/stream/reported-apps.ts";
import { moveMarksToCleanup } from "./cleanup-streams.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { hasMarkLocationChanged } from "./orphan.ts";
import type { DeliveryState } from "../../delivery/stream/state.ts";
import { listOpenCommits } from "../../delivery/stream/journal.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import type { ReportContext } from "../context.ts";
import { isOnHost } from "../../destination/kinds.ts";
import { recordJournal, observeRepository, observeRecreation } from "../../delivery/stream/observed.ts";
import { attachRule, attachGitRepo } from "../../delivery/stream/attachment.ts";
import { clearLastError } from "../../delivery/stream/queue-head.ts";
import { setStuckReport, stopWaitingForHost } from "../../delivery/stream/blockers.ts";
import { dropQueue, dropMessagesToRequeue } from "../../delivery/stream/queue.ts";
import { clearReceivedCommits, renewEpochs } from "../../delivery/stream/received.ts";
import { clearStoredIntents } from "../../delivery/stream/saves.ts";
import { clearStreamRows } from "../../delivery/stream/rows.ts";
import { unknownCommit } from "../../verdict/empty-values.ts";

/** postponed: the stream must first finish with its previous rule or repository. Retry at `untilMs`, or after a change. */
type AttachResult = { readonly kind: "attached" } | { readonly kind: "postponed"; readonly untilMs: number };

/**
 * Attaches the stream to the rule and the GitRepo that it reports from now on. `isDeserted`: every GitRepo of the group that had
 * the last reported commit is gone. The commit of the others is then not a rollback, and the stream starts again.
 */
export function attachStream(
  state: DeliveryState,
  { stream, rule, rollout, isDeserted }: ReportContext & { isDeserted: boolean },
  now: number,
): AttachResult {
  const { gitRepo, key } = rollout;
  const isOtherRepository =
    isDeserted || (stream.repo !== "" && parseRepositoryKey(stream.repo) !== parseRepositoryKey(gitRepo.repo));
  if (isOtherRepository || hasMarkLocationChanged(stream, rule)) {
    // Wait for the request in flight, or its response would be mistaken for that of the next message.
    if (stream.head.phase === "sending") return { kind: "postponed", untilMs: now + limits.retryMinMs };
    if (getDestinationTraits(stream.destinationType).marksCommits && listOpenCommits(stream.journal).length > 0)
      moveMarksToCleanup(state, stream, now);
    recordJournal(stream, clearShownStates(stream.journal));
  }
  resumeStream(state, stream, now);
  attachRule(stream, rule, getRuleMarkName(rule, gitRepo));
  if (isOtherRepository) {
    stopWaitingForHost(stream);
    // The host denied a write to the previous repository, but may accept one to the new repository.
    if (isOnHost(rule.config) && stream.head.phase === "parked") dropQueue(stream);
    // Finish the previous repository's queue first: commits of two repositories cannot be compared.
    if (rule.order === "every" && stream.queue.length > 0) return { kind: "postponed", untilMs: now + limits.retryMinMs };
    if (key.commit === unknownCommit) return { kind: "postponed", untilMs: Infinity };
    resetForRepository(stream, key.commit);
  } else if (stream.gitRepoUid !== "" && stream.gitRepoUid !== gitRepo.uid) handleRecreation(stream);
  attachGitRepo(stream, gitRepo);
  return { kind: "attached" };
}

/** Clears all that was reported about the previous repository. The first commit of the new one is reported. */
function resetForRepository(stream: StreamState, commit: string): void {
  observeRepository(stream, commit);
  clearReceivedCommits(stream);
  clearStoredIntents(stream);
  clearStreamRows(stream);
  clearLastError(stream);
  setStuckReport(stream, undefined);
  if (stream.apps !== undefined) setReportedApps(stream, { ...stream.apps, commit: "", rolledBackFrom: "" });
  // The messages to requeue are about the previous repository's commits, and were never stored.
  dropMessagesToRequeue(stream);
}

/** Handles a GitRepo that was recreated with the same name and repository. */
function handleRecreation(stream: StreamState): void {
  observeRecreation(stream);
  renewEpochs(stream);
}
