import { isFullSha } from "../../core/git/cherry-pick-trailers.ts";
import type { CommitNode, PullRequest } from "../../core/git/relation.ts";
import { getAuthorFields } from "../shared/people.ts";
import type { GitHubContext } from "./context.ts";
import { toOwnerHeaders } from "./throttled-fetch.ts";
import type { FoundCommit } from "../../ports/git-host.ts";
import { type MergedRequest, assignPullRequests } from "../shared/merged-request.ts";

/** One node of `associatedPullRequests`. */
interface PullRequestNode {
  readonly number: number;
  readonly title: string;
  readonly url: string;
  readonly merged: boolean;
  readonly mergedAt: string | null;
  readonly mergeCommit: { readonly oid: string } | null;
  readonly baseRefName: string;
  readonly headRefName: string;
  readonly baseRepository: { readonly nameWithOwner: string } | null;
  readonly headRefOid: string;
  /** null if the account is gone. */
  readonly author: { readonly __typename?: string; readonly login: string } | null;
  readonly mergedBy?: PullRequestNode["author"];
}

interface CommitsResponse {
  readonly nameWithOwner: string;
  readonly recent?: { readonly nodes: readonly (PullRequestNode | null)[] };
  readonly [commit: `c${number}`]: {
    readonly oid?: string;
    readonly associatedPullRequests?: { readonly nodes: readonly (PullRequestNode | null)[] };
    readonly message?: string;
    readonly parents?: { readonly nodes: readonly { readonly oid: string }[] };
    readonly author?: { readonly name: string | null; readonly user?: { readonly login: string } | null } | null;
  } | null;
}

/** 50 commits with five pull requests each cost one point of GitHub's limit (github-facts §1.5). */
const commitsInQuery = 50;
const pullRequestFields =
  "number title url merged mergedAt mergeCommit{oid} baseRefName headRefName baseRepository{nameWithOwner} headRefOid author{__typename login} mergedBy{__typename login}";

/** Adds the message and the pull request to each commit that exists on GitHub. */
export async function describeGitHubCommits(
  github: GitHubContext,
  commits: readonly CommitNode[],
  branch: string,
): Promise<readonly FoundCommit[]> {
  const found = [];
  const valid = commits.filter(({ sha }) => /^[0-9a-f]{7,64}$/.test(sha));
  // For a commit of the default branch, GitHub guarantees only the pull request that introduced it, so promotions are queried
  // too.
  const promotions = `recent:pullRequests(baseRefName:${JSON.stringify(branch)},states:[MERGED],orderBy:{field:UPDATED_AT,direction:DESC},first:20){nodes{${pullRequestFields}}}`;
  let recent: readonly (PullRequestNode | null)[] = [];
  for (let start = 0; start < valid.length; start += commitsInQuery) {
    const batch = valid.slice(start, start + commitsInQuery);
    const objects = batch.map(
      ({ sha }, index) =>
        `c${index}:object(${isFullSha(sha) ? "oid" : "expression"}:"${sha}"){... on Commit{oid message author{name user{login}} parents(first:8){nodes{oid}} associatedPullRequests(first:5){nodes{${pullRequestFields}}}}}`,
    );
    if (start === 0 && branch !== "") objects.push(promotions);
    const response = await queryRepository<CommitsResponse>(github, `nameWithOwner ${objects.join(" ")}`);
    recent = response?.recent?.nodes ?? recent;
    for (const [index, node] of batch.entries()) {
      const commit = response?.[`c${index}`];
      if (!commit) continue;
      const sha = commit.oid ?? node.sha;
      const endingHere = recent.filter((it) => (it?.mergeCommit?.oid ?? it?.headRefOid) === sha);
      // GitHub also "associates" a commit with open pull requests, and with those of forks.
      const requests = [...(commit.associatedPullRequests?.nodes ?? []), ...endingHere].flatMap((it) =>
        it?.merged && it.baseRepository?.nameWithOwner === response.nameWithOwner ? [toMergedRequest(it, sha)] : [],
      );
      const parents = commit.parents?.nodes.map((it) => it.oid) ?? node.parents;
      const { name, user } = commit.author ?? {};
      found.push({ sha, parents, message: commit.message ?? "", author: name ?? "", login: user?.login, requests });
    }
  }
  return await addBranchCommits(github, assignPullRequests(found, branch));
}

