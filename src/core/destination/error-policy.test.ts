import { expect, test } from "vitest";
import { clusterNotification, gitRepo, notification } from "../../../test/modules/notifications/make-notification.ts";
import { recipeSpec } from "../../../test/support/samples/recipe.ts";
import { createRepositoryPolicy } from "../notification/resolving/repository-policy.ts";
import { resolveRules } from "../notification/resolving/resolve.ts";
import { getErrorPolicy } from "./error-policy.ts";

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
