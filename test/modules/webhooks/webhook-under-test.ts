import { expect } from "vitest";
import { createSampleMessage } from "../../../src/core/message/sample-message.ts";
import type { SecretReference, WebhookConfig } from "../../../src/core/notification/rule.ts";
import type { Attempt, DestinationIo } from "../../../src/destinations/destination.ts";
import type { HttpRequest, HttpResponse } from "../../../src/http/request.ts";
import { SecretMissingError } from "../../../src/secrets/secret-missing-error.ts";
import { webhookDestination } from "../../../src/destinations/webhook.ts";
import { sampleRule } from "../../support/samples/rollout.ts";
import { sampleWebhook } from "../../support/samples/webhook.ts";
import { hostThrough } from "../github/host-of.ts";

export const now = Date.parse("2026-11-23T12:02:30.700Z");
export const never = new AbortController().signal;
export const stream = "fleet-default/deployments/chat/fleet-default/shop";
export const token: SecretReference = { namespace: "fleet-default", name: "hook", key: "token" };

const config: WebhookConfig = {
  ...sampleWebhook,
  url: "https://hooks.example.com/services/T0/secret-path",
  headers: { "X-Env": "prod" },
};
/** One attempt to deliver a message to a webhook with these overrides. */
export function attemptWith(
  changes: Partial<WebhookConfig>,
  message = createSampleMessage("GitRepoReady"),
): Attempt<WebhookConfig> {
  const changed = { ...config, ...changes };
  const instance = { name: "", cluster: "uid", shard: "" };
  return {
    rule: sampleRule("webhook", { config: changed }),
    config: changed,
    message,
    stream,
    instance,
    repository: null,
    verify: false,
  };
}

export interface Ports {
  readonly answer?: HttpResponse | Error;
  readonly secrets?: Readonly<Record<string, string | Error>>;
  readonly atMs?: number;
}

/** Sends a message to a receiver with a scripted response. Returns the outcome and the request. */
export async function send(changes: Partial<WebhookConfig>, ports: Ports = {}, message = createSampleMessage("GitRepoReady")) {
  const sent: HttpRequest[] = [];
  const unexpected = () => expect.unreachable("a webhook does not use this");
  const io: DestinationIo = {
    host: hostThrough(unexpected),
    withSlot: unexpected,
    getRows: unexpected,
    now: () => ports.atMs ?? now,
    http: (request) => {
      sent.push(request);
      const answer = ports.answer ?? { status: 204, headers: {}, body: "" };
      return answer instanceof Error ? Promise.reject(answer) : Promise.resolve(answer);
    },
    readSecret: (reference) => {
      const value = ports.secrets?.[reference.key] ?? new SecretMissingError(reference);
      return value instanceof Error ? Promise.reject(value) : Promise.resolve(value);
    },
  };
  return { outcome: await webhookDestination.apply(attemptWith(changes, message), io, never), sent };
}

export async function outcomeOf(changes: Partial<WebhookConfig>, ports: Ports = {}) {
  return (await send(changes, ports)).outcome;
}
