import { graphql } from "graphql";
import type { GitCommit } from "../world/git-history.ts";
import type { GitHubAccount } from "../world/github-account.ts";
import { GitHubError } from "../world/github-error.ts";
import type { NeededPermission } from "./github-api-operations.ts";
import type { Principal } from "../world/github-installations.ts";
import type { PullRequest } from "../world/github-pull-request.ts";
import type { GitHubRepository } from "../world/github-repository.ts";
import type { GitHubWorld } from "../world/github.ts";
import { principalName } from "./github-api-app.ts";
import { isoDate, nodeId } from "./github-api-shapes.ts";
import type { GitHubUrls } from "./github-api-urls.ts";
import type { GitHubGraphqlSchema } from "./github-graphql-schema.ts";
import { simulatedSchema } from "./github-graphql-types.ts";

export interface GraphqlRequest {
  readonly world: GitHubWorld;
  readonly principal: Principal;
  readonly urls: GitHubUrls;
  readonly body: Readonly<Record<string, unknown>>;
  /** null disables validation against GitHub's schema. */
  readonly schema: GitHubGraphqlSchema | null;
}

export interface GraphqlAnswer {
  /** The parts of `data` that do not match GitHub's schema, one per line. */
  readonly problems: readonly string[];
  readonly data?: unknown;
  readonly errors?: readonly object[];
}

type GraphqlArguments = Readonly<Record<string, string | number | readonly string[] | undefined>>;

/** An object of the response. A field that is a function is called with its arguments. */
type GraphqlObject = Readonly<Record<string, ((given: GraphqlArguments) => unknown) | object | string | number | boolean | null>>;

/** An error that GitHub reports for one field, which becomes null. Any other error in a field is a bug in the simulator. */
class GraphqlFieldError extends Error {
  readonly type: string;
  constructor(type: string, message: string) {
    super(message);
    this.type = type;
  }
}

/**
 * The part of GitHub's GraphQL that reads repositories, commits, their pull requests, branches and comparisons. Names and
 * meanings follow GitHub's schema. A field that is not simulated gets the error for an unknown field.
 */
export async function answerGraphql(request: GraphqlRequest): Promise<GraphqlAnswer> {
  const { body, schema } = request;
  const { query, variables } = body;
  if (typeof query !== "string") throw new GitHubError(400, "A query attribute must be specified and must be a string.");
  const variableValues = (variables ?? {}) as Record<string, unknown>;
  const { data, errors = [] } = await graphql({
    schema: simulatedSchema,
    source: query,
    rootValue: rootObject(request),
    variableValues,
  });
  const refusals = data === undefined ? errors.map((it) => it.message) : (schema?.queryProblems(query) ?? []);
  if (refusals.length > 0) return { problems: [], errors: refusals.map((message) => ({ message })) };
  const typed = errors.map(({ originalError: cause, path, message }) => ({
    type: cause instanceof GraphqlFieldError ? cause.type : undefined,
    path,
    message,
  }));
  const problems = typed.filter((it) => it.type === undefined).map((it) => it.message);
  return { problems, data, ...(typed.length > 0 && { errors: typed }) };
}

function rootObject(request: GraphqlRequest): GraphqlObject {
  const { world, principal } = request;
  return {
    repository: (given) => {
      const name = `${String(given["owner"])}/${String(given["name"])}`;
      // Unlike REST, GraphQL resolves a previous name without a redirect.
      const repository = world.findRepository(name) ?? world.renamedRepository(name);
      if (repository === null || !sees(request, repository, { permission: "metadata", level: "read" })) {
        throw new GraphqlFieldError("NOT_FOUND", `Could not resolve to a Repository with the name '${name}'.`);
      }
      return repositoryObject(request, repository);
    },
    rateLimit: () => {
      const { limit, remaining, used, resetSeconds } = world.rateLimits.state(principalName(principal), "graphql");
      return { limit, remaining, used, cost: 1, resetAt: isoDate(resetSeconds * 1000) };
    },
    viewer: () => {
      const account = principal.kind === "user" ? principal.account : world.installations.app.bot;
      return accountObject(account, request);
    },
  };
}

