import { expect, test } from "vitest";
import { clusterNotification, gitRepo, notification } from "../../../../test/modules/notifications/make-notification.ts";
import { getOwnGitHubUrls } from "../../destination/hosts/github-urls.ts";
import { resolveRules } from "../../notification/resolving/resolve.ts";
import type { Notification } from "../../notification/schema/notification.ts";
import { buildCommitUrls, setHostPages } from "./commit-urls.ts";
import { createSampleMessage } from "../sample-message.ts";

const ready = createSampleMessage("GitRepoReady");
const [newer, older] = [ready.commit, ready.lastDeployedCommit ?? ""];
const chat = "name: chat, webhook: { url: 'https://hooks.example.com/x' }";
const statusOn = (host: string, fields: string) =>
  notification(
    `destinations: [{ name: status, ${host}: { ${fields}, commitStatus: {}, auth: { tokenSecretRef: { name: a, key: b } } } }]`,
    {
      name: "statuses",
    },
  );

/** The links that the webhook "chat" gets. */
function linksOf(repo: string, notifications: readonly Notification[], namespace = "fleet-default") {
  const own = getOwnGitHubUrls({ gheHost: "ghes.example.com", gitHubApiUrl: "", gheSshHost: "ssh.example.com" });
  const { rules } = resolveRules(notifications, { ownUrls: own }).getRules({ ...gitRepo(), namespace, repo });
  const rule = rules.find((it) => it.destination === "chat");
  expect(rule).toBeDefined();
  return buildCommitUrls(setHostPages(rule ?? null, { ...ready, gitRepo: { ...ready.gitRepo, repo } }));
}

test.each([
  ["git@github.com:acme/shop.git", [], "https://github.com/acme/shop"],
  ["https://gitlab.com/acme/team/shop.git", [], "https://gitlab.com/acme/team/shop/-"],
  ["git@ssh.example.com:acme/shop.git", [], "https://ghes.example.com/acme/shop"],
  [
    "https://git.example.com/acme/shop",
    [statusOn("gitlab", "apiUrl: 'https://git.example.com/api/v4'")],
    "https://git.example.com/acme/shop/-",
  ],
  [
    "ssh://git@git.example.com:2222/acme/shop.git",
    [statusOn("gitea", "apiUrl: 'https://example.com:3000/gitea', sshHost: git.example.com")],
    "https://example.com:3000/gitea/acme/shop",
  ],
  [
    "https://example.com/gitea/acme/shop",
    [statusOn("gitea", "apiUrl: 'https://example.com/gitea'")],
    "https://example.com/gitea/acme/shop",
  ],
])("%s", (repo, others, base) => {
  expect(linksOf(repo, [notification(`destinations: [{ ${chat} }]`), ...others])).toEqual({
    commitUrl: `${base}/commit/${newer}`,
    compareUrl: `${base}/compare/${older}...${newer}`,
  });
});

test.each(["https://bitbucket.org/acme/shop", "https://git.example.com/acme/shop", "not an address"])(
  "%s has no links",
  (repo) => {
    expect(linksOf(repo, [notification(`destinations: [{ ${chat} }]`)])).toEqual({ commitUrl: "", compareUrl: "" });
  },
);

test("a tenant's account does not choose the links of a final destination", () => {
  const gitea = "gitea: { apiUrl: 'https://git.example.com', commitStatus: {}, auth: { tokenSecretRef: { name: a, key: b } } }";
  const ofTenant = notification(`destinations: [{ name: status, ${gitea} }]`, { name: "statuses", namespace: "team" });
  const linkWith = (final: boolean) =>
    linksOf(
      "https://git.example.com/acme/shop",
      [clusterNotification(`destinations: [{ ${chat}, final: ${final} }]`), ofTenant],
      "team",
    );
  expect([linkWith(false).commitUrl, linkWith(true).commitUrl]).toEqual([
    `https://git.example.com/acme/shop/commit/${newer}`,
    "",
  ]);
});

test("a rollback links to the changes that it removes, from its start to its end", () => {
  const beginning = createSampleMessage("GitRepoDeploying", { commit: older, lastDeployedCommit: newer, rolledBackFrom: newer });
  for (const message of [beginning, createSampleMessage("GitRepoRolledBack")])
    expect(buildCommitUrls(message).compareUrl).toBe(`https://github.com/acme/shop/compare/${older}...${newer}`);
});
