import { describe, expect, test } from "vitest";
import { clusterNotification, gitRepo, notification } from "../../../../test/modules/notifications/make-notification.ts";
import { formatMarkName } from "../../destination/kinds.ts";
import { createRepositoryPolicy } from "./repository-policy.ts";
import { resolveRules } from "./resolve.ts";

const status = (commitStatus: object) => JSON.stringify({ destinations: [{ name: "status", github: { commitStatus } }] });

interface Setting {
  readonly namespace?: string;
  readonly name?: string;
  readonly granted?: readonly string[];
  readonly inUse?: readonly string[];
  readonly installation?: string;
}

/** "written", or the namespace that the rejection names. */
function resultOf(context: string, setting: Setting = {}): string | undefined {
  const { namespace = "team-a", name = "mine", granted = ["team-a", "team-b"], inUse = [], installation = "" } = setting;
  const policy = createRepositoryPolicy(granted.map((it) => ({ namespace: it, repository: "acme/shop" })));
  const access = { policy, installation, isWorkspace: (it: string) => inUse.includes(it) };
  const resolution = resolveRules([notification(status({ context }), { namespace })], access);
  const { rules, problems } = resolution.getRules(gitRepo({ namespace, name }));
  return rules.length > 0 ? "written" : /belongs to namespace ([a-z-]+)/.exec(problems[0]?.problem.message ?? "")?.[1];
}

describe("a context that names another namespace is rejected, even if that namespace has no GitRepo", () => {
  test.each<[string, Setting, string]>([
    ["gate/fleet-default/shop", {}, "fleet-default"],
    ["fleet/fleet-local/shop (prod)", {}, "fleet-local"],
    ["fleet/fleet-default@main", {}, "fleet-default"],
    ["fleet/fleet-default/shop rollout", {}, "fleet-default"],
    ["GATE/Fleet-Default/shop", {}, "fleet-default"],
    ["gate/team-ſ/shop", { granted: ["team-*"] }, "team-s"],
    [" \u00a0\tgate/fleet-\u200bdefault/shop ", {}, "fleet-default"],
    ["gate/{{gitRepo.name}}/shop", { name: "fleet-default" }, "fleet-default"],
    ["{{gitRepo.name}}/team-b/shop", { name: "gate" }, "team-b"],
    ["prod/gate/fleet-default/shop", {}, "fleet-default"],
    ["gate/fleet-default/shop", { installation: "prod" }, "fleet-default"],
    ["fleet-default/shop", { installation: "gate" }, "fleet-default"],
    ["gate/fleet-default/{{gitRepo.name}}", { name: "x".repeat(253) }, "fleet-default"],
    ["gate/team-b/shop", { namespace: "fleet-default" }, "team-b"],
    ["gate/team-c/shop", { inUse: ["team-c"] }, "team-c"],
    ["gate/team-c/shop", { namespace: "fleet-default", granted: ["*"], inUse: ["team-c"] }, "team-c"],
  ])("%j with %j", (context, setting, owner) => {
    expect(resultOf(context, setting)).toBe(owner);
  });

  test("a namespace is in use once it has a Notification", () => {
    const own = notification(status({ context: "gate/team-c/shop" }), { namespace: "team-a" });
    const resolution = resolveRules([own, notification(status({}), { namespace: "team-c" })]);
    expect(resolution.getRules(gitRepo({ namespace: "team-a" })).rules).toEqual([]);
  });

  test("the problem is shown where the override sets the context", () => {
    const override = notification(status({ context: "gate/fleet-default/shop" }), { namespace: "team-a" });
    const { problems } = resolveRules([clusterNotification(status({})), override]).getRules(gitRepo({ namespace: "team-a" }));
    expect(problems).toEqual([
      {
        notification: override.identity,
        problem: {
          code: "ContextNotAllowed",
          path: ["spec", "destinations", 0, "github", "commitStatus", "context"],
          message:
            'Destination "status" is skipped for GitRepo team-a/shop: the name "gate/fleet-default/shop" belongs to namespace ' +
            'fleet-default. Remove the name to use the default, or use {{gitRepo.namespace}} instead of "fleet-default".',
        },
      },
    ]);
  });

  test("a group cannot be checked under one name and written under another", () => {
    const context = '{{#if (eq gitRepo.name "github.com/acme/shop@main")}}gate/fleet-default/shop{{else}}harmless{{/if}}';
    const own = notification(status({ context, group: "repository" }), { namespace: "team-a" });
    const { rules } = resolveRules([own]).getRules(gitRepo({ namespace: "team-a" }));
    const group = gitRepo({ namespace: "team-a", name: "github.com/acme/shop@main" });
    expect(rules.map((it) => formatMarkName(it.config, { gitRepo: group, target: "" }))).toEqual(["harmless"]);
  });
});

test.each<[string, Setting]>([
  ["gate/team-a/other", {}],
  ["fleet/{{gitRepo.name}}", { name: "team-b" }],
  ["fleet/shop/prod", {}],
  ["fleet/shop/prod", { granted: ["*"] }],
  ["fleet/shop/prod", { namespace: "fleet-default", inUse: ["shop"] }],
  ["fleet/fleet-default-2/shop", {}],
  ["deploy/fleet-default/shop", {}],
  ["fleet/{{gitRepo.namespace}}/shop", { installation: "fleet", inUse: ["fleet"] }],
])("%j with %j belongs to nobody else, and is written", (context, setting) => {
  expect(resultOf(context, setting)).toBe("written");
});
