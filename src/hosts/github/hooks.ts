import type { Probot } from "probot";
import { parseRepository } from "../../core/git/parse-repository.ts";
import type { CommitNode, Repository } from "../../core/git/relation.ts";
import { limits } from "../../core/limits.ts";
import { truncate } from "../../core/text/truncate.ts";
import { toOneLine } from "../../core/text/one-line.ts";
import type { Log } from "../../telemetry/log.ts";
import type { Metrics } from "../../telemetry/metrics.ts";

/** The number of handled webhook ids that are kept. GitHub redelivers only on request. */
const handledHooksMax = 10_000;

export interface HookHandlers {
  readonly log: Log;
  readonly metrics: Metrics;
  /** Called with the commits of a push, oldest first, with their parents. */
  readonly onPushed: (repository: Repository, commits: readonly CommitNode[]) => void;
  /** An installation was added, removed or changed, so parked messages may succeed now. */
  readonly onInstalled: () => void;
  /** A user asked to re-run the checks on a commit. If this rejects, the webhook is not handled yet. */
  readonly onRerequested?: (repository: Repository, sha: string) => Promise<void> | void;
  /** True while this replica holds the Lease. Absent for commands that need no webhooks. */
  readonly isLeader?: () => boolean;
}

/**
 * Listens to GitHub's webhooks. They are only hints, and may arrive in any order or never (github-facts §1.9). A push adds to the
 * known history, an installation event retries parked messages, and "Re-run" writes checks again. Each delivery is handled once.
 */
export function listenToHooks(
  probot: Probot,
  { log, metrics, onPushed, onInstalled, onRerequested = () => {}, isLeader = () => true }: HookHandlers,
): void {
  const handled = new Set<string>();
  /** Records the id only after success, because a redelivery of a failed webhook has the same id (github-facts §1.9). */
  const handleOnce = async (id: string, handle: () => Promise<void> | void) => {
    if (handled.has(id)) return;
    await handle();
    handled.add(id);
    const [oldest] = handled;
    if (handled.size > handledHooksMax && oldest !== undefined) handled.delete(oldest);
  };
  probot.onAny(({ name }) => metrics.count("signalman_hooks_total", { event: name, outcome: "taken" }));
  probot.on("push", async ({ id, payload }) => {
    const repository = parseRepository(payload.repository.clone_url);
    if (repository === null || payload.forced) return;
    const commits = getPushedCommits(payload);
    if (commits.length > 0) await handleOnce(id, () => onPushed(repository, commits));
  });
  const rerun = async (id: string, { clone_url }: { clone_url: string }, sha: string) => {
    const repository = parseRepository(clone_url);
    // A standby writes nothing. The next poll handles the click, possibly on this replica after a failover.
    if (repository !== null && isLeader()) await handleOnce(id, () => onRerequested(repository, sha));
  };
  probot.on("check_run.rerequested", ({ id, payload }) => rerun(id, payload.repository, payload.check_run.head_sha));
  probot.on("check_suite.rerequested", ({ id, payload }) => rerun(id, payload.repository, payload.check_suite.head_sha));
  probot.on(["installation", "installation_repositories"], async ({ id, name }) => {
    await handleOnce(id, () => {
      log.info({ hook: name }, "installations changed");
      onInstalled();
    });
  });
  probot.onError((error) => {
    metrics.count("signalman_hooks_total", { event: "error", outcome: "failed" });
    log.warn({ reasons: getErrorMessages(error) }, "a GitHub webhook was rejected or could not be handled");
  });
}

/** Only the errors' messages, because the errors contain the whole request body, which is untrusted. */
function getErrorMessages(error: Error): readonly string[] {
  const errors = error instanceof AggregateError ? (error.errors as readonly Error[]) : [error];
  return errors.slice(0, 3).map((it) => truncate(toOneLine(it.message), limits.hostReasonMax));
}

interface Push {
  readonly before: string;
  readonly after: string;
  readonly commits: readonly { readonly id: string }[];
}

/**
 * A push lists commits without their parents. With several commits the parents are unknown, because of merges. A single commit
 * that was not force-pushed is certainly a child of the previous head, because all its ancestors were already there.
 */
function getPushedCommits({ before, after, commits }: Push): readonly CommitNode[] {
  const [only] = commits;
  const isNewBranch = /^0+$/.test(before);
  return commits.length === 1 && only?.id === after && !isNewBranch ? [{ sha: after, parents: [before] }] : [];
}
