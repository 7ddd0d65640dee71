import { expect, test } from "vitest";
import { clusterNotification, gitRepo, notification } from "../../../test/modules/notifications/make-notification.ts";
import { recipeSpec } from "../../../test/support/samples/recipe.ts";
import { createRepositoryPolicy } from "../notification/resolving/repository-policy.ts";
import { resolveRules } from "../notification/resolving/resolve.ts";
import { getErrorPolicy, isRepositoryUrl } from "./error-policy.ts";

test.each([
  ["slack", "full"],
  ["pagerduty", "full"],
  ["grafana", "full"],
  ["issue", "allowlist"],
  ["gitlab", "allowlist"],
  ["azure-devops", "allowlist"],
  ["bitbucket-cloud", "allowlist"],
  ["bitbucket-data-center", "allowlist"],
])("the recipe %s: %s", (name, expected) => {
  const { destinations } = recipeSpec(name);
  const { rules } = resolveRules([notification(JSON.stringify({ destinations }))]).getRules(gitRepo());
  expect(rules.map(getErrorPolicy)).toEqual([expected]);
});

test.each([
  ["https://api.github.com/repos/a/b/actions/workflows/x.yml/dispatches", true],
  ["https://gitea.example.com/api/v1/repos/a/b/releases", true],
  ["https://gitlab.example.com/api/v4/projects/a%2Fb/wikis", true],
  ["https://api.bitbucket.org/2.0/repositories/a/b/pullrequests/1/comments", true],
  ["https://git.example.com/rest/api/latest/projects/A/repos/b/pull-requests", true],
  ["https://dev.azure.com/a/b/_apis/git/repositories/c/pullRequests/1/threads", true],
  ["https://pubsub.googleapis.com/v1/projects/a/topics/b:publish", false],
  ["https://hooks.slack.com/services/T/B/x", false],
])("%s is below a repository: %s", (url, expected) => {
  expect(isRepositoryUrl(url)).toBe(expected);
});

const comment = { github: { pullRequestComment: {} } };
const ownToken = { github: { pullRequestComment: {}, auth: { tokenSecretRef: { name: "own", key: "token" } } } };

test.each([
  ["a tenant", "team-a", {}, { errors: "full" }, "fullIfPrivate", ["SecretNotInherited"]],
  ["a tenant, against allowlist", "team-a", { errors: "allowlist" }, { errors: "full" }, "allowlist", ["SecretNotInherited"]],
  ["a tenant that withholds more", "team-a", {}, { errors: "allowlist" }, "allowlist", []],
  ["a tenant with overridable", "team-a", { overridable: ["errors"] }, { errors: "full" }, "full", []],
  ["a tenant with its own token", "team-a", {}, { errors: "full", ...ownToken }, "full", []],
  ["the platform", "fleet-default", {}, { errors: "full" }, "full", []],
])("an override of errors by %s", (_, namespace, upper, lower, expected, codes) => {
  const levels = [
    clusterNotification(JSON.stringify({ destinations: [{ name: "pr", ...comment, ...upper }] })),
    notification(JSON.stringify({ destinations: [{ name: "pr", ...lower }] }), { namespace }),
  ];
  const resolution = resolveRules(levels, { policy: createRepositoryPolicy([{ namespace: "team-a", repository: "acme/shop" }]) });
  expect(resolution.getRules(gitRepo({ namespace })).rules.map(getErrorPolicy)).toEqual([expected]);
  expect(resolution.problems.map((it) => it.problem.code)).toEqual(codes);
});
