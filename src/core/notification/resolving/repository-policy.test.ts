import { describe, expect, test } from "vitest";
import { allowAnyRepository, createRepositoryPolicy } from "./repository-policy.ts";
import { resolveRules } from "./resolve.ts";
import { clusterNotification, gitRepo, notification } from "../../../../test/modules/notifications/make-notification.ts";

const asked = (namespace: string, path: string) => ({ namespace, repo: `https://github.com/${path}` });

describe("which namespace may report to which repository", () => {
  test.each(["fleet-default", "fleet-local"])("%s may report to every repository without a grant", (namespace) => {
    expect(createRepositoryPolicy([])(asked(namespace, "acme/shop"))).toBe(true);
  });

  test("any other namespace needs a grant", () => {
    expect(createRepositoryPolicy([])(asked("team-a", "acme/shop"))).toBe(false);
    expect(createRepositoryPolicy([{ namespace: "team-b", repository: "acme/shop" }])(asked("team-a", "acme/shop"))).toBe(false);
  });

  test.each([
    ["team-a", "acme/shop", "acme/shop", true],
    ["team-a", "acme/shop", "Acme/Shop.git", true],
    ["team-a", "ACME/shop", "acme/shop", true],
    ["team-a", "acme/shop", "acme/shop-secrets", false],
    ["team-a", "acme/*", "acme/shop", true],
    ["team-a", "acme/*", "acme-evil/shop", false],
    ["team-?", "acme/shop", "acme/shop", true],
    ["*", "*/*", "acme/shop", true],
  ])("%s=%s lets team-a report to %s: %s", (namespace, repository, path, isAllowed) => {
    expect(createRepositoryPolicy([{ namespace, repository }])(asked("team-a", path))).toBe(isAllowed);
  });

  test("several grants add up; a namespace that has one may report to nothing else, fleet-default included", () => {
    const policy = createRepositoryPolicy([
      { namespace: "fleet-default", repository: "acme/shop" },
      { namespace: "fleet-*", repository: "acme/web" },
    ]);
    expect(["acme/shop", "acme/web", "acme/payroll"].map((it) => policy(asked("fleet-default", it)))).toEqual([
      true,
      true,
      false,
    ]);
  });

  test("however the repository is written: ssh and scp-like forms are the same one", () => {
    const policy = createRepositoryPolicy([{ namespace: "team-a", repository: "acme/shop" }]);
    for (const repo of [
      "git@github.com:acme/payroll.git",
      "ssh://git@ssh.github.com:443/acme/payroll",
      "HTTPS://GITHUB.COM/acme/payroll",
    ])
      expect(policy({ namespace: "team-a", repo })).toBe(false);
    expect(policy({ namespace: "team-a", repo: "git@github.com:acme/shop.git" })).toBe(true);
  });

  test("a URL that names no GitHub repository needs no grant", () => {
    expect(createRepositoryPolicy([])({ namespace: "team-a", repo: "oci://example" })).toBe(true);
  });
});

describe("a webhook that the platform shares", () => {
  const auth = "auth: { bearer: { secretRef: { namespace: signalman, name: host, key: token } } }";
  const shared = clusterNotification(`destinations:
      - { name: recipe, webhook: { url: "https://git.example.com/{{commit}}", perCommit: true, format: template, body: "{}", ${auth} } }
      - { name: by-path, webhook: { url: "https://git.example.com/{{gitRepo.owner}}/{{gitRepo.repository}}", ${auth} } }
      - { name: one-project, webhook: { url: "https://git.example.com/42/statuses/{{commit}}", ${auth} } }
      - { name: audit, webhook: { url: "https://audit.example.com/{{commit}}?of={{gitRepo.repository}}", ${auth} } }`);
  const policy = createRepositoryPolicy([
    { namespace: "team-b", repository: "acme/shop" },
    { namespace: "team-c", repository: "acme/shop", only: "comments" },
  ]);

  test.each([
    ["fleet-default", "acme/shop", true],
    ["team-b", "acme/shop", true],
    ["team-b", "acme/payments", false],
    ["team-c", "acme/shop", false],
    ["team-a", "acme/shop", false],
    ["team-a", "no-owner", false],
  ])("writes for %s to %s: %s", (namespace, path, isAllowed) => {
    const { rules, problems } = resolveRules([shared], { policy }).getRules(gitRepo(asked(namespace, path)));
    expect(rules.map((it) => it.destination)).toEqual([...(isAllowed ? ["recipe", "by-path", "one-project"] : []), "audit"]);
    expect(problems.map((it) => it.problem.code)).toEqual(isAllowed ? [] : Array(3).fill("RepositoryNotAllowed"));
  });
});

