import { systemClock } from "../../clock/system-clock.ts";
import { withinDeadline } from "../../clock/within-deadline.ts";
import { getAccountKey, type HostAccount } from "../../core/destination/account.ts";
import { getTrackedRef } from "../../core/fleet/tracked-ref.ts";
import type { GitRepoRecord } from "../../core/fleet/record.ts";
import { parseRepository } from "../../core/git/parse-repository.ts";
import { toIsoTime } from "../../core/message/event-document.ts";
import { shouldFollowBranch } from "../../core/reports/events/branch-watch.ts";
import { createCommandPolicy } from "../../core/notification/resolving/repository-policy.ts";
import type { Rule } from "../../core/notification/rule.ts";
import { toOneLine } from "../../core/text/one-line.ts";
import type { LiveGitRepo } from "../live-cluster.ts";
import { formatRoughDuration } from "./duration.ts";
import type { CommandContext } from "../command.ts";

/** A user is waiting for the explanation, which is useful even without the host's response. */
const timeoutMs = 5_000;

/** The head of a GitRepo's branch, if Fleet has not picked it up. */
export interface UnseenHead {
  readonly head: string;
  /** When `run` detected that Fleet is behind; Infinity if it has stored nothing about that. */
  readonly sinceMs: number;
}

/**
 * Queries the git host. null if Fleet has the head or follows no branch, the namespace has no grant, or the request times out.
 */
export async function findUnseenHead(
  { view, memory }: LiveGitRepo,
  rules: readonly Rule[],
  call: CommandContext,
): Promise<UnseenHead | null> {
  if (!shouldFollowBranch(view.gitRepo) || !createCommandPolicy(call.settings.repositoryPolicy)(view.gitRepo)) return null;
  const deadline = { clock: systemClock, signal: call.signal, afterMs: timeoutMs };
  const head = await withinDeadline(deadline, ({ signal }) => fetchBranchHead(view.gitRepo, rules, { ...call, signal })).catch(
    () => null,
  );
  const { commit, pollingCommit, accepted } = view.gitRepo;
  const isRejected = head === pollingCommit && accepted?.status === "False";
  return head === null || head === commit || isRejected ? null : { head, sinceMs: memory.behindMs };
}

/** Tries the accounts of the GitRepo's own rules, and then the App or token in the settings. */
async function fetchBranchHead(
  { repo, branch }: GitRepoRecord,
  rules: readonly Rule[],
  { settings, connections, signal }: CommandContext,
): Promise<string | null> {
  const repository = parseRepository(repo);
  const byKey = new Map<string, HostAccount>();
  for (const { account } of rules) if (account !== null) byKey.set(getAccountKey(account), account);
  if (repository === null || (byKey.size === 0 && settings.appId === 0 && settings.gitHubToken === "")) return null;
  const { GitReader } = await import("../../hosts/git-reader.ts");
  const reader = new GitReader({ getHost: await connections.hosts(signal), clock: systemClock });
  const result = await reader.branchHead({ repository, branch, accounts: [...byKey.values()] }, signal);
  return result.kind === "head" ? result.sha : null;
}

/** A paragraph for the explanation. It describes how Fleet polls, so that the user can see whether waiting will help. */
export function formatUnseenHead(unseen: UnseenHead | null, gitRepo: GitRepoRecord, now: number): string {
  if (unseen === null) return "";
  const { pollingDisabled, pollingIntervalMs, lastPollingMs } = gitRepo;
  const since = unseen.sinceMs < now ? ` (for ${formatRoughDuration(now - unseen.sinceMs)})` : "";
  const last = lastPollingMs === 0 ? "has not polled yet" : `last polled ${formatRoughDuration(now - lastPollingMs)} ago`;
  const polling = pollingDisabled
    ? "Polling is disabled, so Fleet only picks up commits after a webhook or a forced sync."
    : `Fleet polls every ${formatRoughDuration(pollingIntervalMs)} and ${last}.`;
  const branch = toOneLine(getTrackedRef(gitRepo));
  return `\nFleet is behind ${branch}${since}: it has not picked up the latest commit, ${unseen.head}.\n  ${polling}\n`;
}

/** The field for the JSON output; none if Fleet is not known to be behind. */
export function toUnseenHeadJson(unseen: UnseenHead | null): object {
  if (unseen === null) return {};
  return { behind: { head: unseen.head, sinceTime: unseen.sinceMs === Infinity ? "" : toIsoTime(unseen.sinceMs) } };
}