function repositoryObject(request: GraphqlRequest, repository: GitHubRepository): GraphqlObject {
  const requireContents = () => requirePermission(request, repository, { permission: "contents", level: "read" });
  return {
    id: nodeId("R", repository.id),
    databaseId: repository.id,
    name: repository.name,
    nameWithOwner: repository.fullName,
    url: `${request.urls.web}/${repository.fullName}`,
    isPrivate: repository.private,
    owner: () => accountObject(repository.owner, request),
    defaultBranchRef: () => referenceObject(request, repository, repository.defaultBranch),
    object: (given) => {
      requireContents();
      const sha = repository.resolve(String(given["oid"] ?? given["expression"]));
      const commit = sha === null ? null : repository.history.lookup(sha);
      return commit === null ? null : commitObject(request, repository, commit);
    },
    ref: (given) => {
      requireContents();
      return referenceObject(request, repository, String(given["qualifiedName"]).replace(/^refs\/heads\//, ""));
    },
    pullRequests: (given) => {
      requirePermission(request, repository, { permission: "pull_requests", level: "read" });
      const { states } = given as { states?: readonly unknown[] };
      const ordered = repository
        .pullRequests()
        .toSorted((one, other) => (given["orderBy"] ? other.updatedMs - one.updatedMs : 0));
      const asked = ordered
        .map((it) => pullRequestObject(request, repository, it))
        .filter((it) => ["headRefName", "baseRefName"].every((name) => it[name] === (given[name] ?? it[name])))
        .filter((it) => states?.includes(it["state"]) !== false);
      return connection(asked, given);
    },
    pullRequest: (given) => {
      requirePermission(request, repository, { permission: "pull_requests", level: "read" });
      const number = Number(given["number"]);
      const pullRequest = repository.pullRequests().find((each) => each.number === number);
      if (pullRequest !== undefined) return pullRequestObject(request, repository, pullRequest);
      throw new GraphqlFieldError("NOT_FOUND", `Could not resolve to a PullRequest with the number of ${number}.`);
    },
  };
}

function commitObject(request: GraphqlRequest, repository: GitHubRepository, commit: GitCommit): GraphqlObject {
  const parents = () =>
    commit.parents.flatMap((sha) => {
      const parent = repository.history.lookup(sha);
      return parent === null ? [] : [commitObject(request, repository, parent)];
    });
  // No simulated account has added an email address, so only GitHub's noreply address links a commit to an account.
  const login = /^\d+\+(.+)@users\.noreply\.github\.com$/.exec(commit.authorEmail)?.[1];
  const user = login === undefined ? null : accountObject(request.world.account(login), request);
  return {
    __typename: "Commit",
    id: nodeId("C", commit.sha),
    oid: commit.sha,
    abbreviatedOid: commit.sha.slice(0, 7),
    message: commit.message,
    messageHeadline: commit.message.split("\n")[0] ?? "",
    committedDate: isoDate(commit.committedMs),
    author: { name: commit.authorName, email: commit.authorEmail, user },
    url: `${request.urls.web}/${repository.fullName}/commit/${commit.sha}`,
    parents: (given) => connection(parents(), given),
    associatedPullRequests: async (given) => {
      requirePermission(request, repository, { permission: "pull_requests", level: "read" });
      const pullRequests = await repository.associatedPullRequests(commit.sha);
      const objects = pullRequests.map((each) => pullRequestObject(request, repository, each));
      return connection(objects, given);
    },
  };
}

function pullRequestObject(request: GraphqlRequest, repository: GitHubRepository, pullRequest: PullRequest): GraphqlObject {
  const commit = (sha: string | null) => {
    const found = sha === null ? null : repository.history.lookup(sha);
    return found === null ? null : commitObject(request, repository, found);
  };
  const merged = pullRequest.mergeCommitSha !== null;
  return {
    id: nodeId("PR", pullRequest.id),
    databaseId: pullRequest.id,
    number: pullRequest.number,
    title: pullRequest.title,
    body: pullRequest.body ?? "",
    url: `${request.urls.web}/${repository.fullName}/pull/${pullRequest.number}`,
    state: merged ? "MERGED" : pullRequest.state.toUpperCase(),
    merged,
    mergedAt: pullRequest.mergedMs === null ? null : isoDate(pullRequest.mergedMs),
    mergeCommit: () => commit(pullRequest.mergeCommitSha),
    commits: async (given) => {
      const shas = await repository.history.range(pullRequest.baseSha, pullRequest.headSha);
      return connection(
        shas.map((sha) => ({ commit: commit(sha) })),
        given,
      );
    },
    locked: pullRequest.conversation === "locked",
    isCrossRepository: false,
    baseRefName: pullRequest.baseBranch,
    baseRefOid: pullRequest.baseSha,
    headRefName: pullRequest.headBranch,
    headRefOid: pullRequest.headSha,
    createdAt: isoDate(pullRequest.createdMs),
    baseRepository: () => repositoryObject(request, repository),
    headRepository: () => repositoryObject(request, repository),
    author: () => accountObject(pullRequest.author, request),
    mergedBy: () => (pullRequest.mergedBy === undefined ? null : accountObject(pullRequest.mergedBy, request)),
  };
}

/** A branch; null if there is none. */
function referenceObject(request: GraphqlRequest, repository: GitHubRepository, branch: string): GraphqlObject | null {
  const sha = repository.shownHead(branch);
  const commit = sha === null ? null : repository.history.lookup(sha);
  if (sha === null || commit === null) return null;
  return {
    name: branch,
    prefix: "refs/heads/",
    target: () => commitObject(request, repository, commit),
    // `headRef` may be a SHA (github-facts §1.6); the branch is the base.
    compare: async (given) => {
      const head = repository.resolve(String(given["headRef"]));
      if (head === null) return null;
      const { status, aheadBy, behindBy } = await repository.history.compare(sha, head);
      return { status: status.toUpperCase(), aheadBy, behindBy };
    },
  };
}

function accountObject(account: GitHubAccount, { urls }: GraphqlRequest): GraphqlObject {
  return {
    __typename: account.type,
    // Only the REST API adds "[bot]" to an App's name.
    login: account.login.replace(/\[bot\]$/, ""),
    databaseId: account.id,
    url: `${urls.web}/${account.login}`,
  };
}

/** GitHub rejects a connection without `first` or `last`, or with a size above 100 (github-facts §1.5). */
function connection(nodes: readonly GraphqlObject[], given: GraphqlArguments): GraphqlObject {
  const count = given["first"] ?? given["last"];
  if (typeof count !== "number") {
    throw new GraphqlFieldError(
      "MISSING_PAGINATION_BOUNDARIES",
      "You must provide a `first` or `last` value to properly paginate the connection.",
    );
  }
  if (count > 100) {
    throw new GraphqlFieldError(
      "EXCESSIVE_PAGINATION",
      `Requesting ${count} records exceeds the \`first\` limit of 100 records.`,
    );
  }
  const shown = given["first"] === undefined ? nodes.slice(Math.max(0, nodes.length - count)) : nodes.slice(0, count);
  const pageInfo = { hasNextPage: shown.length < nodes.length, endCursor: null };
  return { nodes: shown, totalCount: nodes.length, pageInfo };
}

function sees(request: GraphqlRequest, repository: GitHubRepository, needed: NeededPermission): boolean {
  try {
    request.world.installations.checkAccess(request.principal, repository, needed);
    return true;
  } catch {
    return false;
  }
}

function requirePermission(request: GraphqlRequest, repository: GitHubRepository, needed: NeededPermission): void {
  if (!sees(request, repository, needed)) throw new GraphqlFieldError("FORBIDDEN", "Resource not accessible by integration");
}
