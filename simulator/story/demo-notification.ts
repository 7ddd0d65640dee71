import { demoNames, type DemoWorld } from "../demo-world.ts";
import { kinds } from "../world/kubernetes-kind.ts";

/** The destinations that the chart installs with `recommended=byApp`. They are written out, because the npm package has no chart. */
const installed = [
  { name: "status", unchanged: "skip", github: { commitStatus: { scope: "apps" } } },
  { name: "pr", unchanged: "skip", github: { pullRequestComment: { announceFailures: true } } },
  { name: "history", history: {} },
];

/** The waits are short, because people watch the demo. The defaults are right for a real cluster. */
export const demoWaits = { settleMs: 500, errorGraceMs: 10_000 } as const;

/**
 * All of the demo's Notifications use the same evaluation settings. Otherwise `explain` would give several verdicts on one
 * commit.
 */
export const demoJudging = {
  timing: { settle: `${demoWaits.settleMs}ms`, errorGrace: `${demoWaits.errorGraceMs}ms` },
  maxOffline: 1,
};

/** Applies the README's install with its Slack preset, and two webhooks that are used to verify the guarantees. */
export function demoNotification({ objects, urls }: DemoWorld): void {
  const { namespace } = demoNames;
  const secret = {
    metadata: { name: "slack", namespace, labels: { "signalman.dev/secret": "true" } },
    data: { url: btoa(`${urls.slack}/services/deploys`) },
  };
  objects.create(kinds.secret, secret, { nowMs: Date.now() });
  const destinations = [
    ...installed,
    { name: "slack", webhook: { preset: "slack", urlSecretRef: { name: "slack", key: "url" } } },
    { name: "events", webhook: { url: `${urls.receiver}/deploys` } },
    { name: "on-call", events: ["AppFailed", "AppRecovered", "AppRemoved"], webhook: { url: `${urls.receiver}/alerts` } },
  ];
  const notification = { metadata: { name: "deployments", namespace }, spec: { ...demoJudging, destinations } };
  objects.create(kinds.notification, notification, { nowMs: Date.now() });
}
