import { describe, expect, test } from "vitest";
import { clusterNotification, gitRepo, notification } from "../../../test/modules/notifications/make-notification.ts";
import { resolveRules } from "../notification/resolving/resolve.ts";
import { getRuleEgress } from "./egress-use.ts";

const url = "http://hooks.tools.svc/deploys";
const secretRef = { name: "own", key: "k" };
const followUp = { remember: { id: "answer.id" }, followUp: { requests: [{ path: "/{{remembered.id}}" }] } };
const toSpec = (destination: object) => JSON.stringify({ destinations: [{ name: "d", ...destination }] });

function getUse({ platform, own, namespace = "team-a" }: { platform?: object; own?: object; namespace?: string }) {
  const levels = [platform && clusterNotification(toSpec(platform)), own && notification(toSpec(own), { namespace })];
  const [rule] = resolveRules(levels.filter((it) => it !== undefined)).getRules(gitRepo({ namespace })).rules;
  return rule && getRuleEgress(rule)?.use;
}

describe("who chose a URL", () => {
  test.each([
    ["team-a", true],
    ["fleet-default", false],
    ["fleet-local", false],
  ])("the webhook of a Notification in %s is a tenant's: %s", (namespace, isTenantUrl) => {
    for (const webhook of [{ url }, { urlSecretRef: secretRef }])
      expect(getUse({ own: { webhook }, namespace })).toMatchObject({ isTenantUrl });
  });

  test("a ClusterNotification's is the platform's, also for a tenant's GitRepo", () => {
    expect(getUse({ platform: { webhook: { url } } })).toMatchObject({ isTenantUrl: false });
  });

  test.each([
    [{ url: `${url}/other` }, true],
    [{ urlSecretRef: secretRef }, true],
    [{ query: { a: "b" } }, true],
    [followUp, true],
    [{ url }, false],
    [{ timeout: "5s" }, false],
    [{ format: "template", body: "{}" }, false],
  ])("the override %j makes it a tenant's: %s", (webhook, isTenantUrl) => {
    expect(getUse({ platform: { webhook: { url } }, own: { webhook } })).toMatchObject({ isTenantUrl });
  });

  test.each([
    [{ apiUrl: "https://github.com/api" }, true],
    [{ apiUrl: "https://github.com" }, false],
    [{}, false],
  ])("a tenant's own token with %j makes the git host a tenant's: %s", (server, isTenantUrl) => {
    const auth = { tokenSecretRef: { ...secretRef, namespace: "signalman" } };
    const platform = { gitea: { apiUrl: "https://github.com", auth, commitStatus: {} } };
    const own = { gitea: { ...server, auth: { tokenSecretRef: secretRef }, commitStatus: {} } };
    expect(getUse({ platform, own })).toEqual({ isTenantUrl, hasCredentials: true });
  });
});

test.each([
  [{ url, auth: { bearer: { secretRef } } }, true],
  [{ url, auth: { basic: { usernameSecretRef: secretRef, passwordSecretRef: secretRef } } }, true],
  [{ url, auth: { header: { name: "X-Anything", secretRef } } }, true],
  [{ url, auth: { body: { field: "key", secretRef } } }, true],
  [{ urlSecretRef: secretRef }, true],
  [{ url, headers: { "X-Api-Key": "hunter2" } }, true],
  [{ url, query: { access_token: "hunter2" } }, true],
  [{ url: `${url}?a=b&apiKey=hunter2` }, true],
  [{ url: `${url}?code=hunter2` }, true],
  [{ url: "http://hooks.example.com/services/T0/B0/hunter", preset: "slack" }, true],
  [{ url: "http://chat.example.com/hooks/k3m9x7q2w8e4r6t1y5u0i3o7pa", preset: "mattermost" }, true],
  [{ url, format: "template", body: '{ "routing_key": "hunter2" }' }, true],
  [{ url, format: "template", body: '{ "dedup_key": "fleet/{{gitRepo.name}}" }' }, false],
  [{ url: "http://deployment-receiver-of-team-1/notifications-about-deployments" }, false],
  [{ url, headers: { "X-Author": "fleet", "Idempotency-Key": "{{gitRepo.name}}" } }, false],
  [{ url, signing: { secretRef } }, false],
  [{ url }, false],
])("the webhook %j has credentials: %s", (webhook, hasCredentials) => {
  expect(getUse({ own: { webhook } })).toMatchObject({ hasCredentials });
});
