import { z } from "zod";
import { parse } from "yaml";
import { hooksPath } from "../../hosts/github/start-github.ts";
import type { Settings } from "../../settings/settings.ts";
import { proposeAppName } from "./proposed-name.ts";

const appFileSchema = z.object({
  name: z.string().optional(),
  description: z.string(),
  url: z.url(),
  public: z.boolean(),
  default_permissions: z.record(z.string(), z.enum(["read", "write"])),
  default_events: z.array(z.string()),
});

/**
 * The webhook's address if there is no public URL. GitHub lists deliveries only for an active webhook, and Signalman reads that
 * list (hosts/github/missed-hooks.ts). Nobody can own a name below .invalid (RFC 2606), so nobody else gets the payloads.
 */
const placeholderUrl = "https://signalman.invalid";

/**
 * The manifest of the App to register, with the permissions and events of app.yml
 * (https://docs.github.com/en/apps/sharing-github-apps/registering-a-github-app-from-a-manifest). Throws if `appYaml` is invalid.
 */
export function buildAppManifest(appYaml: string, settings: Settings, redirectUrl: string): Readonly<Record<string, unknown>> {
  const { default_events, default_permissions, ...app } = appFileSchema.parse(parse(appYaml));
  const { appName, publicUrl, appExtras } = settings;
  const name = appName || (app.name ?? proposeAppName(settings));
  const writesChecks = appExtras.includes("checks");
  // "Re-run" on a check arrives as a check_run or check_suite event.
  const events = [...(publicUrl === "" ? [] : default_events), ...(writesChecks ? ["check_run", "check_suite"] : [])];
  const permissions = { ...default_permissions, ...(writesChecks && { checks: "write" }) };
  const hook =
    events.length === 0
      ? { hook_attributes: { url: app.url, active: false } }
      : { hook_attributes: { url: `${publicUrl || placeholderUrl}${hooksPath}`, active: true }, default_events: events };
  return { ...app, default_permissions: permissions, name, redirect_url: redirectUrl, ...hook };
}
