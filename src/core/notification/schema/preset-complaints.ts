import { oneOf } from "../../fields/found.ts";
import type { Complaint } from "../../fields/shared-schemas.ts";
import { isAppEvent } from "../../event-schema/event-types.ts";
import type { Preset } from "../presets/preset.ts";
import { presetNames, presets } from "../presets/presets.ts";
import type { WrittenWebhook } from "./webhook-schema.ts";
import { presetOf } from "./with-preset.ts";
import type { WrittenDestination } from "./written-destination.ts";

/** Finds what a destination's preset needs and lacks, and what it cannot use. The destination is the merge of all levels. */
export function presetComplaints(destination: WrittenDestination): readonly Complaint[] {
  const { webhook } = destination;
  const preset = presetOf(destination);
  if (webhook === undefined || preset === undefined) return [];
  const ofBody =
    webhook.body === undefined ? [...complainOfChannel(webhook, preset), ...complainOfEvents(destination, preset)] : [];
  return [...complainOfAuth(webhook, preset), ...ofBody];
}

/** Complains of missing `auth`, but only with the preset's own URL. Another URL may lead to a relay that adds the credentials. */
function complainOfAuth({ preset: name, url, urlSecretRef, auth = {} }: WrittenWebhook, preset: Preset): readonly Complaint[] {
  if (preset.webhook.url === undefined || url !== undefined || urlSecretRef !== undefined) return [];
  return Object.entries(preset.example.auth ?? {}).flatMap(([kind, { secretRef }]): Complaint[] => {
    if (kind in auth) return [];
    const example = `auth: { ${kind}: { secretRef: { name: ${secretRef.name}, key: ${secretRef.key} } } }`;
    return [{ code: "MissingField", path: ["webhook", "auth"], message: `Preset ${name} needs auth.${kind}. Write ${example}.` }];
  });
}

function complainOfChannel({ preset: name, channel }: WrittenWebhook, { example }: Preset): readonly Complaint[] {
  const path = ["webhook", "channel"];
  if (channel === undefined && example.channel !== undefined) {
    const message = `Preset ${name} needs a channel. Add it in quotes, like channel: "${example.channel}".`;
    return [{ code: "MissingField", path, message }];
  }
  if (channel === undefined || example.channel !== undefined) return [];
  const withChannel = presetNames.filter((it) => presets[it].example.channel !== undefined);
  const message = `Preset ${name} cannot choose a channel. Remove channel, or use ${oneOf(withChannel)}.`;
  return [{ code: "UnusedField", path, message }];
}

/**
 * Allows only app events in a preset for alerts. Such a preset filters and identifies alerts by fields that only app events have,
 * so other events would be lost, or would share one key.
 */
function complainOfEvents({ events = [], webhook }: WrittenDestination, preset: Preset): readonly Complaint[] {
  if (preset.when === undefined) return [];
  return events.flatMap((event, index): Complaint[] => {
    if (isAppEvent(event)) return [];
    const message = `Preset ${webhook?.preset} reports failing apps, and cannot report ${event}. Give that event a destination of its own.`;
    return [{ code: "EventNotTheirs", path: ["events", index], message }];
  });
}