describe("the rules of a GitRepo that may not report to its repository", () => {
  const written = notification(
    `destinations:
      - { name: status, github: { commitStatus: {} } }
      - { name: pr, github: { pullRequestComment: {} } }
      - { name: hook, webhook: { url: "https://hooks.example.com/x" } }`,
    { namespace: "team-a" },
  );
  const theirs = gitRepo({ namespace: "team-a" });
  const namesOf = (resolution: ReturnType<typeof resolveRules>) => resolution.getRules(theirs).rules.map((it) => it.destination);

  test("are only its webhooks; a problem names the blocked destinations, the reason and the remedy", () => {
    const resolution = resolveRules([written], { policy: createRepositoryPolicy([]) });
    expect(namesOf(resolution)).toEqual(["hook"]);
    expect(resolution.getRules(theirs).problems.map(({ problem }) => `${problem.code}: ${problem.message}`))
      .toMatchInlineSnapshot(`
        [
          "RepositoryNotAllowed: Destination "status" is skipped for GitRepo team-a/shop: namespace team-a is not allowed to report to acme/shop on GitHub. Signalman's administrator can allow it with team-a=acme/shop in the repositoryPolicy chart value, or with --repository-policy team-a=acme/shop.",
          "RepositoryNotAllowed: Destination "pr" is skipped for GitRepo team-a/shop: namespace team-a is not allowed to report to acme/shop on GitHub. Signalman's administrator can allow it with team-a=acme/shop:comments in the repositoryPolicy chart value, or with --repository-policy team-a=acme/shop:comments.",
        ]
      `);
  });

  test("are all kept with a grant, or without a policy", () => {
    const grant = { namespace: "team-a", repository: "acme/shop" };
    expect(namesOf(resolveRules([written], { policy: createRepositoryPolicy([grant]) }))).toEqual(["status", "pr", "hook"]);
    expect(namesOf(resolveRules([written], { policy: allowAnyRepository }))).toEqual(["status", "pr", "hook"]);
  });

  test("a grant for comments keeps only the comment, also in a platform namespace", () => {
    const kinds = ["commitStatus", "checkRun", "deployment", "repositoryDispatch", "pullRequestComment"];
    const all = clusterNotification(
      JSON.stringify({ destinations: kinds.map((it) => ({ name: it.toLowerCase(), github: { [it]: {} } })) }),
    );
    const policy = createRepositoryPolicy([{ namespace: "*", repository: "acme/shop", only: "comments" }]);
    for (const namespace of ["team-a", "fleet-default"]) {
      const { rules, problems } = resolveRules([all], { policy }).getRules(gitRepo({ namespace }));
      expect(rules.map((it) => it.config.type)).toEqual(["pullRequestComment"]);
      expect(problems).toHaveLength(4);
      expect(problems[0]?.problem.message).toMatch(
        /is only allowed to comment in acme\/shop on GitHub\. .* [a-z-]+=acme\/shop\.$/,
      );
    }
  });

  test("a grant for comments does not restrict a full one", () => {
    const policy = createRepositoryPolicy([
      { namespace: "team-a", repository: "acme/*", only: "comments" },
      { namespace: "team-a", repository: "acme/shop" },
    ]);
    expect(namesOf(resolveRules([written], { policy }))).toEqual(["status", "pr", "hook"]);
  });

  test("a ClusterNotification gives a tenant no additional rights", () => {
    const platform = clusterNotification("destinations: [{ name: status, github: { commitStatus: {} } }]");
    expect(namesOf(resolveRules([platform], { policy: createRepositoryPolicy([]) }))).toEqual([]);
  });
});
