import { randomBytes } from "node:crypto";
import { appNameMax } from "../../settings/setting-values.ts";
import type { Settings } from "../../settings/settings.ts";

/**
 * A name for the App that can be free. GitHub refuses the name of any other App or account, and github.com has an account
 * "signalman". A name that lacks the organization, or has to be cut, could be somebody else's too, so it gets a random end.
 */
export function proposeAppName({ organization, name }: Pick<Settings, "organization" | "name">): string {
  const fullName = ["Signalman", organization, name].filter((it) => it !== "").join(" ");
  if (organization !== "" && fullName.length <= appNameMax) return fullName;
  const suffix = ` ${randomBytes(3).toString("hex")}`;
  return fullName.slice(0, appNameMax - suffix.length).replace(/[-_. ]+$/, "") + suffix;
}
