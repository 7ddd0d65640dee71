import { expect, test } from "vitest";
import { bundle, bundleDeployment, cluster, gitRepo, shaOf } from "../../../../bench/rollout-objects.ts";
import { CorePlayer } from "../../../../test/support/samples/core-player.ts";
import { projectObject } from "../../fleet/project.ts";
import type { FleetRecord } from "../../fleet/record.ts";
import type { Message } from "../../message/message.ts";
import type { CoreInput } from "../../step.ts";

const rollout = { gitRepo: "payroll", commit: shaOf("a"), repo: "https://github.com/acme/payroll", clusters: ["a1"] };

function put(object: { readonly kind: string; readonly metadata: object }, fields: object = {}): CoreInput {
  const record = projectObject({ ...object, metadata: { ...object.metadata, uid: object.kind } });
  return { kind: "fleet", change: { kind: "put", record: { ...record, ...fields } as FleetRecord } };
}

function notification(metadata: { name: string; namespace?: string }, webhook: object): CoreInput {
  const kind = metadata.namespace === undefined ? "ClusterNotification" : "Notification";
  const spec = { destinations: [{ name: "hook", events: ["ClusterOffline"], webhook }] };
  return {
    kind: "notification",
    change: { kind: "put", object: { apiVersion: "signalman.dev/v1alpha1", kind, metadata, spec } },
  };
}

test.each([
  ["the platform's receiver", undefined, ["payroll"]],
  ["a tenant's URL", { url: "https://team-a.example.com" }, []],
  ["a tenant's body", { format: "template", body: '{"apps": {{json summary}}}' }, []],
])("%s gets these of the platform's apps on a tenant's cluster", (_, override, expected) => {
  const sent: Message[] = [];
  const player = new CorePlayer(
    notification({ name: "all" }, { url: "https://platform.example.com" }),
    ...(override === undefined ? [] : [notification({ name: "all", namespace: "team-a" }, override)]),
    put(gitRepo(rollout)),
    put(bundle(rollout), { desiredReady: 1 }),
    put(cluster("a1"), { namespace: "team-a", lastSeenMs: Date.UTC(2026, 10, 23, 12) }),
    put(bundleDeployment(rollout, "a1", "staged"), { namespace: "cluster-team-a-a1", clusterNamespace: "team-a" }),
  );
  player.outcome = ({ message }) => (sent.push(message), { kind: "delivered" });
  player.pass(3_600_000);
  expect(sent.map((it) => it.cluster?.apps)).toEqual([expected]);
});
