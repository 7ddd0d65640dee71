import { type Case, isReplacedAfterFailure, listing } from "./case.ts";
import type { Complaints, Rule } from "./complaints.ts";
import { isBroken } from "./files.ts";
import { hasFaultOf } from "./standing.ts";
import type { Status } from "./team-host.ts";
import { quoted, says, shown } from "./words.ts";

/** Finds missing reports about a pull request: in its row, in a webhook, or in a status. */
export function* untold(it: Case): Complaints {
  const { owedSince, rows, exitCode } = it;
  yield* missingInRow(it);
  if (owedSince === null || says(rows, "unconfirmed")) return;
  if (!it.isHealthy) {
    if (hasJustBrokenGitRepo(it) && rows.length > 0 && !says(rows, "failed"))
      yield ["silence", `it broke the GitRepo, but ${shown(rows)}`];
    return;
  }
  if (it.hasFailed || (it.mayHaveFailed && isReplacedAfterFailure(it))) {
    if (exitCode === 3)
      yield ["silence", `it failed and was replaced, but wait still waits; its commit has ${quoted(it.onCommit)}`];
    return;
  }
  yield* missingInWebhooks(it, owedSince);
  yield* missingInStatuses(it);
}

function hasJustBrokenGitRepo({ request, before, now }: Case): boolean {
  const isFirst = !isBroken(before.wanted.markers) && !before.wanted.arrived.has(request.name);
  return isFirst && hasFaultOf(now.wanted, request.adds);
}

/** A change that has arrived has a row, and the row keeps up with the rollout. */
function* missingInRow(it: Case): Complaints {
  const { owedSince, rows } = it;
  const isOwed = owedSince !== null || it.isOwedAsCopy;
  if (isOwed && rows.length === 0) yield ["silence", "its change has arrived, but it has no row"];
  // A revert that arrives together with the change that it reverts really changes nothing.
  if (isOwed && it.running !== "gone" && it.hasRun && says(rows, "unchanged"))
    yield ["silence", `its change runs, but ${shown(rows)}`];
  if (it.isHealthy && says(rows, "inProgress")) yield ["silence", `the rollout is over, but ${shown(rows)}`];
}

/** A change that runs is listed by a GitRepoReady. */
function* missingInWebhooks(it: Case, owedSince: number): Complaints {
  const { request, record } = it;
  // A rollback has no GitRepoReady, and its event lists only the pull requests that it removes.
  const hasReturned = record.rests
    .slice(owedSince)
    .some((rest) => rest.webhooks.some(({ type }) => type === "GitRepoRolledBack"));
  // If its revert never ran, the earlier webhook is still true.
  const runsSince = record.rests.findLastIndex((rest) => it.contentIn(rest.running) !== "whole") + 1;
  const isListed = record.rests
    .slice(Math.min(owedSince, runsSince))
    .some((rest) => listing(rest, request, "GitRepoReady").length > 0);
  if (!hasReturned && !isListed) yield ["silence", "it runs, but no GitRepoReady has listed it"];
}

/** A change that runs has a success on its head, and `wait` exits 0 for its commit. */
function* missingInStatuses(it: Case): Complaints {
  const { request, record, onOwnHead, exitCode } = it;
  // The branch may contain none of the commits of a stack's upper part.
  if (request.kind === "stacked") return;
  const hasOwnHead = record.hasHeadStatuses && record.merged.every(({ commit }) => commit !== request.head);
  if (hasOwnHead && onOwnHead?.state !== "success") yield [ruleFor(onOwnHead), `it runs, but its head has ${quoted(onOwnHead)}`];
  // A commit keeps its own failure, even if another pull request introduced the error into its tree.
  if (exitCode !== undefined && exitCode !== 0 && !request.brokenApps.includes(record.app))
    yield [
      exitCode === 1 ? "false red" : "silence",
      `it runs, but wait exits ${exitCode}; its commit has ${quoted(it.onCommit)}`,
    ];
}

const ruleFor = (status: Status | undefined): Rule => (status?.state === "failure" ? "false red" : "silence");
