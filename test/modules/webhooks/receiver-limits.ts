import type { PresetName } from "../../../src/core/notification/presets/presets.ts";

/** Slack rejects a longer `text` in an edit. Users report that it rejects blocks of about 13,000 characters. */
const slack = { text: 4_000, blocks: 12_000 };

/** The receivers' limits in UTF-16 units, by the path of the field. An object counts as JSON, and "" is the whole body. */
export const receiverLimits: Record<PresetName, Record<string, number>> = {
  slack,
  "slack-api": slack,
  "slack-one-message": slack,
  // Teams accepts 28 KB, and counts two bytes for each character.
  teams: { "": 14_000 },
  // This is the limit of older Mattermost databases.
  mattermost: { text: 4_000 },
  "mattermost-one-message": { message: 4_000 },
  discord: { content: 2_000 },
  "discord-one-message": { content: 2_000 },
  issue: { title: 255, body: 65_536 },
  pagerduty: { dedup_key: 255, "payload.summary": 1_024, "": 512_000 },
};

export function lengthAt(body: string, path: string): number {
  const keys = path.split(".").filter(Boolean);
  const value = keys.reduce<unknown>((it, key) => (it as Record<string, unknown>)[key], JSON.parse(body)) ?? "";
  return (typeof value === "string" ? value : JSON.stringify(value)).length;
}
