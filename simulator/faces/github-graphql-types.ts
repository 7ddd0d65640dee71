import { buildSchema } from "graphql";

/** The simulated part of GitHub's schema. The full schema is 8 MB, too much for the demo; a test compares each field with it. */
export const simulatedSchema = buildSchema(`
  scalar DateTime
  scalar GitObjectID
  scalar URI
  enum ComparisonStatus { AHEAD BEHIND DIVERGED IDENTICAL }
  enum PullRequestState { CLOSED MERGED OPEN }
  enum IssueOrderField { UPDATED_AT }
  enum OrderDirection { DESC }
  input IssueOrder { field: IssueOrderField!, direction: OrderDirection! }

  type Query { repository(owner: String!, name: String!): Repository, rateLimit: RateLimit, viewer: User! }
  type RateLimit { limit: Int!, remaining: Int!, used: Int!, cost: Int!, resetAt: DateTime! }
  type PageInfo { hasNextPage: Boolean!, endCursor: String }

  interface Actor { login: String!, url: URI! }
  interface RepositoryOwner { login: String!, url: URI! }
  type User implements Actor & RepositoryOwner { login: String!, url: URI!, databaseId: Int }
  type Organization implements Actor & RepositoryOwner { login: String!, url: URI!, databaseId: Int }
  type Bot implements Actor { login: String!, url: URI!, databaseId: Int }

  type Repository {
    id: ID!, databaseId: Int, name: String!, nameWithOwner: String!, url: URI!, isPrivate: Boolean!, owner: RepositoryOwner!
    defaultBranchRef: Ref
    ref(qualifiedName: String!): Ref
    object(oid: GitObjectID, expression: String): GitObject
    pullRequest(number: Int!): PullRequest
    pullRequests(
      headRefName: String, baseRefName: String, states: [PullRequestState!], orderBy: IssueOrder, first: Int, last: Int
    ): PullRequestConnection!
  }
  type Ref { name: String!, prefix: String!, target: GitObject, compare(headRef: String!): Comparison }
  type Comparison { status: ComparisonStatus!, aheadBy: Int!, behindBy: Int! }

  interface GitObject { id: ID!, oid: GitObjectID!, abbreviatedOid: String! }
  type GitActor { name: String, email: String, user: User }
  type Commit implements GitObject {
    id: ID!, oid: GitObjectID!, abbreviatedOid: String!, url: URI!
    message: String!, messageHeadline: String!, committedDate: DateTime!, author: GitActor
    parents(first: Int, last: Int): CommitConnection!
    associatedPullRequests(first: Int, last: Int): PullRequestConnection
  }
  type CommitConnection { nodes: [Commit], totalCount: Int!, pageInfo: PageInfo! }

  type PullRequest {
    id: ID!, databaseId: Int, number: Int!, title: String!, body: String!, url: URI!, author: Actor, createdAt: DateTime!
    state: PullRequestState!, locked: Boolean!, merged: Boolean!, mergedAt: DateTime, mergedBy: Actor, mergeCommit: Commit
    baseRefName: String!, baseRefOid: GitObjectID!, baseRepository: Repository
    headRefName: String!, headRefOid: GitObjectID!, headRepository: Repository, isCrossRepository: Boolean!
    commits(first: Int, last: Int): PullRequestCommitConnection!
  }
  type PullRequestCommit { commit: Commit! }
  type PullRequestCommitConnection { nodes: [PullRequestCommit], totalCount: Int!, pageInfo: PageInfo! }
  type PullRequestConnection { nodes: [PullRequest], totalCount: Int!, pageInfo: PageInfo! }
`);
