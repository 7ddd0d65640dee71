import { expect, test } from "vitest";
import { formatCheckRunPage } from "../status/check-run-page.ts";
import { createSampleMessage } from "../sample-message.ts";

test("a check run links to the workload, if its page is known", () => {
  const message = createSampleMessage("GitRepoFailed");
  const linked = { ...message, rollout: { ...message.rollout, workloadUrl: "https://rancher.test/web" } };
  expect(formatCheckRunPage(linked)).toContain("\n\n[Open the workload in Rancher](https://rancher.test/web)\n\n### Errors");
  expect(formatCheckRunPage(message)).not.toContain("Rancher");
});
