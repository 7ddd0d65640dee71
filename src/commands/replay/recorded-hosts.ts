import type { Clock } from "../../clock/clock.ts";
import { hostNameOf } from "../../core/destination/account.ts";
import type { HostName } from "../../core/destination/hosts.ts";
import { AssumedHosts } from "../../hosts/assumed-hosts.ts";
import type { HostOf } from "../../hosts/connect-hosts.ts";
import { GitReader } from "../../hosts/git-reader.ts";
import type { RepositoryHost } from "../../ports/ports.ts";
import { assumedSite } from "../assumed-site.ts";
import type { Branch } from "./polled-head.ts";
import type { RecordedCommits } from "./recorded-commits.ts";
import { NotRecordedError, RecordedGit } from "./recorded-git.ts";
import type { SiteSettings } from "../../core/destination/hosts/github-site.ts";

interface Recorded {
  readonly commits: RecordedCommits;
  readonly settings: SiteSettings;
  readonly clock: Clock;
  /** The head of a branch; null if it is unknown, so that later polls confirm a commit. */
  readonly headOf: (branch: Branch) => string | null;
}

const pullRequestPaths: Readonly<Record<HostName, string>> = { github: "pull", gitea: "pulls", gitlab: "-/merge_requests" };

/** The reader of `run`, on a recorded history. As in `run`, a repository has a history only if an account could ask its host. */
export function recordedReader({ clock, ...recorded }: Recorded): RepositoryHost {
  const reader = new GitReader({ hostOf: recordedHosts(recorded), clock });
  return {
    relation: (question, signal) => reader.relation(question, signal).then(asFinal),
    branchHead: (question, signal) => reader.branchHead(question, signal).then(asFinal),
    pullRequests: (question, signal) => reader.pullRequests(question, signal).then(asFinal),
    pullRequest: (question, signal) => reader.pullRequest(question, signal).then(asFinal),
    // A commit of a source repository may exist although the recording lacks it.
    async commit(question, signal) {
      const answer = await reader.commit(question, signal);
      return answer.kind === "commitNotKnown"
        ? { kind: "noRepository", reason: "the commit is not in the recording", isFinal: true }
        : asFinal(answer);
    },
  };
}

function asFinal<Answer extends { readonly kind: string }>(answer: Answer): Answer {
  return answer.kind === "noRepository" ? { ...answer, isFinal: true } : answer;
}

function recordedHosts({ commits, settings, headOf }: Omit<Recorded, "clock">): HostOf {
  const assumed = new AssumedHosts();
  return (account) => {
    const host = assumed.of(account, { ownSiteOf: (name) => assumedSite(settings, name), onWrite: () => {} });
    return {
      ...host,
      async open(repository, signal) {
        const hosted = await host.open(repository, signal);
        const git = new RecordedGit({
          commits,
          numberPrefix: hosted.git.numberPrefix,
          pullRequestsUrl: `https://${repository.host}/${repository.owner}/${repository.name}/${pullRequestPaths[hostNameOf(account)]}/`,
          headOf: (branch) => headOf({ repository, branch }),
        });
        return { ...hosted, git };
      },
      failureOf: (error, now) =>
        error instanceof NotRecordedError
          ? { kind: "noAccess", code: "NotInstalled", reason: error.message }
          : host.failureOf(error, now),
    };
  };
}
