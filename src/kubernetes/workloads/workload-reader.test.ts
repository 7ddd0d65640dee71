import { expect, test } from "vitest";
import { allCases, type Case, cases, marker } from "../../../test/support/workloads/cases.ts";
import { clientWith } from "../../../test/support/workloads/downstream.ts";
import { recordedObjects } from "../../../test/support/workloads/recorded.ts";
import { VirtualClock } from "../../clock/virtual-clock.ts";
import type { BundleDeploymentRecord } from "../../core/fleet/bundle-record.ts";
import { formatSentence } from "../../core/message/sentences/sentence.ts";
import { keepDetailedCause } from "../../core/workloads/pod-cause.ts";
import type { WorkloadRead } from "../../core/workloads/workload-reads.ts";
import type { KubernetesObject } from "../kubernetes-object.ts";
import { WorkloadReader } from "./workload-reader.ts";
import { parseCause } from "../../core/released/cause.ts";

type Name = keyof typeof cases;
interface Changes {
  readonly edit?: (json: string) => string;
  readonly deployment?: Partial<BundleDeploymentRecord>;
  readonly resource?: object;
  readonly purpose?: WorkloadRead["purpose"];
}

function read(name: Name, { edit, deployment, resource, purpose = "cause" }: Changes = {}) {
  const resources = [
    { apiVersion: "apps/v1", kind: (cases[name] as Case).kind ?? "Deployment", namespace: name, name: "web", ...resource },
  ];
  const object = { spec: { deploymentID: "id" }, status: { appliedDeploymentID: "id", nonReadyStatus: resources, resources } };
  const reader = new WorkloadReader({
    management: { get: async () => object as unknown as KubernetesObject },
    getClient: async () => clientWith(() => recordedObjects(name, edit)),
    clock: new VirtualClock(0),
  });
  const asked = { purpose, cluster: { displayName: "berlin" }, deployment: { deploymentId: "id", ...deployment } };
  return reader.read(asked as WorkloadRead, new AbortController().signal);
}

const causeOf = async (name: Name, changes?: Changes) => (await read(name, changes)).cause?.text;
const replacing = (from: RegExp, to: string) => ({ edit: (json: string) => json.replace(from, to) });

test.each(allCases)("%s: the cause of real Pods, without their environment or termination message", async (name, { cause }) => {
  const text = await causeOf(name as Name);
  expect(text).toMatch(new RegExp(`${cause.source} \\(seen on berlin\\)$`));
  expect(text).not.toContain(marker);
});

test.each([
  ["tag", "web: image [withheld] cannot be pulled: not found"],
  ["memory", "web: OOMKilled, limit [withheld]"],
  ["secret", "web: Secret [withheld] is missing"],
  ["key", "web: ConfigMap [withheld] has no key [withheld]"],
  ["mount", "web: not started; it mounts Secret [withheld]"],
] as const)("%s: text that may come from a Secret is withheld", async (name, text) => {
  expect(await causeOf(name, { deployment: { hasSecretValues: true } })).toBe(
    `${text} (seen on berlin)\nWithheld, as it may come from a Secret. See: kubectl get deployments -n ${name} web -o yaml`,
  );
});

test("a token in an image is dropped, and an unknown message is not shown", async () => {
  expect(await causeOf("tag", replacing(/2\.4\.l/g, `ghp_${"a".repeat(30)}`))).toContain("shop:*** cannot");
  expect(await causeOf("secret", replacing(/secret \\"db\\" not found/, marker))).toBe(
    "web: its container cannot be created (seen on berlin)",
  );
});

test("the words in an image's name are not mistaken for the registry's response", async () => {
  expect(await causeOf("tag", replacing(/shop/g, "forbidden"))).toContain("cannot be pulled: not found");
});

test("the previous revision's Pod does not count, although its failure would rank first", async () => {
  expect(JSON.stringify(recordedObjects("fixed"))).toContain("not found");
  expect(await causeOf("fixed")).toContain("web crashes");
});

test.each<[string, Name, Changes]>([
  ["its controller has not seen the change", "tag", replacing(/"generation":1/, '"generation":2')],
  ["a StatefulSet has only an old Pod", "stateful", replacing(/"updateRevision":"web/, '"updateRevision":"new')],
  [
    "a DaemonSet has only an old Pod",
    "daemon",
    replacing(/template.generation":"1"\}(?=,"creation)/, 'template.generation":"2"}'),
  ],
  ["the Pod belongs to another app", "tag", replacing(/("kind":"ReplicaSet","name":"[^"]+","uid":")/, "$1other")],
  ["the Pod is being deleted", "crash", replacing(/"generateName"/, '"deletionTimestamp"')],
  ["the Pod was evicted", "crash", replacing(/"phase":"Running"/, '"phase":"Failed"')],
  ["the cluster has other work by now", "tag", { deployment: { deploymentId: "former" } }],
  ["the kind is of another group", "tag", { resource: { apiVersion: "apps.kruise.io/v1" } }],
  ["the name would leave the path", "tag", { resource: { name: ".." } }],
])("there is no cause if %s", async (_, name, changes) => {
  expect(await read(name, changes)).toEqual({});
});

test("a Pod that has exited once and runs again may only be starting", async () => {
  const restarted = (count: number) => ({
    edit: (json: string) =>
      json
        .replace('"lastState":{}', '"lastState":{"terminated":{"exitCode":1}}')
        .replace('"restartCount":0', `"restartCount":${count}`),
  });
  expect(await causeOf("probe", restarted(1))).toContain("running, but not ready");
  expect(await causeOf("probe", restarted(4))).toContain("web crashes: exit code 1, 4 restarts");
});

test("a Job's failed Pod counts", async () => {
  const edit = (json: string) =>
    json.replace('"kind":"DaemonSet"', '"kind":"Job"').replace('"phase":"Running"', '"phase":"Failed"');
  expect(await causeOf("daemon", { edit, resource: { apiVersion: "batch/v1", kind: "Job" } })).toContain("exit code 1");
});

test("the reason is kept while the kubelet only reports a back-off", async () => {
  const whole = (await read("tag")).cause;
  const bare = (await read("tag", replacing(/not found/g, ""))).cause!;
  const other = (await read("host")).cause!;
  expect(bare.text).toContain("cannot be pulled (seen");
  expect([keepDetailedCause(bare, whole), keepDetailedCause(other, whole)]).toEqual([whole, other]);
});

test("the images are those of the template, unless Pods of an older revision are left", async () => {
  expect(await read("init", { purpose: "images" })).toEqual({ images: [{ kind: "image", name: "signalman", version: "0.1.0" }] });
  expect(await read("fixed", { purpose: "images" })).toEqual({
    problem: "Deployment fixed/web still has Pods of an older revision.",
  });
});

test("a status keeps the tag and the cause beside long names", async () => {
  const cause = await causeOf("tag", replacing(/127.0.0.1:5000/g, "123456789012.dkr.ecr.eu-central-1.amazonaws.com/acme"));
  const sentence = {
    prefix: "0/40 clusters ready, 40 updating",
    names: ["berlin", "lisbon"],
    cause: parseCause(`platform-applications-apps-storefront-web: ${cause}`),
  };
  expect(formatSentence(sentence, 140)).toBe(
    "0/40 clusters ready, 40 updating: web: image shop:2.4.l cannot be pulled: not found (seen on berlin)",
  );
});
