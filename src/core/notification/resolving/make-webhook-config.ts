import { withPreset } from "../schema/with-preset.ts";
import { webhookTimeoutDefaultMs } from "./defaults.ts";
import { parseDuration } from "../../fields/duration.ts";
import { secretOf } from "../../fields/secret-reference.ts";
import type { FollowUp, WebhookAuth, WebhookConfig, WebhookSigning, WebhookTls } from "../../destination/kinds/webhook-config.ts";
import type { WrittenWebhook } from "../schema/webhook-schema.ts";

/** Fills in every default of a webhook. `namespace` is the default for its Secrets. */
export function makeWebhookConfig(written: WrittenWebhook, namespace: string): WebhookConfig {
  const webhook = withPreset(written);
  const { format = "event", timeout, urlSecretRef } = webhook;
  const mentions = Object.entries(webhook.mentions ?? {}).map(([login, id]) => [login.toLowerCase(), id] as const);
  return {
    type: "webhook",
    url: webhook.url ?? "",
    urlSecret: urlSecretRef === undefined ? null : secretOf(urlSecretRef, namespace),
    ...(webhook.query !== undefined && { query: webhook.query }),
    method: webhook.method ?? "POST",
    headers: webhook.headers ?? {},
    format,
    contentType: webhook.contentType ?? "application/json",
    body: format === "template" ? (webhook.body ?? "") : "",
    auth: authOf(webhook.auth, namespace),
    signing: signingOf(webhook.signing, namespace),
    tls: tlsOf(webhook.tls, namespace),
    deliveredWhen: webhook.deliveredWhen ?? "",
    followUp: followUpOf(webhook),
    ...(webhook.channel !== undefined && { channel: webhook.channel }),
    ...(mentions.length > 0 && { mentions: Object.fromEntries(mentions) }),
    ...(webhook.mentionGroup !== undefined && { mentionGroup: webhook.mentionGroup }),
    ...(webhook.perCommit === true && { perCommit: true }),
    timeoutMs: (timeout === undefined ? null : parseDuration(timeout)) ?? webhookTimeoutDefaultMs,
  };
}

function followUpOf({ remember = {}, followUp, method: own = "POST" }: WrittenWebhook): FollowUp | null {
  if (followUp === undefined) return null;
  const { per = "commit", lostWhen = "status in [301, 404, 410]" } = followUp;
  const requests = followUp.requests.map(({ when = "true", method = own, path = "", body = "" }) => ({
    when,
    method,
    path,
    body,
  }));
  return { per, remember, lostWhen, requests };
}

function authOf(auth: WrittenWebhook["auth"], namespace: string): WebhookAuth {
  if (auth?.bearer !== undefined) return { kind: "bearer", secret: secretOf(auth.bearer.secretRef, namespace) };
  if (auth?.header !== undefined) {
    return { kind: "header", name: auth.header.name, secret: secretOf(auth.header.secretRef, namespace) };
  }
  if (auth?.body !== undefined)
    return { kind: "body", field: auth.body.field ?? "", secret: secretOf(auth.body.secretRef, namespace) };
  if (auth?.basic === undefined) return { kind: "none" };
  const { usernameSecretRef, passwordSecretRef } = auth.basic;
  return { kind: "basic", username: secretOf(usernameSecretRef, namespace), password: secretOf(passwordSecretRef, namespace) };
}

function signingOf(signing: WrittenWebhook["signing"], namespace: string): WebhookSigning | null {
  if (signing === undefined) return null;
  const { secretRef, previousSecretRef } = signing;
  const previous = previousSecretRef === undefined ? null : secretOf(previousSecretRef, namespace);
  return { current: secretOf(secretRef, namespace), previous };
}

function tlsOf(tls: WrittenWebhook["tls"], namespace: string): WebhookTls | null {
  if (tls === undefined) return null;
  const { caSecretRef, clientCertSecretRef } = tls;
  // The keys of a Secret of type kubernetes.io/tls.
  const file = (key: string) => secretOf({ name: "", ...clientCertSecretRef, key }, namespace);
  return {
    ca: caSecretRef === undefined ? null : secretOf(caSecretRef, namespace),
    client: clientCertSecretRef === undefined ? null : { certificate: file("tls.crt"), key: file("tls.key") },
  };
}
