import { expect, test } from "vitest";
import { checkRunPage } from "../status/check-run-page.ts";
import { sampleMessage } from "../sample-message.ts";

test("a check run links to the workload, if its page is known", () => {
  const message = sampleMessage("GitRepoFailed");
  const linked = { ...message, rollout: { ...message.rollout, workloadUrl: "https://rancher.test/web" } };
  expect(checkRunPage(linked)).toContain("\n\n[Open the workload in Rancher](https://rancher.test/web)\n\n### Errors");
  expect(checkRunPage(message)).not.toContain("Rancher");
});
