import { describe, expect, test } from "vitest";
import { clusterNotification, gitRepo, notification } from "../../../../test/modules/notifications/make-notification.ts";
import { webhookFieldNames } from "../schema/webhook-schema.ts";
import { applyOverride } from "./inheritance.ts";
import { createRepositoryPolicy } from "./repository-policy.ts";
import { resolveRules } from "./resolve.ts";

const policy = createRepositoryPolicy([
  { namespace: "granted", repository: "acme/shop" },
  { namespace: "commenting", repository: "acme/shop", only: "comments" },
]);
const secret = { namespace: "signalman", name: "platform-secret", key: "k" };
const own = { name: "own", key: "k" };
const text = { format: "template", body: '{"text": {{json summary}}}' };
const secretUrl = { webhook: { urlSecretRef: secret, ...text } };
const credentials = {
  webhook: {
    url: "https://api.example.com/a",
    ...text,
    headers: { "X-Key": "platform-secret" },
    auth: { bearer: { secretRef: secret } },
    signing: { secretRef: secret },
    tls: { clientCertSecretRef: { namespace: "signalman", name: "platform-secret" } },
  },
};

/** Resolves an override of the destination "d". `spec` has more fields of the override's spec. */
function resolved(upper: object, lower: object, { namespace = "team-a", spec = {} } = {}) {
  const levels = [
    clusterNotification(JSON.stringify({ destinations: [{ name: "d", ...upper }] })),
    notification(JSON.stringify({ destinations: [{ name: "d", ...lower }], ...spec }), { namespace }),
  ];
  const resolution = resolveRules(levels, { policy });
  const { rules } = resolution.getRules(gitRepo({ namespace }));
  const hasSecret = (it: unknown) => JSON.stringify(it).includes("platform-secret");
  return {
    rules,
    hasSecret: hasSecret(rules) || hasSecret(resolution.getClusterRules(namespace)),
    targetsWithSecret: rules.filter(hasSecret).map((it) => it.target),
    problems: resolution.problems.map(({ notification, problem }) => `${notification.namespace} ${problem.code}`),
    messages: resolution.problems.map(({ problem }) => `${problem.path.join(".")}: ${problem.message}`),
  };
}

const followUp = { remember: { id: "answer.id" }, followUp: { requests: [{ path: "/{{remembered.id}}" }] } };
const changes: Readonly<Record<string, object>> = {
  url: { url: "https://tenant.example.com" },
  urlSecretRef: { urlSecretRef: own },
  method: { method: "DELETE" },
  headers: { headers: { "X-HTTP-Method-Override": "DELETE" } },
  format: { format: "event" },
  contentType: { contentType: "text/plain" },
  body: { body: "{}" },
  auth: { auth: { bearer: { secretRef: own } } },
  signing: { signing: { secretRef: own } },
  tls: { tls: { caSecretRef: own } },
  deliveredWhen: { deliveredWhen: "answer.ok" },
  remember: followUp,
  followUp,
  preset: { preset: "slack" },
  channel: { channel: "#other" },
  mentions: { mentions: { ada: "U1" } },
  mentionGroup: { mentionGroup: "S1" },
  query: { query: { channel: "other" } },
  perCommit: { perCommit: true },
  timeout: { timeout: "30s" },
};

test.each(webhookFieldNames)("a tenant inherits nothing secret if it changes webhook.%s, with or without a grant", (field) => {
  for (const namespace of ["team-a", "granted"])
    for (const upper of [secretUrl, credentials])
      expect(resolved(upper, { webhook: changes[field] }, { namespace }).hasSecret).toBe(false);
});

