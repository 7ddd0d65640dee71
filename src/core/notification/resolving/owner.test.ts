import { expect, test } from "vitest";
import { parseNotification } from "../schema/parse-notification.ts";
import { resolveRules } from "./resolve.ts";

const comment = (pullRequestComment: object) => ({ github: { pullRequestComment } });
const webhook = { webhook: { url: "https://hooks.example.com" } };

/** The owner of the destination for a GitRepo of the namespace. `upper` is null if there is no ClusterNotification. */
function ownerOf(namespace: string, upper: object | null, lower: object): string | undefined {
  const written = (kind: string, metadata: object, destination: object) => {
    const spec = { destinations: [{ name: "a", ...destination }] };
    const parsed = parseNotification({ apiVersion: "signalman.dev/v1alpha1", kind, metadata: { name: "n", ...metadata }, spec });
    if (parsed.kind === "invalid") throw new Error(JSON.stringify(parsed));
    return parsed.notification;
  };
  const levels = [...(upper ? [written("ClusterNotification", {}, upper)] : []), written("Notification", { namespace }, lower)];
  const rules = resolveRules(levels).getClusterRules(namespace);
  expect(rules).toHaveLength(1);
  return rules[0]?.owner;
}

test.each([
  ["its own destination", null, webhook, true],
  ["the text of a comment", comment({}), comment({ body: "All is deployed." }), true],
  ["a webhook's timeout", webhook, { webhook: { timeout: "1s" } }, true],
  ["a webhook in place of a comment", comment({}), webhook, true],
  ["when a webhook is sent", webhook, { events: ["GitRepoFailed"] }, false],
  ["which pull requests get its rows", comment({}), comment({ cherryPicks: true, sources: { cart: "acme/cart" } }), false],
])("a tenant that writes %s", (_, upper, lower, isOwner) => {
  expect(ownerOf("team-a", upper, lower)).toBe(isOwner ? "team-a" : undefined);
  expect(ownerOf("fleet-default", upper, lower)).toBeUndefined();
});
