import { isTemplate } from "../template/is-template.ts";
import { type DestinationConfig, isWebhook } from "./kinds.ts";

/** The templates of a webhook's first request that use this field of the event. */
export function findTemplatesUsing(
  field: "app" | "alertKey" | "stage" | "production",
  config: DestinationConfig,
): readonly string[] {
  const sources = isWebhook(config) ? [config.url, config.body, config.channel ?? "", ...Object.values(config.headers)] : [];
  return sources.filter((it) => isTemplate(it) && new RegExp(`\\b${field}\\b`).test(it));
}

/** True if the receiver gets the event's data, and so may read any field. */
export function receivesWholeEvent(config: DestinationConfig): boolean {
  return isWebhook(config) && config.format !== "template";
}