describe("a namespace without a grant", () => {
  test("inherits nothing secret with a field that is added later", () => {
    const upper = { name: "d", webhook: { url: "https://a.example.com", laterKey: "k" } };
    const later = { destinations: [{ name: "d", later: 1 }], enclosing: [{ laterInSpec: 1 }], trust: "none" } as const;
    expect(applyOverride(upper, later)).toMatchObject({ closed: ["laterInSpec", "later"], withheld: ["webhook.laterKey"] });
  });

  test.each([
    [{ events: ["GitRepoReady"], when: "rollout.changed", suspend: false, unchanged: "skip", order: "every" }, {}],
    [{ suspend: false }, { timing: { settle: "1m" }, modified: "ignore", maxOffline: 1, gitRepos: { names: ["*"] } }],
    [{ webhook: text }, { targets: [{ name: "eu", match: { clusterName: "eu" }, suspend: true }] }],
  ])("keeps the secrets with %j and %j", (lower, spec) => {
    for (const upper of [secretUrl, credentials])
      expect(resolved(upper, lower, { spec })).toMatchObject({ hasSecret: true, problems: [] });
  });

  test("gets a problem that lists what is not inherited, and whether anything is sent", () => {
    const lower = { webhook: { method: "DELETE" } };
    const [unsent, sent] = [resolved(secretUrl, lower), resolved(credentials, lower)];
    expect([unsent.rules.length, sent.rules.length, sent.problems]).toEqual([0, 1, ["team-a SecretNotInherited"]]);
    expect(unsent.messages[0]).toContain(
      'spec.destinations.0: Destination "d" changes webhook.method, so it does not inherit webhook.urlSecretRef from ClusterNotification deployments, and is not sent.',
    );
    expect(sent.messages[0]).toMatch(/webhook.headers, webhook.auth, webhook.signing, webhook.tls .* is sent without/);
  });

  test.each([
    ["nothing is secret", { webhook: { url: "https://a.example.com" } }, { webhook: { method: "PUT" } }],
    ["it has a receiver of its own", credentials, { webhook: { urlSecretRef: own, method: "PUT" } }],
  ])("has no problem if %s", (_, upper, lower) => {
    expect(resolved(upper, lower)).toMatchObject({ rules: [{ config: { method: "PUT" } }], problems: [] });
  });

  test("loses the secrets only in the target that changes the request", () => {
    const targets = [{ name: "eu", match: { clusterName: "eu" }, destinations: [{ name: "d", webhook: { method: "PUT" } }] }];
    const { targetsWithSecret, messages } = resolved(credentials, { suspend: false }, { spec: { targets } });
    expect([targetsWithSecret, messages]).toEqual([[""], [expect.stringMatching(/^spec.targets.0.destinations.0: /)]]);
  });

  test.each(["github", "gitea", "gitlab"])("inherits no account on %s if it changes a comment", (host) => {
    const upper = { [host]: { apiUrl: "https://git.example.com", auth: { tokenSecretRef: secret }, pullRequestComment: {} } };
    const changed = resolved(upper, { [host]: { pullRequestComment: { body: "Hello" } } }, { namespace: "commenting" });
    expect(changed).toMatchObject({ hasSecret: false, problems: ["commenting SecretNotInherited"] });
    expect(resolved(upper, { [host]: { pullRequestComment: {} } }, { namespace: "commenting" }).hasSecret).toBe(true);
  });
});

test.each([
  ["fleet-default", undefined, true],
  ["fleet-local", [], true],
  ["granted", undefined, false],
  ["granted", [], false],
  ["granted", ["webhook.body"], true],
  ["commenting", undefined, false],
  ["team-a", ["webhook.body"], true],
  ["team-a", ["webhook.method"], false],
])("another body in %s, with overridable %j: inherits the secret URL: %s", (namespace, overridable, inherits) => {
  const { hasSecret, problems } = resolved({ ...secretUrl, overridable }, { webhook: { body: "{}" } }, { namespace });
  expect([hasSecret, problems]).toEqual([inherits, inherits ? [] : [`${namespace} SecretNotInherited`]]);
});

test.each([
  ["granted", "https://github.com/acme/shop", true],
  ["granted", "https://github.com/acme/pay", undefined],
  ["commenting", "https://github.com/acme/shop", undefined],
  ["team-a", "no repository", undefined],
])("the history of %s for %s has a grant: %s", (namespace, repo, isGranted) => {
  const resolution = resolveRules([clusterNotification("destinations: [{ name: h, history: {} }]")], { policy });
  expect(resolution.getRules(gitRepo({ namespace, repo })).rules.map((it) => it.isGranted)).toEqual([isGranted]);
});

test.each([
  [{ commitStatus: {} }, { commitStatus: { scope: "apps" } }, true],
  [{ commitStatus: {} }, { commitStatus: { scope: "gitRepo" } }, false],
  [{ commitStatus: { scope: "gitRepo" } }, { commitStatus: { scope: "apps" } }, false],
  [{ pullRequestComment: {} }, { pullRequestComment: { announceFailures: true } }, true],
  [{ pullRequestComment: {} }, { pullRequestComment: { announceFailures: false } }, false],
])("spelling out a default is no change: %j with the override %j keeps the token: %s", (upper, lower, inherits) => {
  const gitea = { apiUrl: "https://git.example.com", auth: { tokenSecretRef: secret }, ...upper };
  expect(resolved({ gitea }, { gitea: lower }, { namespace: "granted" }).hasSecret).toBe(inherits);
});

test("only a ClusterNotification opens fields, and only those that exist", () => {
  const opening = (field: string) =>
    JSON.stringify({ destinations: [{ name: "d", overridable: [field], github: { commitStatus: {} } }] });
  expect(() => clusterNotification(opening("github.commitStatus.context"))).not.toThrow();
  expect(() => clusterNotification(opening("webhook.bdy"))).toThrow("webhook.body");
  expect(() => notification(opening("webhook.body"))).toThrow("overridable");
});
