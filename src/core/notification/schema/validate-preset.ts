import { formatChoices, quotePrintable } from "../../fields/format-value.ts";
import type { FieldError } from "../../fields/shared-schemas.ts";
import { isAppEvent } from "../../event-schema/event-types.ts";
import type { Preset } from "../presets/preset.ts";
import { presetNames, presets } from "../presets/presets.ts";
import type { WebhookSpec } from "./webhook-schema.ts";
import { getDestinationPreset } from "./apply-preset.ts";
import type { DestinationSpec } from "./destination-spec.ts";

/**
 * Finds the fields that a destination's preset requires but are missing, and those that it cannot use. The destination is the
 * merge of all levels.
 */
export function validatePreset(destination: DestinationSpec): readonly FieldError[] {
  const { webhook } = destination;
  const preset = getDestinationPreset(destination);
  if (webhook === undefined || preset === undefined) return [];
  // Another URL may lead to a relay that adds the credentials.
  const hasOwnUrl = webhook.url !== undefined || webhook.urlSecretRef !== undefined;
  const authErrors = hasOwnUrl ? [] : validateAuth(webhook, preset);
  if (webhook.body !== undefined) return authErrors;
  return [
    ...authErrors,
    ...validateChannel(webhook, preset),
    ...validateMentionGroup(webhook, preset),
    ...validateEvents(destination, preset),
  ];
}

/** Finds settings that a preset accepts, but that are unlikely to do what the user intended. */
export function findPresetWarnings(destination: DestinationSpec): readonly FieldError[] {
  const { webhook } = destination;
  const preset = getDestinationPreset(destination);
  if (webhook === undefined || preset === undefined) return [];
  return [...findAuthWarnings(webhook, preset), ...findMentionWarnings(webhook, preset)];
}

/**
 * A Secret that is referenced as the URL may by mistake hold the credential. A literal URL may be the service's own, for example
 * for another region.
 */
function findAuthWarnings(webhook: WebhookSpec, preset: Preset): readonly FieldError[] {
  const getDomain = (url = "") => URL.parse(url)?.hostname.split(".").slice(-2).join(".");
  const isServiceUrl = webhook.url !== undefined && getDomain(webhook.url) === getDomain(preset.webhook.url);
  if (isServiceUrl) return validateAuth(webhook, preset);
  if (webhook.urlSecretRef === undefined || webhook.auth !== undefined) return [];
  const remedy = "Remove urlSecretRef, unless its Secret has the URL of a relay that adds the credentials.";
  return validateAuth(webhook, preset).map((it) => ({ ...it, message: `${it.message} ${remedy}` }));
}

function findMentionWarnings({ mentions = {} }: WebhookSpec, { group }: Preset): readonly FieldError[] {
  if (group === undefined) return [];
  return Object.entries(mentions).flatMap(([login, id]): FieldError[] => {
    const isGroup = /^on[-_]?call$/i.test(login) || (group.isDistinct === true && group.pattern.test(id));
    const message = `mentions is for pull request authors and cannot mention a group. Set mentionGroup: ${quotePrintable(id)} at the same level as preset.`;
    return isGroup ? [{ code: "UnusedField", path: ["webhook", "mentions", login], message }] : [];
  });
}

function validateMentionGroup({ preset: name, mentionGroup }: WebhookSpec, { group }: Preset): readonly FieldError[] {
  const path = ["webhook", "mentionGroup"];
  if (mentionGroup === undefined || group?.pattern.test(mentionGroup) === true) return [];
  if (group === undefined)
    return [{ code: "UnusedField", path, message: `Preset ${name} cannot mention a group. Remove mentionGroup.` }];
  return [
    {
      code: "InvalidName",
      path,
      message: `Preset ${name} cannot mention ${quotePrintable(mentionGroup)}. Use ${group.expected}.`,
    },
  ];
}

/** Reports missing `auth`, if the preset has the URL of its service. */
function validateAuth({ preset: name, auth = {} }: WebhookSpec, preset: Preset): readonly FieldError[] {
  if (preset.webhook.url === undefined) return [];
  return Object.entries(preset.example.auth ?? {}).flatMap(([kind, { secretRef }]): FieldError[] => {
    if (kind in auth) return [];
    const example = `auth: { ${kind}: { secretRef: { name: ${secretRef.name}, key: ${secretRef.key} } } }`;
    return [
      { code: "MissingField", path: ["webhook", "auth"], message: `Preset ${name} requires auth.${kind}. Set ${example}.` },
    ];
  });
}

function validateChannel({ preset: name, channel }: WebhookSpec, { example }: Preset): readonly FieldError[] {
  const path = ["webhook", "channel"];
  if (channel === undefined && example.channel !== undefined) {
    const message = `Preset ${name} requires a channel. Add it in quotes, for example channel: "${example.channel}".`;
    return [{ code: "MissingField", path, message }];
  }
  if (channel === undefined || example.channel !== undefined) return [];
  const withChannel = presetNames.filter((it) => presets[it].example.channel !== undefined);
  const message = `Preset ${name} does not support setting a channel. Remove channel, or use ${formatChoices(withChannel)}.`;
  return [{ code: "UnusedField", path, message }];
}

/**
 * A preset for alerts allows only app events and its own events. Such a preset filters and identifies alerts by fields that only
 * these have, so other events would be lost, or would share one key.
 */
function validateEvents({ events = [], webhook }: DestinationSpec, preset: Preset): readonly FieldError[] {
  if (preset.when === undefined) return [];
  return events.flatMap((event, index): FieldError[] => {
    if (isAppEvent(event) || preset.events.includes(event)) return [];
    const message = `Preset ${webhook?.preset} reports failing apps, and cannot report ${event}. Use a separate destination for that event.`;
    return [{ code: "EventNotTheirs", path: ["events", index], message }];
  });
}
