import { type DestinationConfig, isWebhook } from "./kinds.ts";
import { findTemplatesUsing } from "./template-usage.ts";

/** Caches, because these values are needed for each queued message and for each offline cluster. */
const addresses = new WeakMap<DestinationConfig, string>();
const pagers = new WeakMap<DestinationConfig, boolean>();

/** A string that distinguishes two receivers. A pager has one URL for all its services, and a key for each. */
export function getReceiverAddress(config: DestinationConfig): string {
  if (!isWebhook(config)) return "";
  const cached =
    addresses.get(config) ?? JSON.stringify([config.urlSecret ?? config.url, config.query, config.channel, config.auth]);
  addresses.set(config, cached);
  return cached;
}

/** True if a failure opens something at the receiver that only a later message closes: an alert with a key, or an issue. */
export function isPager(config: DestinationConfig): boolean {
  const cached =
    pagers.get(config) ??
    (isWebhook(config) && (config.followUp?.per === "failure" || findTemplatesUsing("alertKey", config).length > 0));
  pagers.set(config, cached);
  return cached;
}

/**
 * True if a resolve at one destination also serves the other. A pager's body template produces its keys, so those lines must be
 * the same too.
 */
export function isSameReceiver(one: DestinationConfig, other: DestinationConfig): boolean {
  return getReceiverAddress(one) === getReceiverAddress(other) && getAlertKeyLines(one) === getAlertKeyLines(other);
}

function getAlertKeyLines(config: DestinationConfig): string {
  const lines = findTemplatesUsing("alertKey", config).flatMap((it) => it.split("\n"));
  return lines.flatMap((it) => (it.includes("alertKey") ? it.trim() : [])).join("\n");
}
