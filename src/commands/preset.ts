import { stringify } from "yaml";
import { type PresetName, presetNames, presets } from "../core/notification/presets/presets.ts";
import { apiVersion } from "../core/notification/schema/schema.ts";
import { defineCommand } from "./command.ts";
import { describeUnknownName, formatNamedList } from "../settings/named-list.ts";

/** `preset [NAME]`: prints a preset as a Notification with all its fields, or lists the presets. */
export const presetCommand = defineCommand("preset", async ({ operands: [requested, ...others], stdout, usageError }) => {
  if (others.length > 0) return usageError("specify only one preset.");
  const name = presetNames.find((it) => it === requested?.toLowerCase());
  if (requested !== undefined && name === undefined)
    return usageError(`${describeUnknownName("preset", requested, presetNames)} Available: ${presetNames.join(", ")}.`);
  const list = presetNames.map((it) => ({ name: it, description: presets[it].description }));
  stdout.write(name === undefined ? formatNamedList(list) : formatAsNotification(name));
  return 0;
});

function formatAsNotification(name: PresetName): string {
  const { service, description, events, when, timing, webhook, example } = presets[name];
  const destination = { name: service, events, when, webhook: { ...example, format: "template", ...webhook } };
  const spec = { timing, destinations: [destination] };
  const notification = { apiVersion, kind: "Notification", metadata: { name, namespace: "fleet-default" }, spec };
  const heading = `# A copy of the preset ${name}: ${description}.\n# This copy does not receive future fixes to the preset.\n`;
  return heading + stringify(notification, { lineWidth: 0 });
}