interface BranchCommitsResponse {
  readonly commits: {
    readonly nodes: readonly ({
      readonly commit: {
        readonly oid: string;
        readonly message: string;
        readonly parents: { readonly nodes: readonly { readonly oid: string }[] };
      };
    } | null)[];
  };
}

/** Each listed commit counts towards the query's cost, for its parents. */
const pullRequestsInQuery = 20;

/** Adds the commits of the source branch to the last commit of each squash or rebase. */
async function addBranchCommits(github: GitHubContext, commits: readonly FoundCommit[]): Promise<readonly FoundCommit[]> {
  const getRewrittenNumber = ({ sha, parents, pullRequest }: FoundCommit) =>
    parents.length === 1 && pullRequest?.mergeCommit === sha && pullRequest.headSha !== sha ? pullRequest.number : null;
  const numbers = commits.flatMap((it) => getRewrittenNumber(it) ?? []);
  const responses: Record<string, BranchCommitsResponse | null> = {};
  for (let start = 0; start < numbers.length; start += pullRequestsInQuery) {
    const selections = numbers
      .slice(start, start + pullRequestsInQuery)
      .map(
        (it) => `p${it}:pullRequest(number:${it}){commits(last:100){nodes{commit{oid message parents(first:2){nodes{oid}}}}}}`,
      );
    Object.assign(responses, await queryRepository(github, selections.join(" ")));
  }
  return commits.map((it) => {
    const number = getRewrittenNumber(it);
    const response = number === null ? null : responses[`p${number}`];
    if (!response) return it;
    const ownCommits = response.commits.nodes
      .flatMap((node) => (node ? [node.commit] : []))
      .map(({ oid, message, parents }) => ({ sha: oid, message, parents: parents.nodes.map((parent) => parent.oid) }));
    return { ...it, ownCommits };
  });
}

export async function fetchMergedPullRequest(github: GitHubContext, number: number): Promise<PullRequest | null> {
  try {
    const response = await queryRepository<{ pullRequest: PullRequestNode | null }>(
      github,
      `pullRequest(number:${number}){${pullRequestFields}}`,
    );
    const node = response?.pullRequest;
    return node?.merged && node.mergeCommit ? toPullRequest(node, node.mergeCommit.oid) : null;
  } catch (error) {
    // The number may belong to an issue, or may not exist.
    if ((error as { errors?: readonly { type?: string }[] }).errors?.[0]?.type === "NOT_FOUND") return null;
    throw error;
  }
}

export async function fetchOpenPullRequests(github: GitHubContext, branch: string): Promise<readonly PullRequest[]> {
  const response = await queryRepository<{
    pullRequests: { nodes: readonly (PullRequestNode & { isCrossRepository: boolean })[] };
  }>(
    github,
    `pullRequests(headRefName:${JSON.stringify(branch)},states:[OPEN],first:100){nodes{${pullRequestFields} isCrossRepository}}`,
  );
  return (response?.pullRequests.nodes ?? []).filter((it) => !it.isCrossRepository).map((it) => toPullRequest(it, it.headRefOid));
}

async function queryRepository<Found>(
  { octokit, repository: { owner, name }, signal }: GitHubContext,
  selection: string,
): Promise<Found | null> {
  const response = await octokit.graphql<{ repository: Found | null }>(
    `query($owner:String!,$name:String!){repository(owner:$owner,name:$name){${selection}}}`,
    { owner, name, headers: toOwnerHeaders(owner), request: { signal } },
  );
  return response.repository;
}

function toMergedRequest(node: PullRequestNode, sha: string): MergedRequest {
  return {
    pullRequest: toPullRequest(node, sha),
    mergedMs: Date.parse(node.mergedAt ?? "") || 0,
    source: node.headRefName,
    target: node.baseRefName,
  };
}

function toPullRequest(node: PullRequestNode, sha: string): PullRequest {
  const toAccount = (it: PullRequestNode["mergedBy"]) => ({ login: it?.login, isApp: it?.["__typename"] === "Bot" });
  return {
    number: node.number,
    mergeCommit: node.mergeCommit?.oid ?? sha,
    headSha: node.headRefOid,
    title: node.title,
    url: node.url,
    ...getAuthorFields(toAccount(node.author), toAccount(node.mergedBy)),
  };
}
