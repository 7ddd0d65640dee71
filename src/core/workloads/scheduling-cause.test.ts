import { expect, test } from "vitest";
import { causeOfPods, podWith } from "../../../test/support/workloads/pods.ts";

const causeOf = (message: string, status: object = {}, reason = "Unschedulable") =>
  causeOfPods([podWith({ status: { conditions: [{ type: "PodScheduled", status: "False", reason, message }], ...status } })]);
const among = (reasons: string) =>
  `0/9 nodes are available: ${reasons}. preemption: 0/9 nodes are available: 1 Insufficient memory, 8 Preemption is not helpful for scheduling.`;

const controlPlanes = [
  "3 node(s) had untolerated taint(s)",
  "3 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }",
  "3 node(s) had taint {node-role.kubernetes.io/master: }, that the pod didn't tolerate",
  "3 node(s) had taints that the pod didn't tolerate",
];

test.each([
  ["6 node(s) had volume node affinity conflict", "no node can reach its volume"],
  ["6 node(s) didn't match PersistentVolume's node affinity", "no node can reach its volume"],
  ["2 Insufficient cpu, 4 node(s) had no available volume zone", "no node with capacity can reach its volume"],
  ["6 node(s) didn't find available persistent volumes to bind", "no node has a volume for its PersistentVolumeClaim"],
  ["6 node(s) exceed max volume count", "no node can attach another volume"],
  ["6 node(s) didn't match pod anti-affinity rules", "no node meets the Pods' affinity or anti-affinity"],
  ["6 node(s) didn't match pod topology spread constraints (missing required label)", "no node fits its topology spread"],
  ["6 node(s) didn't match node selector", "no node matches its selector or affinity"],
  ["1 Insufficient cpu, 5 node(s) didn't match Pod's node affinity/selector", "no node has enough CPU"],
  ["2 Insufficient memory, 4 Insufficient cpu", "no node has enough CPU and memory"],
  ["6 Insufficient nvidia.com/gpu", "no node has enough GPUs"],
  ["1 Insufficient cpu, 5 Too many pods", "no node has capacity for it"],
  [
    "1 node(s) didn't have free ports for the requested pod ports, 5 node(s) didn't satisfy plugin(s) [NodeAffinity]",
    "no node has its hostPort free",
  ],
  ["6 node(s) had untolerated taint {team: a}", "no node has only taints that it tolerates"],
  ["1 Insufficient cpu, 5 node(s) are too far from the sea", "no node can run it"],
])("the nodes that came closest give the cause: %s", (reasons, words) => {
  for (const tainted of controlPlanes)
    for (const message of [among(`${tainted}, ${reasons}`), `0/9 nodes are available: ${reasons}, ${tainted}.`])
      expect(causeOf(message)).toBe(`scheduling | web: ${words}`);
});

test.each([
  ["", "no node has only taints that it tolerates"],
  [", 6 node(s) were unschedulable", "each node is cordoned, or has a taint that it does not tolerate"],
])("a taint is a failure only if its name shows that the node is not new%s", (more, words) => {
  expect(controlPlanes.map((it) => causeOf(among(it + more)))).toEqual(
    ["slow", "scheduling", "scheduling", "slow"].map((kind) => `${kind} | web: ${words}`),
  );
});

test("a reason is also found after many taints", () => {
  const taints = Array.from({ length: 40 }, (_, index) => `1 node(s) had untolerated taint {team: t${index}}`);
  expect(causeOf(among(`${taints.join(", ")}, 2 Insufficient cpu`))).toBe("scheduling | web: no node has enough CPU");
});

test("a missing PersistentVolumeClaim is a failure", () => {
  expect(causeOf(among('persistentvolumeclaim "data" not found'))).toBe("scheduling | web: its PersistentVolumeClaim is missing");
});

test.each([
  causeOf(among("pod has unbound immediate PersistentVolumeClaims")),
  causeOf(among('waiting for ephemeral volume controller to create the persistentvolumeclaim "web-tmp"')),
  causeOf(among(`${controlPlanes[1]}, 6 node(s) had untolerated taint {node.kubernetes.io/not-ready: }`)),
  causeOf("no nodes available to schedule pods"),
  causeOf(among("9 Insufficient cpu"), { nominatedNodeName: "node-1" }),
  causeOf("", {}, "SchedulingGated"),
])("a wait that ends by itself is not a failure: %s", (cause) => {
  expect(cause).toMatch(/^slow /);
});
