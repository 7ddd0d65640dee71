import { schema } from "@octokit/graphql-schema";
import { buildClientSchema, findBreakingChanges, type IntrospectionQuery } from "graphql";
import { expect, test } from "vitest";
import { loadGitHubGraphqlSchema } from "./github-graphql-schema.ts";
import { simulatedSchema } from "./github-graphql-types.ts";

test("GitHub's schema rejects a query with an unknown field, a missing argument or a value of the wrong type", () => {
  const github = loadGitHubGraphqlSchema();
  expect(github.queryProblems(`{ repository(owner: "a", name: "b") { id } }`)).toEqual([]);
  const wrong = [`{ viewer { colour } }`, `{ repository(owner: "a") { id } }`, `{ repository(owner: 1, name: "b") { id } }`];
  for (const query of wrong) expect(github.queryProblems(query), query).not.toEqual([]);
});

test("every simulated field is in GitHub's schema, with the same type", () => {
  const github = buildClientSchema(schema.json as IntrospectionQuery);
  expect(findBreakingChanges(simulatedSchema, github).filter((it) => !it.type.startsWith("DIRECTIVE"))).toEqual([]);
  expect(findBreakingChanges(github, simulatedSchema).filter((it) => it.type.endsWith("CHANGED_KIND"))).toEqual([]);
});
