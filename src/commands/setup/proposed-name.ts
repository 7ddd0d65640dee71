import { randomBytes } from "node:crypto";
import { appNameMax } from "../../settings/setting-values.ts";
import type { Settings } from "../../settings/settings.ts";

/**
 * An App name that is likely to be available. GitHub rejects the name of any other App or account, and github.com has an account
 * "signalman". A name without the organization, or a truncated name, could also be taken, so it gets a random suffix.
 */
export function proposeAppName({ organization, name }: Pick<Settings, "organization" | "name">): string {
  const fullName = ["Signalman", organization, name].filter((it) => it !== "").join(" ");
  if (organization !== "" && fullName.length <= appNameMax) return fullName;
  const suffix = ` ${randomBytes(3).toString("hex")}`;
  return fullName.slice(0, appNameMax - suffix.length).replace(/[-_. ]+$/, "") + suffix;
}
