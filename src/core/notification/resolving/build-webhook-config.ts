import { applyPreset } from "../schema/apply-preset.ts";
import { webhookTimeoutDefaultMs } from "./defaults.ts";
import { parseDuration } from "../../fields/duration.ts";
import { toSecretReference } from "../../fields/secret-reference.ts";
import type { FollowUp, WebhookAuth, WebhookConfig, WebhookSigning, WebhookTls } from "../../destination/kinds/webhook-config.ts";
import type { WebhookSpec } from "../schema/webhook-schema.ts";

/** Fills in every default of a webhook. `namespace` is the default for its Secrets. */
export function buildWebhookConfig(spec: WebhookSpec, namespace: string): WebhookConfig {
  const webhook = applyPreset(spec);
  const { format = "event", timeout, urlSecretRef } = webhook;
  const mentions = Object.entries(webhook.mentions ?? {}).map(([login, id]) => [login.toLowerCase(), id] as const);
  return {
    type: "webhook",
    url: webhook.url ?? "",
    urlSecret: urlSecretRef === undefined ? null : toSecretReference(urlSecretRef, namespace),
    ...(webhook.query !== undefined && { query: webhook.query }),
    method: webhook.method ?? "POST",
    headers: webhook.headers ?? {},
    format,
    contentType: webhook.contentType ?? "application/json",
    body: format === "template" ? (webhook.body ?? "") : "",
    auth: buildAuth(webhook.auth, namespace),
    signing: buildSigning(webhook.signing, namespace),
    tls: buildTls(webhook.tls, namespace),
    deliveredWhen: webhook.deliveredWhen ?? "",
    followUp: buildFollowUp(webhook),
    ...(webhook.channel !== undefined && { channel: webhook.channel }),
    ...(mentions.length > 0 && { mentions: Object.fromEntries(mentions) }),
    ...(webhook.mentionGroup !== undefined && { mentionGroup: webhook.mentionGroup }),
    ...(webhook.perCommit === true && { perCommit: true }),
    timeoutMs: (timeout === undefined ? null : parseDuration(timeout)) ?? webhookTimeoutDefaultMs,
  };
}

function buildFollowUp({ remember = {}, followUp, method: own = "POST" }: WebhookSpec): FollowUp | null {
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

function buildAuth(auth: WebhookSpec["auth"], namespace: string): WebhookAuth {
  if (auth?.bearer !== undefined) return { kind: "bearer", secret: toSecretReference(auth.bearer.secretRef, namespace) };
  if (auth?.header !== undefined) {
    return { kind: "header", name: auth.header.name, secret: toSecretReference(auth.header.secretRef, namespace) };
  }
  if (auth?.body !== undefined)
    return { kind: "body", field: auth.body.field ?? "", secret: toSecretReference(auth.body.secretRef, namespace) };
  if (auth?.basic === undefined) return { kind: "none" };
  const { usernameSecretRef, passwordSecretRef } = auth.basic;
  return {
    kind: "basic",
    username: toSecretReference(usernameSecretRef, namespace),
    password: toSecretReference(passwordSecretRef, namespace),
  };
}

function buildSigning(signing: WebhookSpec["signing"], namespace: string): WebhookSigning | null {
  if (signing === undefined) return null;
  const { secretRef, previousSecretRef } = signing;
  const previous = previousSecretRef === undefined ? null : toSecretReference(previousSecretRef, namespace);
  return { current: toSecretReference(secretRef, namespace), previous };
}

function buildTls(tls: WebhookSpec["tls"], namespace: string): WebhookTls | null {
  if (tls === undefined) return null;
  const { caSecretRef, clientCertSecretRef } = tls;
  // The keys of a Secret of type kubernetes.io/tls.
  const file = (key: string) => toSecretReference({ name: "", ...clientCertSecretRef, key }, namespace);
  return {
    ca: caSecretRef === undefined ? null : toSecretReference(caSecretRef, namespace),
    client: clientCertSecretRef === undefined ? null : { certificate: file("tls.crt"), key: file("tls.key") },
  };
}
