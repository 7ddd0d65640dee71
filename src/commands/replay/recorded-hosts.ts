import type { Clock } from "../../clock/clock.ts";
import { getAccountHostName } from "../../core/destination/account.ts";
import type { HostName } from "../../core/destination/hosts.ts";
import { DryRunHosts } from "../../hosts/dry-run-hosts.ts";
import type { HostResolver } from "../../hosts/connect-hosts.ts";
import { GitReader } from "../../hosts/git-reader.ts";
import type { RepositoryHost } from "../../ports/ports.ts";
import { guessGitHubUrls } from "../assumed-urls.ts";
import type { RepositoryBranch } from "./polled-head.ts";
import type { RecordedCommits } from "./recorded-commits.ts";
import { NotRecordedError, RecordedGit } from "./recorded-git.ts";
import type { GitHubUrlSettings } from "../../core/destination/hosts/github-urls.ts";

interface RecordedHostOptions {
  readonly commits: RecordedCommits;
  readonly settings: GitHubUrlSettings;
  readonly clock: Clock;
  /** The head of a branch; null if it is unknown, so that later polls confirm a commit. */
  readonly getHead: (branch: RepositoryBranch) => string | null;
}

const pullRequestPaths: Readonly<Record<HostName, string>> = { github: "pull", gitea: "pulls", gitlab: "-/merge_requests" };

/**
 * The git reader of `run`, on a recorded history. As in `run`, a repository has a history only if an account could query its
 * host.
 */
export function createRecordedReader({ clock, ...recorded }: RecordedHostOptions): RepositoryHost {
  const reader = new GitReader({ getHost: createRecordedHosts(recorded), clock });
  return {
    relation: (query, signal) => reader.relation(query, signal).then(markFinal),
    branchHead: (query, signal) => reader.branchHead(query, signal).then(markFinal),
    pullRequests: (query, signal) => reader.pullRequests(query, signal).then(markFinal),
    pullRequest: (query, signal) => reader.pullRequest(query, signal).then(markFinal),
    // A commit of a source repository may exist even if it is missing from the recording.
    async commit(query, signal) {
      const result = await reader.commit(query, signal);
      return result.kind === "commitNotKnown"
        ? { kind: "noRepository", reason: "the commit is not in the recording", isFinal: true }
        : markFinal(result);
    },
  };
}

function markFinal<Result extends { readonly kind: string }>(result: Result): Result {
  return result.kind === "noRepository" ? { ...result, isFinal: true } : result;
}

function createRecordedHosts({ commits, settings, getHead }: Omit<RecordedHostOptions, "clock">): HostResolver {
  const assumed = new DryRunHosts();
  return (account) => {
    const host = assumed.getHost(account, { getOwnUrls: (name) => guessGitHubUrls(settings, name), onWrite: () => {} });
    return {
      ...host,
      async open(repository, signal) {
        const hosted = await host.open(repository, signal);
        const git = new RecordedGit({
          commits,
          numberPrefix: hosted.git.numberPrefix,
          pullRequestsUrl: `https://${repository.host}/${repository.owner}/${repository.name}/${pullRequestPaths[getAccountHostName(account)]}/`,
          getHead: (branch) => getHead({ repository, branch }),
        });
        return { ...hosted, git };
      },
      classifyError: (error, now) =>
        error instanceof NotRecordedError
          ? { kind: "noAccess", code: "NotInstalled", reason: error.message }
          : host.classifyError(error, now),
    };
  };
}
