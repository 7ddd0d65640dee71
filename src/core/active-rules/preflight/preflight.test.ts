import { describe, expect, test } from "vitest";
import {
  LookingAhead,
  bareGitRepo,
  deployedShop,
  labelledCluster,
  notified,
} from "../../../../test/support/samples/looking-ahead.ts";
import { readmeInstall } from "../../../../test/support/samples/readme-install.ts";
import { createRepositoryPolicy } from "../../notification/resolving/repository-policy.ts";
import type { CoreInput } from "../../step.ts";
import { countPreflightFailures } from "./preflight.ts";

const pagerSpec = (secret = "{ name: pagerduty, key: routingKey }") =>
  `destinations: [{ name: pager, when: production, webhook: { preset: pagerduty, auth: { body: { secretRef: ${secret} } } } }]`;
const pager = notified("fleet-default/pager", pagerSpec());
const install = notified("/deployments", readmeInstall().spec);
const missing = { code: "SecretMissing", message: 'Secret fleet-default/pagerduty does not exist. (destination "pager")' };

function started(...inputs: readonly CoreInput[]): LookingAhead {
  const player = new LookingAhead();
  player.restart(...inputs);
  return player;
}

describe("a missing Secret that a message would need", () => {
  test.each([
    ["beside a GitRepo", bareGitRepo("fleet-default/shop")],
    ["before the first GitRepo", []],
  ])("is named in the first status, %s, and the Notification stays valid", (_, gitRepos) => {
    const player = started(...gitRepos);
    player.pass(2_000, pager);
    expect(player.reports).toMatchObject([{ problems: [], failing: missing }]);
    expect(player.sent).toEqual([]);
    expect(Object.fromEntries(countPreflightFailures(player.state))).toEqual({ SecretMissing: 1, NotInstalled: 0 });
  });

  test("clears within 20 s of the repair, and is named within 70 s when it breaks again", () => {
    const player = started(pager, ...bareGitRepo("fleet-default/shop"));
    player.secrets.add("fleet-default/pagerduty");
    player.pass(20_000);
    expect(player.report?.failing).toBeNull();
    expect(countPreflightFailures(player.state).get("SecretMissing")).toBe(0);
    player.secrets.clear();
    player.pass(70_000);
    expect(player.report?.failing).toEqual(missing);
  });

  test("costs one read a minute, however many GitRepos and Notifications use it, and none after its last use", () => {
    const gitRepos = Array.from({ length: 50 }, (_, index) => bareGitRepo(`fleet-default/app-${index}`)).flat();
    const player = new LookingAhead();
    player.secrets.add("fleet-default/pagerduty");
    player.restart(pager, notified("fleet-default/second", pagerSpec()), ...gitRepos);
    player.pass(600_000);
    expect(player.reads).toHaveLength(11);
    const suspended = `${pagerSpec()}\nsuspend: true`;
    player.rest(notified("fleet-default/pager", suspended), notified("fleet-default/second", suspended));
    player.pass(600_000);
    expect(player.reads).toHaveLength(11);
  });

  test("keeps its text when a message fails because of it, and is replaced by another failure", () => {
    const hook = "{ url: https://example.com, auth: { bearer: { secretRef: { name: hook, key: token } } } }";
    const failuresWith = (reason: string) => {
      const player = started(
        notified("fleet-default/hook", `{ timing: { settle: 0s }, destinations: [{ name: hook, webhook: ${hook} }] }`),
      );
      player.outcome = { kind: "park", code: "SecretMissing", reason };
      player.rest(...labelledCluster("c0", {}), ...deployedShop("one"));
      player.pass(30_000, ...deployedShop("two"));
      expect(player.report?.streams.failing).toBe(1);
      return new Set(player.reports.map((it) => it.failing?.message)).size;
    };
    expect([failuresWith("Secret fleet-default/hook does not exist."), failuresWith("another fault")]).toEqual([1, 2]);
  });

  test("is still reported while the API server fails, and a working Secret is not", () => {
    const player = new LookingAhead();
    player.secrets.add("fleet-default/other");
    player.restart(pager, notified("fleet-default/other", pagerSpec("{ name: other, key: key }")));
    player.isServerDown = true;
    player.pass(300_000);
    expect([player.reportOn("fleet-default/pager")?.failing, player.reportOn("fleet-default/other")?.failing]).toEqual([
      missing,
      null,
    ]);
  });

  test("is never reported as usable if it could not be read at all", () => {
    const player = new LookingAhead();
    player.isServerDown = true;
    player.restart(pager);
    expect(player.reports.map((it) => it.failing?.code)).toEqual(["Retrying"]);
  });

  test("of each of 35 tenants is read, though one check takes only ten", () => {
    const player = started(...Array.from({ length: 35 }, (_, index) => notified(`team-${index}/pager`, pagerSpec())));
    expect(countPreflightFailures(player.state).get("SecretMissing")).toBe(35);
  });

  test.each([
    ["was known to be missing", false],
    ["went and came back between two checks", true],
  ])("keeps the message, and sends it within 20 s of the repair, if the Secret %s", (_, wasThere) => {
    const player = new LookingAhead();
    if (wasThere) player.secrets.add("fleet-default/hook");
    const hook = "{ url: https://example.com, auth: { bearer: { secretRef: { name: hook, key: token } } } }";
    player.restart(
      notified("fleet-default/hook", `{ timing: { settle: 0s }, destinations: [{ name: hook, webhook: ${hook} }] }`),
    );
    player.outcome = { kind: "park", code: "SecretMissing", reason: "it is missing" };
    player.rest(...labelledCluster("c0", {}), ...deployedShop("one"));
    player.rest(...deployedShop("two"));
    expect(player.sent).toHaveLength(1);
    player.outcome = { kind: "delivered" };
    player.secrets.add("fleet-default/hook");
    player.pass(20_000);
    expect(player.notes.filter((it) => it.kind === "delivered")).toHaveLength(1);
    player.pass(10_000);
    expect(player.report?.failing).toBeNull();
  });
});

