import { stringify } from "yaml";
import { type PresetName, presetNames, presets } from "../core/notification/presets/presets.ts";
import { apiVersion } from "../core/notification/schema/schema.ts";
import { nearest } from "../core/text/suggest.ts";
import { command } from "./command.ts";

/**
 * `preset [NAME]`: prints a preset as a Notification with all its fields, or lists the presets.
 * Exit codes: 0 success; 2 wrong usage.
 */
export const preset = command("preset", async ({ operands: [asked, ...others], stdout, misuse }) => {
  if (others.length > 0) return misuse("name only one preset.");
  const name = presetNames.find((it) => it === asked?.toLowerCase());
  if (asked !== undefined && name === undefined) {
    const meant = nearest(asked, presetNames);
    const hint = meant === null ? "" : ` Did you mean ${meant}?`;
    return misuse(`there is no preset ${JSON.stringify(asked)}.${hint} There are: ${presetNames.join(", ")}.`);
  }
  stdout.write(name === undefined ? presetList() : asNotification(name));
  return 0;
});

function presetList(): string {
  const width = Math.max(...presetNames.map((it) => it.length));
  return presetNames.map((it) => `${it.padEnd(width)}  ${presets[it].description}\n`).join("");
}

function asNotification(name: PresetName): string {
  const { service, description, events, when, timing, webhook, example } = presets[name];
  const destination = { name: service, events, when, webhook: { ...example, format: "template", ...webhook } };
  const spec = { timing, destinations: [destination] };
  const notification = { apiVersion, kind: "Notification", metadata: { name, namespace: "fleet-default" }, spec };
  const heading = `# A copy of the preset ${name}: ${description}.\n# A copy does not get the preset's later fixes.\n`;
  return heading + stringify(notification, { lineWidth: 0 });
}
