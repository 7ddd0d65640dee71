import { stringify } from "yaml";
import { type PresetName, presetNames, presets } from "../core/notification/presets/presets.ts";
import { apiVersion } from "../core/notification/schema/schema.ts";
import { command } from "./command.ts";
import { describeUnknownName, formatList } from "../settings/named-list.ts";

/** `preset [NAME]`: prints a preset as a Notification with all its fields, or lists the presets. */
export const preset = command("preset", async ({ operands: [asked, ...others], stdout, misuse }) => {
  if (others.length > 0) return misuse("specify only one preset.");
  const name = presetNames.find((it) => it === asked?.toLowerCase());
  if (asked !== undefined && name === undefined)
    return misuse(`${describeUnknownName("preset", asked, presetNames)} Available: ${presetNames.join(", ")}.`);
  const list = presetNames.map((it) => ({ name: it, description: presets[it].description }));
  stdout.write(name === undefined ? formatList(list) : asNotification(name));
  return 0;
});

function asNotification(name: PresetName): string {
  const { service, description, events, when, timing, webhook, example } = presets[name];
  const destination = { name: service, events, when, webhook: { ...example, format: "template", ...webhook } };
  const spec = { timing, destinations: [destination] };
  const notification = { apiVersion, kind: "Notification", metadata: { name, namespace: "fleet-default" }, spec };
  const heading = `# A copy of the preset ${name}: ${description}.\n# This copy does not receive future fixes to the preset.\n`;
  return heading + stringify(notification, { lineWidth: 0 });
}
