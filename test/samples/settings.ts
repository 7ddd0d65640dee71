import { type SettingName, settingsTable } from "../../src/settings/settings-table.ts";
import type { Settings } from "../../src/settings/settings.ts";

/** The default settings, overridden by `fields`. */
export function sampleSettings(fields: Partial<Settings> = {}): Settings {
  const names = Object.keys(settingsTable) as SettingName[];
  const fallbacks = Object.fromEntries(names.map((name) => [name, settingsTable[name].fallback]));
  return { ...fallbacks, ...fields } as Settings;
}
