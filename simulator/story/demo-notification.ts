import { demoNames, type DemoWorld } from "../demo-world.ts";
import { kinds } from "../world/kubernetes-kind.ts";

/** The destinations that the chart installs with `recommended=byApp`. They are written out, because the npm package has no chart. */
const installed = [
  { name: "status", unchanged: "skip", github: { commitStatus: { scope: "apps" } } },
  { name: "pr", unchanged: "skip", github: { pullRequestComment: { announceFailures: true } } },
  { name: "history", history: {} },
];

/**
 * Applies the demo's Notification: the README's install, and also check runs, deployments and two webhooks. `settle` is
 * short, since people watch; 15 s, the default, is right for a real cluster.
 */
export function demoNotification({ objects, urls }: DemoWorld): void {
  const spec = {
    timing: { settle: "500ms", errorGrace: "10s", notReadyDeadline: "1m" },
    maxOffline: 1,
    destinations: [
      ...installed,
      { name: "checks", github: { checkRun: {} } },
      { name: "environment", github: { deployment: { environment: "the three clusters" } } },
      { name: "chat", webhook: { url: `${urls.receiver}/deploys` } },
      { name: "on-call", events: ["AppFailed", "AppRecovered", "AppRemoved"], webhook: { url: `${urls.receiver}/alerts` } },
    ],
  };
  const metadata = { name: "deployments", namespace: demoNames.namespace };
  objects.create(kinds.notification, { metadata, spec }, { nowMs: Date.now() });
}
