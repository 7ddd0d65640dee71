import { expect, test } from "vitest";
import { checkCommand } from "../../../src/commands/check.ts";
import { renderCommand } from "../../../src/commands/render.ts";
import { replayCommand } from "../../../src/commands/replay.ts";
import { storedAccount } from "../../../src/core/destination/account.ts";
import { parseRepository } from "../../../src/core/git/parse-repository.ts";
import { createRepositoryPolicy } from "../../../src/core/notification/resolving/repository-policy.ts";
import { parseRepositoryGrant } from "../../../src/settings/setting-values.ts";
import { runCommand } from "../../repository/docs/run-command.ts";
import { clusterNotification, codesOf, notification, rulesOf } from "../notifications/make-notification.ts";

const account = "apiUrl: https://git.example.com, auth: { tokenSecretRef: { name: git, key: token } }";
const spec = (destination: string) => `{ destinations: [{ name: a, ${destination} }] }`;
const file = (destination: string) =>
  `{ apiVersion: signalman.dev/v1alpha1, kind: Notification, metadata: { name: git, namespace: fleet-default }, spec: ${spec(destination)} }`;

test.each([
  ["gitea", "commitStatus", "v1/repos/acme/shop/statuses/"],
  ["gitea", "pullRequestComment", "v1/repos/acme/shop/issues/12/comments"],
  ["gitlab", "commitStatus", "v4/projects/acme%2Fshop/statuses/"],
  ["gitlab", "pullRequestComment", "v4/projects/acme%2Fshop/merge_requests/12/notes"],
  ["gitlab", "deployment", "v4/projects/acme%2Fshop/deployments"],
])("check accepts %s.%s, and render shows its request", async (host, kind, path) => {
  const text = file(`${host}: { ${account}, ${kind}: {} }`);
  expect(await runCommand(checkCommand, ["-"], text)).toMatchObject({ exitCode: 0 });
  expect((await runCommand(renderCommand, ["-", "--event=GitRepoReady"], text)).stdout).toContain(
    `POST https://git.example.com/api/${path}`,
  );
});

test.each([
  ["gitea: { commitStatus: {} }", "Add gitea.apiUrl"],
  ["gitlab: { commitStatus: {}, apiUrl: https://gitlab.com }", "Add gitlab.auth.tokenSecretRef"],
  [`gitea: { ${account}, checkRun: {} }`, 'Unknown field "checkRun"'],
  [`gitlab: { ${account}, mergeRequestComment: {} }`, "pullRequestComment"],
  [`gitea: { ${account}, commitStatus: {}, sshHost: "git@ssh.example.com:22" }`, "without a user or port"],
  [`gitea: { ${account}, commitStatus: {} }, github: { commitStatus: {} }`, "github and gitea are both set"],
  [`gitea: { ${account}, commitStatus: {} }, events: [ClusterOffline]`, "A gitea destination cannot report"],
  ["github: { commitStatus: {}, sshHost: ssh.example.com }", "GHE_SSH_HOST"],
])("check rejects %s", async (destination, remedy) => {
  const { exitCode, stdout, stderr } = await runCommand(checkCommand, ["-"], file(destination));
  expect([exitCode, stdout + stderr]).toEqual([1, expect.stringContaining(remedy)]);
});

test("an override inherits the token only for the same kind of host, address and SSH host", () => {
  const above = clusterNotification(spec(`gitea: { ${account.replace("name:", "namespace: p, name:")}, commitStatus: {} }`));
  const [rule] = rulesOf([above, notification(spec("gitea: { commitStatus: { context: x } }"))]);
  expect(storedAccount.parse(rule?.account)).toMatchObject({ host: "gitea", credentials: { token: { namespace: "p" } } });
  for (const moved of [
    "gitea: { apiUrl: https://b.example.com",
    "gitea: { sshHost: b.example.com",
    "gitlab: { apiUrl: https://git.example.com",
  ])
    expect(codesOf([above, notification(spec(`${moved}, commitStatus: {} }`))])).toEqual([
      expect.stringMatching(/^MissingField .*auth$/),
    ]);
});

test("a grant can name a host", () => {
  const policy = createRepositoryPolicy(["a=Git.example.com:acme/team/*", "b=acme/team/shop"].map(parseRepositoryGrant));
  const hostsOf = (namespace: string) =>
    ["git.example.com", "gitlab.com"].filter((it) => policy({ namespace, repo: `git@${it}:acme/team/shop.git` }));
  expect([hostsOf("a"), hostsOf("b")]).toEqual([["git.example.com"], ["git.example.com", "gitlab.com"]]);
});

test.each([
  ["https://acme@dev.azure.com/acme/Web%20Shop/_git/fleet%20apps", "acme/Web Shop/_git", "fleet apps"],
  ["git@ssh.dev.azure.com:v3/acme/Web%20Shop/apps", "v3/acme/Web Shop", "apps"],
  ["ssh://git@bitbucket.example.com:7999/~dev/apps.git", "~dev", "apps"],
])("%s names a repository", (repo, owner, name) => {
  expect(parseRepository(repo)).toMatchObject({ owner, name });
});

test("a repository on another SSH host is reported once that host is named", async () => {
  const played = async (destination: string, env = {}) => {
    const args = ["test/modules/hosts/ssh-host.jsonl.gz", "--notification", "-"];
    const { stdout, stderr } = await runCommand(replayCommand, args, file(destination), { GHE_HOST: "git.example.com", ...env });
    return stdout + stderr;
  };
  const sshHost = "git-ssh.example.com";
  expect(await played("github: { commitStatus: {} }")).toContain("set GHE_SSH_HOST");
  expect(await played("github: { commitStatus: { scope: gitRepo } }", { GHE_SSH_HOST: sshHost })).toContain("Deployed to");
  for (const host of ["gitea", "gitlab"]) {
    expect(await played(`${host}: { ${account}, commitStatus: {} }`)).toContain(`set ${host}.sshHost: ${sshHost}`);
    expect(await played(`${host}: { ${account}, commitStatus: { scope: gitRepo }, sshHost: ${sshHost} }`)).toContain(
      "Deployed to",
    );
  }
});
