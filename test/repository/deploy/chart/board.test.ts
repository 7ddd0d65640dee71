import { expect, test } from "vitest";
import { readSettings } from "../../../../src/settings/settings.ts";
import { podsOf, refusal, render, variablesOf } from "./render.ts";

const enabled = ["board.enabled=true"];
const inRancher = ["--api-versions=ui.cattle.io/v1/NavLink"];
const byDefault = render({ flags: inRancher });
const objects = render({ set: enabled });

test("the board is opt-in, has its own Deployment and account, and has no Ingress", () => {
  expect([...objects.keys()].filter((it) => !byDefault.has(it)).toSorted()).toEqual([
    "ClusterRole signalman-board",
    "ClusterRoleBinding signalman-board",
    "Deployment signalman-board",
    "NetworkPolicy signalman-board",
    "Role signalman-board-visitor",
    "RoleBinding signalman-lease-reader",
    "Service signalman-board",
    "ServiceAccount signalman-board",
  ]);
  const [verb, ...args] = podsOf(objects, "signalman-board").containers[0].args;
  expect([verb, readSettings("board", { args, env: {} }).kind]).toEqual(["board", "settings"]);
});

test("it only reads, and gets no Secret", () => {
  const rules = objects.get("ClusterRole signalman-board")?.["rules"] as readonly { resources: string[]; verbs: string[] }[];
  expect(new Set(rules.flatMap((it) => it.verbs))).toEqual(new Set(["get", "list", "watch"]));
  expect(rules.flatMap((it) => it.resources).join()).not.toMatch(/secret|\*/);
  const bound = [...objects].filter(([, it]) => JSON.stringify(it["subjects"] ?? []).includes("signalman-board"));
  expect(bound.map(([key]) => key)).toEqual(["ClusterRoleBinding signalman-board", "RoleBinding signalman-lease-reader"]);
  expect(JSON.stringify(podsOf(objects, "signalman-board"))).not.toMatch(/secret/i);
});

test("Rancher gets a menu entry: through the service proxy, or to the board's own address", () => {
  const linkWith = (...set: string[]) =>
    render({ set: [...enabled, ...set], namespace: "platform", flags: inRancher }).get("NavLink signalman-board");
  expect(linkWith()).toHaveProperty("spec.toService", {
    namespace: "platform",
    name: "signalman-board",
    scheme: "http",
    port: "80",
  });
  expect(linkWith("board.url=https://board.example.com")).toHaveProperty("spec.toURL", "https://board.example.com");
});

test("board.url is passed to `run`, and one without a scheme is rejected", () => {
  const pods = podsOf(render({ set: ["board.url=https://board.example.com/"] }));
  expect(variablesOf(pods)["SIGNALMAN_BOARD_URL"]).toBe("https://board.example.com/");
  expect(refusal({ set: ["board.url=board.example.com"] })).toMatch(/board[./]url/);
});

test.each([
  ["by default", []],
  ["if reused values have no board.from", ["board.from=null"]],
])("the board is closed %s", (_, set) => {
  const rendered = render({ set: [...enabled, ...set] });
  const labels = { "app.kubernetes.io/name": "signalman-board" };
  expect(rendered.get("Deployment signalman-board")).toHaveProperty("spec.template.metadata.labels", labels);
  expect(rendered.get("NetworkPolicy signalman-board")?.["spec"]).toEqual({
    podSelector: { matchLabels: labels },
    policyTypes: ["Ingress"],
  });
});

test("networkPolicy.enabled allows the board's egress where all traffic is denied, and allows no ingress", () => {
  const policy = render({ set: [...enabled, "networkPolicy.enabled=true"] }).get("NetworkPolicy signalman-board");
  expect(policy?.["spec"]).toEqual({
    podSelector: { matchLabels: { "app.kubernetes.io/name": "signalman-board" } },
    policyTypes: ["Ingress", "Egress"],
    egress: [{}],
  });
});

test("the policy of `run` does not select the board, because policies are additive", () => {
  const policy = render({ set: [...enabled, "networkPolicy.enabled=true"] }).get("NetworkPolicy signalman");
  expect(policy).toHaveProperty("spec.podSelector", {
    matchExpressions: [{ key: "app.kubernetes.io/name", operator: "In", values: ["signalman", "signalman-shard"] }],
  });
});

test("board.from blocks all other sources", () => {
  const policy = render({ set: [...enabled, "board.from[0].ipBlock.cidr=10.0.0.0/24"] }).get("NetworkPolicy signalman-board");
  expect(policy?.["spec"]).toEqual({
    podSelector: { matchLabels: { "app.kubernetes.io/name": "signalman-board" } },
    policyTypes: ["Ingress"],
    ingress: [{ ports: [{ port: "page" }], from: [{ ipBlock: { cidr: "10.0.0.0/24" } }] }],
  });
});
