import { describe, expect, test } from "vitest";
import { mergeWebhook } from "./merge-webhook.ts";
import type { WebhookSpec } from "../schema/webhook-schema.ts";

const secret = (key: string) => ({ namespace: "platform", name: "hook", key });
const credentials: WebhookSpec = {
  headers: { "X-Tenant": "platform" },
  auth: { header: { name: "X-Api-Key", secretRef: secret("key") } },
  signing: { secretRef: secret("signing"), previousSecretRef: secret("previous") },
  tls: { caSecretRef: secret("ca"), clientCertSecretRef: { namespace: "platform", name: "tls" } },
};
const harmless: WebhookSpec = {
  method: "PUT",
  format: "template",
  contentType: "text/plain",
  body: "{{summary}}",
  timeout: "5s",
};
const upper: WebhookSpec = { url: "https://platform.example/hook", ...harmless, ...credentials };
const own = { name: "mine", key: "url" };

describe("an override that changes the URL inherits no credentials", () => {
  test.each<[string, WebhookSpec, WebhookSpec]>([
    ["another URL", upper, { url: "https://tenant.example" }],
    ["another path of the same host", upper, { url: "https://platform.example/other" }],
    ["a URL from a Secret", upper, { urlSecretRef: own }],
    [
      "a URL in place of a Secret's",
      { ...harmless, ...credentials, urlSecretRef: secret("url") },
      { url: "https://tenant.example" },
    ],
    ["another Secret", { ...harmless, ...credentials, urlSecretRef: secret("url") }, { urlSecretRef: own }],
    [
      "a Secret of the same name, which is the tenant's",
      { ...harmless, ...credentials, urlSecretRef: secret("url") },
      { urlSecretRef: { name: "hook", key: "url" } },
    ],
  ])("%s: neither auth, headers, signing nor tls, and only one address", (_, above, lower) => {
    expect(mergeWebhook(above, lower)).toEqual({ ...harmless, ...lower });
    expect(JSON.stringify(mergeWebhook(above, lower))).not.toContain('platform"');
  });

  test.each<[string, WebhookSpec]>([
    ["nothing", {}],
    ["the same URL", { url: "https://platform.example/hook" }],
    ["another body", { body: "x" }],
  ])("counter-test: an override with %s inherits them all", (_, lower) => {
    expect(mergeWebhook(upper, lower)).toEqual({ ...upper, ...lower });
  });

  test("an override replaces auth as a whole", () => {
    const auth = { bearer: { secretRef: { name: "mine", key: "token" } } };
    expect(mergeWebhook(upper, { auth }).auth).toEqual(auth);
  });
});

test.each<[WebhookSpec, boolean]>([
  [{ url: "https://tenant.example" }, false],
  [{ urlSecretRef: own }, false],
  [{ body: '{"a": 1}' }, false],
  [{ format: "event" }, false],
  [{ contentType: "application/x-www-form-urlencoded" }, false],
  [{ body: "{}", timeout: "1s" }, true],
])("the override %j inherits a secret in the body: %s", (lower, isInherited) => {
  const auth = { body: { field: "routing_key", secretRef: secret("key") } };
  const paging: WebhookSpec = { url: "https://platform.example", format: "template", body: "{}", auth };
  expect(mergeWebhook(paging, lower).auth).toEqual(isInherited ? auth : undefined);
});

describe("follow-ups", () => {
  const following: WebhookSpec = { remember: { id: "answer.id" }, followUp: { requests: [{ path: "{{remembered.id}}" }] } };

  test.each<WebhookSpec>([
    { ...following, followUp: { requests: [{ method: "DELETE", path: "/users/1" }] } },
    { ...following, remember: { id: "'17'" } },
  ])("the override %j inherits no credentials, and no URL from a Secret", (lower) => {
    expect(mergeWebhook({ ...upper, ...following }, lower)).toEqual({ url: upper.url, ...harmless, ...lower });
    expect(mergeWebhook({ urlSecretRef: secret("url"), ...following }, lower)).toEqual(lower);
  });

  test("an override that repeats them inherits all, and one with its own URL inherits them", () => {
    expect(mergeWebhook({ ...upper, ...following }, structuredClone(following))).toEqual({ ...upper, ...following });
    expect(mergeWebhook({ ...upper, ...following }, { urlSecretRef: own })).toEqual({
      ...harmless,
      ...following,
      urlSecretRef: own,
    });
  });
});
