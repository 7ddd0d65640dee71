import type { Preset } from "../presets/preset.ts";
import { presets } from "../presets/presets.ts";
import type { WebhookSpec } from "./webhook-schema.ts";
import type { DestinationSpec } from "./destination-spec.ts";

export function getDestinationPreset({ webhook }: Pick<DestinationSpec, "webhook">): Preset | undefined {
  return webhook?.preset && presets[webhook.preset];
}

/**
 * Fills in the fields that the webhook's preset supplies. The levels must be merged before, so that a field of any level wins.
 */
export function applyPreset(webhook: WebhookSpec): WebhookSpec {
  const preset = getDestinationPreset({ webhook });
  if (preset === undefined) return webhook;
  const { url, query, headers, ...supplied } = preset.webhook;
  const bodyAuth = webhook.auth?.body;
  return {
    ...(url !== undefined && webhook.urlSecretRef === undefined && { url }),
    format: "template",
    ...supplied,
    ...webhook,
    // The service needs the preset's parameters and headers even if the user sets others.
    ...(query !== undefined && { query: { ...query, ...webhook.query } }),
    ...(headers !== undefined && { headers: { ...headers, ...webhook.headers } }),
    ...(bodyAuth !== undefined && { auth: { body: { field: preset.example.auth?.body?.field, ...bodyAuth } } }),
  };
}
