import type { WebhookConfig } from "../../../src/core/destination/kinds/webhook-config.ts";

/** A webhook with a URL and the default settings. */
export const sampleWebhook: WebhookConfig = {
  type: "webhook",
  url: "https://hooks.example.com/x",
  urlSecret: null,
  method: "POST",
  headers: {},
  format: "event",
  contentType: "application/json",
  body: "",
  auth: { kind: "none" },
  signing: null,
  tls: null,
  deliveredWhen: "",
  followUp: null,
  timeoutMs: 10_000,
};
