import { expect, test } from "vitest";
import { sampleSettings } from "../../../test/support/samples/settings.ts";
import type { Settings } from "../../settings/settings.ts";
import { resolveGitHubAccess } from "./github-access.ts";

const app = { appId: 7, privateKey: "key", webhookSecret: "hush" };

test.each<[string, Partial<Settings>, boolean, RegExp]>([
  ["an App with webhooks", app, true, /^$/],
  [
    "an App without a webhook secret",
    { ...app, webhookSecret: "" },
    false,
    /^The GitHub webhook endpoint is disabled.*WEBHOOK_SECRET/,
  ],
  ["an App that wants none", { ...app, webhookSecret: "", app: false }, false, /^$/],
  ["a token", { gitHubToken: "t" }, false, /^$/],
  ["an install for another host", {}, false, /^$/],
  ["neither, yet", { restartOn: "/etc/signalman/github" }, false, /^Nothing is written to GitHub: .* "signalman setup"/],
])("%s", (_, fields, isListening, remark) => {
  const access = resolveGitHubAccess(sampleSettings(fields));
  expect(access.settings.app).toBe(isListening);
  expect(access.warning).toMatch(remark);
});
