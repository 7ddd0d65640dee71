import { oneOf, printable } from "../../fields/found.ts";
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
  // Another URL may lead to a relay that adds the credentials.
  const hasOwnUrl = webhook.url !== undefined || webhook.urlSecretRef !== undefined;
  const ofAuth = hasOwnUrl ? [] : complainOfAuth(webhook, preset);
  if (webhook.body !== undefined) return ofAuth;
  return [
    ...ofAuth,
    ...complainOfChannel(webhook, preset),
    ...complainOfGroup(webhook, preset),
    ...complainOfEvents(destination, preset),
  ];
}

/** Finds what a preset takes, but what will hardly do what was meant. These are warnings. */
export function presetDoubts(destination: WrittenDestination): readonly Complaint[] {
  const { webhook } = destination;
  const preset = presetOf(destination);
  if (webhook === undefined || preset === undefined) return [];
  return [...doubtAuth(webhook, preset), ...doubtMentions(webhook, preset)];
}

/** A URL in a Secret may be the credential by mistake. A written one may be the service's own, as for another region. */
function doubtAuth(webhook: WrittenWebhook, preset: Preset): readonly Complaint[] {
  const domainOf = (url = "") => URL.parse(url)?.hostname.split(".").slice(-2).join(".");
  const isOfService = webhook.url !== undefined && domainOf(webhook.url) === domainOf(preset.webhook.url);
  if (isOfService) return complainOfAuth(webhook, preset);
  if (webhook.urlSecretRef === undefined || webhook.auth !== undefined) return [];
  const remedy = "Remove urlSecretRef, unless its Secret has the URL of a relay that adds the credentials.";
  return complainOfAuth(webhook, preset).map((it) => ({ ...it, message: `${it.message} ${remedy}` }));
}

function doubtMentions({ mentions = {} }: WrittenWebhook, { group }: Preset): readonly Complaint[] {
  if (group === undefined) return [];
  return Object.entries(mentions).flatMap(([login, id]): Complaint[] => {
    const isGroup = /^on[-_]?call$/i.test(login) || (group.isDistinct === true && group.pattern.test(id));
    const message = `mentions is for pull request authors and cannot mention a group. Set mentionGroup: ${printable(id)} at the same level as preset.`;
    return isGroup ? [{ code: "UnusedField", path: ["webhook", "mentions", login], message }] : [];
  });
}

function complainOfGroup({ preset: name, mentionGroup }: WrittenWebhook, { group }: Preset): readonly Complaint[] {
  const path = ["webhook", "mentionGroup"];
  if (mentionGroup === undefined || group?.pattern.test(mentionGroup) === true) return [];
  if (group === undefined)
    return [{ code: "UnusedField", path, message: `Preset ${name} cannot mention a group. Remove mentionGroup.` }];
  return [
    { code: "InvalidName", path, message: `Preset ${name} cannot mention ${printable(mentionGroup)}. Use ${group.wanted}.` },
  ];
}

/** Complains of missing `auth`, if the preset has the URL of its service. */
function complainOfAuth({ preset: name, auth = {} }: WrittenWebhook, preset: Preset): readonly Complaint[] {
  if (preset.webhook.url === undefined) return [];
  return Object.entries(preset.example.auth ?? {}).flatMap(([kind, { secretRef }]): Complaint[] => {
    if (kind in auth) return [];
    const example = `auth: { ${kind}: { secretRef: { name: ${secretRef.name}, key: ${secretRef.key} } } }`;
    return [
      { code: "MissingField", path: ["webhook", "auth"], message: `Preset ${name} requires auth.${kind}. Set ${example}.` },
    ];
  });
}

function complainOfChannel({ preset: name, channel }: WrittenWebhook, { example }: Preset): readonly Complaint[] {
  const path = ["webhook", "channel"];
  if (channel === undefined && example.channel !== undefined) {
    const message = `Preset ${name} requires a channel. Add it in quotes, for example channel: "${example.channel}".`;
    return [{ code: "MissingField", path, message }];
  }
  if (channel === undefined || example.channel !== undefined) return [];
  const withChannel = presetNames.filter((it) => presets[it].example.channel !== undefined);
  const message = `Preset ${name} does not support setting a channel. Remove channel, or use ${oneOf(withChannel)}.`;
  return [{ code: "UnusedField", path, message }];
}

/**
 * Allows only app events and its own in a preset for alerts. Such a preset filters and identifies alerts by fields that only these
 * have, so other events would be lost, or would share one key.
 */
function complainOfEvents({ events = [], webhook }: WrittenDestination, preset: Preset): readonly Complaint[] {
  if (preset.when === undefined) return [];
  return events.flatMap((event, index): Complaint[] => {
    if (isAppEvent(event) || preset.events.includes(event)) return [];
    const message = `Preset ${webhook?.preset} reports failing apps, and cannot report ${event}. Use a separate destination for that event.`;
    return [{ code: "EventNotTheirs", path: ["events", index], message }];
  });
}
