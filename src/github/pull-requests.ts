import type { Octokit } from "@octokit/rest";
import type { CommitText, PullRequest, Repository } from "../core/history/relation.ts";
import { limits } from "../core/limits.ts";
import { countedFor } from "./paced-fetch.ts";

/** One node of `associatedPullRequests`. */
interface Node {
  readonly number: number;
  readonly title: string;
  readonly url: string;
  readonly merged: boolean;
  readonly mergedAt: string | null;
  readonly mergeCommit: { readonly oid: string } | null;
  readonly baseRefName: string;
  readonly baseRepository: { readonly nameWithOwner: string } | null;
  readonly headRefOid: string;
  /** null if the account is gone. */
  readonly author: { readonly login: string } | null;
}

interface Answer {
  readonly nameWithOwner: string;
  readonly [commit: `c${number}`]: {
    readonly associatedPullRequests?: { readonly nodes: readonly (Node | null)[] };
    /** Requested only for the last commit. */
    readonly message?: string;
    readonly author?: { readonly name: string | null } | null;
  } | null;
}

/** 50 commits with five pull requests each cost one point of GitHub's limit (github-facts §1.5). */
const commitsInQuery = 50;
const fields =
  "number title url merged mergedAt mergeCommit{oid} baseRefName baseRepository{nameWithOwner} headRefOid author{login}";

/**
 * The pull requests that introduced the commits: oldest merge first, no duplicates, at most `limits.pullRequestsMax`. Also
 * returns the author and the subject line of the last commit.
 *
 * GitHub also "associates" a commit with pull requests that only contain it (stacks, release branches, forks). A pull request
 * counts if it was merged in this repository, and either the commit is its merge commit or its base is the branch that Fleet
 * follows. If several count, the first one merged wins.
 */
export async function pullRequestsOf(
  { octokit, repository, shas, branch }: { octokit: Octokit; repository: Repository; shas: readonly string[]; branch: string },
  signal: AbortSignal,
): Promise<{ readonly pullRequests: readonly PullRequest[]; readonly headText: CommitText | null }> {
  let headText: CommitText | null = null;
  const found = new Map<number, { readonly pullRequest: PullRequest; readonly mergedAt: string }>();
  for (let start = 0; start < shas.length; start += commitsInQuery) {
    const batch = shas.slice(start, start + commitsInQuery).filter((it) => /^[0-9a-f]{40,64}$/.test(it));
    if (batch.length === 0) continue;
    const commits = batch.map(
      (sha, index) =>
        `c${index}:object(oid:"${sha}"){... on Commit{${sha === shas.at(-1) ? "message author{name} " : ""}associatedPullRequests(first:5){nodes{${fields}}}}}`,
    );
    const query = `query($owner:String!,$name:String!){repository(owner:$owner,name:$name){nameWithOwner ${commits.join(" ")}}}`;
    const { owner, name } = repository;
    const answer = await octokit.graphql<{ repository: Answer | null }>(query, {
      owner,
      name,
      headers: countedFor(owner),
      request: { signal },
    });
    for (const [index, sha] of batch.entries()) {
      const { message, author } = answer.repository?.[`c${index}`] ?? {};
      if (message !== undefined) headText = { author: author?.name ?? "", firstLine: message.split("\n", 1)[0] ?? "" };
      const nodes = answer.repository?.[`c${index}`]?.associatedPullRequests?.nodes ?? [];
      const here = nodes.filter((it) => it?.baseRepository?.nameWithOwner === answer.repository?.nameWithOwner);
      const node = introducing(here, { sha, branch });
      if (node !== null && !found.has(node.number))
        found.set(node.number, { pullRequest: toPullRequest(node, sha), mergedAt: node.mergedAt ?? "" });
    }
  }
  const oldestFirst = [...found.values()].sort((a, b) => (a.mergedAt < b.mergedAt ? -1 : a.mergedAt > b.mergedAt ? 1 : 0));
  return { pullRequests: oldestFirst.slice(-limits.pullRequestsMax).map((it) => it.pullRequest), headText };
}

function introducing(nodes: readonly (Node | null)[], { sha, branch }: { sha: string; branch: string }): Node | null {
  const merged = nodes.filter((it): it is Node => it !== null && it.merged);
  const candidates = merged.filter((it) => it.mergeCommit?.oid === sha || branch === "" || it.baseRefName === branch);
  return candidates.toSorted((a, b) => ((a.mergedAt ?? "") < (b.mergedAt ?? "") ? -1 : 1))[0] ?? null;
}

function toPullRequest(node: Node, sha: string): PullRequest {
  return {
    number: node.number,
    mergeCommit: node.mergeCommit?.oid ?? sha,
    headSha: node.headRefOid,
    title: node.title,
    url: node.url,
    ...(node.author !== null && { author: node.author.login }),
  };
}
