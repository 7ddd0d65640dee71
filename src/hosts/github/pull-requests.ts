import type { Octokit } from "@octokit/rest";
import type { CommitNode, PullRequest, Repository } from "../../core/history/relation.ts";
import { countedFor } from "./paced-fetch.ts";
import type { FoundCommit } from "../../ports/git-host.ts";

/** One node of `associatedPullRequests`. */
interface Node {
  readonly number: number;
  readonly title: string;
  readonly body?: string;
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
    readonly message?: string;
    readonly parents?: { readonly nodes: readonly { readonly oid: string }[] };
    readonly author?: { readonly name: string | null } | null;
  } | null;
}

/** 50 commits with five pull requests each cost one point of GitHub's limit (github-facts §1.5). */
const commitsInQuery = 50;
const fields =
  "number title body url merged mergedAt mergeCommit{oid} baseRefName baseRepository{nameWithOwner} headRefOid author{login}";

interface Place {
  readonly octokit: Octokit;
  readonly repository: Repository;
  readonly branch: string;
}

/** Adds the message and the pull request to each commit that GitHub knows. */
export async function describe(
  place: Place,
  commits: readonly CommitNode[],
  signal: AbortSignal,
): Promise<readonly FoundCommit[]> {
  const found: FoundCommit[] = [];
  const valid = commits.filter(({ sha }) => /^[0-9a-f]{40,64}$/.test(sha));
  for (let start = 0; start < valid.length; start += commitsInQuery) {
    const batch = valid.slice(start, start + commitsInQuery);
    const objects = batch.map(
      ({ sha }, index) =>
        `c${index}:object(oid:"${sha}"){... on Commit{message author{name} parents(first:8){nodes{oid}} associatedPullRequests(first:5){nodes{${fields}}}}}`,
    );
    const answer = await query<Answer>(place, `nameWithOwner ${objects.join(" ")}`, signal);
    for (const [index, { sha, parents }] of batch.entries()) {
      const commit = answer?.[`c${index}`];
      if (!commit) continue;
      const nodes = commit.associatedPullRequests?.nodes ?? [];
      const here = nodes.filter((it) => it?.baseRepository?.nameWithOwner === answer.nameWithOwner);
      const node = introducing(here, { sha, branch: place.branch });
      found.push({
        sha,
        parents: commit.parents?.nodes.map((it) => it.oid) ?? parents,
        message: commit.message ?? "",
        author: commit.author?.name ?? "",
        pullRequest: node && toPullRequest(node, sha),
        mergedMs: Date.parse(node?.mergedAt ?? "") || 0,
        description: node?.body ?? "",
      });
    }
  }
  return found;
}

export async function mergedPullRequest(place: Place, number: number, signal: AbortSignal): Promise<PullRequest | null> {
  try {
    const answer = await query<{ pullRequest: Node | null }>(place, `pullRequest(number:${number}){${fields}}`, signal);
    const node = answer?.pullRequest;
    return node?.merged && node.mergeCommit ? toPullRequest(node, node.mergeCommit.oid) : null;
  } catch (error) {
    // The number can be that of an issue, or of nothing at all.
    if ((error as { errors?: readonly { type?: string }[] }).errors?.[0]?.type === "NOT_FOUND") return null;
    throw error;
  }
}

export async function openPullRequests(place: Place, signal: AbortSignal): Promise<readonly PullRequest[]> {
  const answer = await query<{ pullRequests: { nodes: readonly (Node & { isCrossRepository: boolean })[] } }>(
    place,
    `pullRequests(headRefName:${JSON.stringify(place.branch)},states:[OPEN],first:100){nodes{${fields} isCrossRepository}}`,
    signal,
  );
  return (answer?.pullRequests.nodes ?? []).filter((it) => !it.isCrossRepository).map((it) => toPullRequest(it, it.headRefOid));
}

async function query<Found>(
  { octokit, repository: { owner, name } }: Place,
  selection: string,
  signal: AbortSignal,
): Promise<Found | null> {
  const answer = await octokit.graphql<{ repository: Found | null }>(
    `query($owner:String!,$name:String!){repository(owner:$owner,name:$name){${selection}}}`,
    { owner, name, headers: countedFor(owner), request: { signal } },
  );
  return answer.repository;
}

/**
 * GitHub also "associates" a commit with pull requests that only contain it (stacks, release branches, forks). A pull request
 * counts if it was merged in this repository, and either the commit is its merge commit or its base is the branch that Fleet
 * follows. If several count, the first one merged wins.
 */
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
