import { validate } from "@octokit/graphql-schema";

/** Validates queries against GitHub's whole GraphQL schema. Returns one line for each problem. */
export interface GitHubGraphqlSchema {
  queryProblems(query: string): readonly string[];
}

/** Importing this file reads 8 MB of JSON and takes half a second, so import it only for validation. */
export function loadGitHubGraphqlSchema(): GitHubGraphqlSchema {
  return { queryProblems: (query) => validate(query).map(({ message }) => message) };
}