describe("a tenant", () => {
  const platform = notified("/pager", pagerSpec("{ namespace: signalman, name: platform, key: key }"));

  test("sees nothing about the platform's Secret that its override inherits", () => {
    const override = notified("team-a/pager", "destinations: [{ name: pager, when: 'true' }]");
    const player = started(platform, override, ...bareGitRepo("team-a/shop"));
    expect(player.reportOn("team-a/pager")).toMatchObject({ problems: [], failing: null });
    expect(player.reportOn("/pager")?.failing?.message).toContain("signalman/platform");
  });

  test("sees the problem of its own Secret, which the shared status does not mention", () => {
    const player = new LookingAhead();
    player.policy = createRepositoryPolicy([]);
    player.secrets.add("signalman/platform");
    player.restart(platform, notified("team-a/pager", pagerSpec("{ name: own, key: key }")), ...bareGitRepo("team-a/shop"));
    expect(player.reportOn("team-a/pager")?.failing?.message).toContain("team-a/own");
    expect(player.reportOn("/pager")?.failing).toBeNull();
  });
});

describe("a git host without credentials", () => {
  test.each([[[]], [bareGitRepo("fleet-default/shop")]])("is named for the README's install without a GitHub App", (gitRepos) => {
    const player = new LookingAhead();
    player.isOwnHost = () => false;
    player.restart(install, ...gitRepos);
    expect(player.reports).toMatchObject([{ problems: [], failing: { code: "NotInstalled" } }]);
    expect(player.report?.failing?.message).toMatch(
      /neither a GitHub App nor a token.*signalman setup.*\(destination "pr", "status"\)$/,
    );
    expect(countPreflightFailures(player.state).get("NotInstalled")).toBe(1);
  });

  test("is reported with its GitRepos, from the creation of the first until they are excluded", () => {
    const player = started(install, ...bareGitRepo("fleet-default/shop"));
    expect(player.report?.failing).toBeNull();
    player.pass(15_000, ...bareGitRepo("fleet-default/billing", "git@gitlab.example.com:acme/billing.git"));
    expect(player.report?.failing?.message).toMatch(
      /not to gitlab.example.com.*\(GitRepo fleet-default\/billing, destination "pr", "status"\)$/,
    );
    const muted = "[{ name: status, suspend: true }, { name: pr, suspend: true }]";
    player.rest(
      notified("fleet-default/not-billing", `{ overrides: deployments, gitRepos: { names: [billing] }, destinations: ${muted} }`),
    );
    expect(player.reportOn("/deployments")?.failing).toBeNull();
  });

  test.each([
    ['gitRepo.repo.contains("github.com")', null],
    ["production", { code: "NotInstalled" }],
  ])("with the filter %s, gives %j", (when, failing) => {
    const status = notified("/status", { destinations: [{ name: "status", when, github: { commitStatus: {} } }] });
    const player = started(status, ...bareGitRepo("fleet-default/billing", "git@gitlab.example.com:acme/billing.git"));
    expect(player.report).toMatchObject({ problems: [], failing });
  });

  test("is named for a Gitea token that does not exist, and for a GitRepo on another server", () => {
    const gitea =
      "{ apiUrl: https://gitea.example.com, auth: { tokenSecretRef: { name: gitea, key: token } }, commitStatus: {} }";
    const gitRepos = [...bareGitRepo("fleet-default/a"), ...bareGitRepo("fleet-default/b", "https://gitea.example.com/acme/b")];
    const player = started(notified("fleet-default/status", `destinations: [{ name: status, gitea: ${gitea} }]`), ...gitRepos);
    expect(player.report?.failing?.code).toBe("SecretMissing");
    expect(player.report?.failing?.message).toMatch(
      /^Secret fleet-default\/gitea does not exist.*The repository is on github.com.*fleet-default\/a,/,
    );
  });
});
