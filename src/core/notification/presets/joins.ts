import { type DestinationConfig, isWebhook } from "../../destination/kinds.ts";
import type { Preset } from "./preset.ts";
import { presets } from "./presets.ts";

const byBody = new Map(
  Object.values(presets).flatMap(({ webhook, legacyBody = webhook.body, joins }) =>
    joins ? [webhook.body, legacyBody].map((body) => [body, joins] as const) : [],
  ),
);

/**
 * What the apps of one cause share at this destination: a message, an alert, or nothing (undefined). Only a preset's body is
 * certain to be read by people. Any other body may rely on `gitRepo`, `stream` and `sequence`, and a thread belongs to one
 * stream.
 */
export function getPresetJoinMode(config: DestinationConfig): Preset["joins"] {
  return isWebhook(config) && config.followUp === null && config.perCommit !== true ? byBody.get(config.body) : undefined;
}

/**
 * The same for events about clusters and repositories. A preset that edits its messages joins these too, unless the user has
 * listed the events.
 */
export function getEventJoinMode({
  config,
  hasPresetEvents,
}: {
  config: DestinationConfig;
  hasPresetEvents?: true;
}): Preset["joins"] {
  const isOfPreset = hasPresetEvents === true && isWebhook(config);
  return isOfPreset ? byBody.get(config.body) : getPresetJoinMode(config);
}
