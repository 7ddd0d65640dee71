import type { Setting } from "../../../src/settings/setting.ts";
import { settingsTable } from "../../../src/settings/settings-table.ts";
import type { Settings } from "../../../src/settings/settings.ts";

/** The default settings, overridden by `fields`. */
export function sampleSettings(fields: Partial<Settings> = {}): Settings {
  const fallbacks = Object.fromEntries(
    Object.entries<Setting>(settingsTable).map(([name, { fallback = "" }]) => [name, fallback]),
  );
  return { ...fallbacks, ...fields } as Settings;
}
