import { beforeEach, describe, expect, test } from "vitest";
import { administrator, apply, clear, get, namespace, shell, workspace } from "./cluster.ts";
import { isKnown, latest } from "./releases.ts";

// These tests are about what Helm does to the objects, so they start no Pods. Each begins without the CRDs.

beforeEach(async () => {
  const client = await administrator();
  await clear(client);
  await client.close();
  await apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: workspace } });
});

const release = `signalman --namespace=${namespace}`;
const install = `helm upgrade --install ${release} --create-namespace --wait --set replicas=0,recommended=byApp`;
const deploy = (notifications: readonly object[], flags = "") =>
  shell(`${install} deploy/chart --values=- ${flags}`, { input: JSON.stringify({ notifications }) });

const hook = { name: "hook", webhook: { url: "https://example.com" } };
const plain = { destinations: [hook] };
const filtered = {
  suspend: true,
  destinations: [
    { ...hook, when: "production" },
    { ...hook, name: "second" },
  ],
};
const entry = (name: string, spec: object = plain) => ({ metadata: { name, namespace: workspace }, spec });
const everywhere = (spec: object = plain) => ({ kind: "ClusterNotification", metadata: { name: "everywhere" }, spec });

/** The specs of both kinds by name, without the install's ClusterNotification, which must exist. */
async function added(): Promise<object> {
  const { items } = await get<{ items: ReturnType<typeof entry>[] }>("clusternotifications,notifications --all-namespaces");
  const { deployments, ...others } = Object.fromEntries(items.map((it) => [it.metadata.name, it.spec]));
  expect(deployments).toBeDefined();
  return others;
}

// Helm 3 has only client-side apply.
describe.each(["--server-side=true", "--server-side=false"])("with %s", (flag) => {
  test("the objects follow the values in the first upgrade, a rollback, later upgrades and the uninstall", async () => {
    const uid = () => shell(`kubectl get notification same --namespace=${workspace} --output=jsonpath={.metadata.uid}`);
    await deploy([entry("same"), entry("changed", filtered), entry("removed"), everywhere()], flag);
    await apply({ apiVersion: "signalman.dev/v1alpha1", kind: "Notification", ...entry("foreign") });
    const first = { same: plain, changed: filtered, removed: plain, everywhere: plain, foreign: plain };
    expect(await added()).toEqual(first);
    const before = await uid();

    await deploy([entry("same"), entry("changed"), entry("new")], `${flag} --set clusterNotification.scope=gitRepo`);
    expect(await added()).toEqual({ same: plain, changed: plain, new: plain, foreign: plain });
    expect(await uid()).toBe(before);
    expect(await shell("kubectl get clusternotification deployments --output=jsonpath={.spec..scope}")).toBe("gitRepo");

    await shell(`helm rollback ${release} --wait`);
    expect(await added()).toEqual(first);

    await deploy([entry("same"), entry("removed")], flag);
    await deploy([entry("same", filtered)], flag);
    expect(await added()).toEqual({ same: filtered, foreign: plain });

    await shell(`helm uninstall ${release}`);
    expect(await added()).toEqual({ foreign: plain });
  });
});

test("an uninstall right after the first install deletes the entries, except one that is to be kept", async () => {
  const metadata = { name: "kept", namespace: workspace, annotations: { "helm.sh/resource-policy": "keep" } };
  await deploy([entry("hook"), everywhere(), { metadata, spec: plain }]);
  await shell(`helm uninstall ${release}`);
  expect(await added()).toEqual({ kept: plain });
});

test("a first install that was rejected works once the entry is corrected", async () => {
  const misplaced = { metadata: { name: "hook", namespace: "absent" }, spec: plain };
  await expect(deploy([misplaced])).rejects.toThrow(
    "notifications[0] has the namespace absent, which does not exist in this cluster",
  );
  await expect(deploy([entry("early"), entry("hook", { ...plain, suspend: "maybe" })])).rejects.toThrow("spec.suspend");
  await deploy([entry("hook")]);
  expect(await added()).toEqual({ hook: plain });
});

test.skipIf(!isKnown)("the latest release's reused values work, and entries can be added to them", async () => {
  await shell(`folder=$(mktemp --directory) && trap 'rm -r "$folder"' EXIT
    git archive ${latest}:deploy/chart | tar --extract --directory="$folder"
    ${install} "$folder"`);
  await shell(`helm upgrade ${release} deploy/chart --reuse-values`);
  await deploy([entry("hook")], "--reuse-values");
  expect(await added()).toEqual({ hook: plain });
});

test("the notes do not count an entry that the upgrade removes", async () => {
  const suspended = "--set clusterNotification.spec.suspend=true";
  expect(await deploy([entry("hook")], suspended)).not.toContain("every destination is suspended");
  expect(await deploy([], suspended)).toContain("every destination is suspended");
});

test("the notes name each problem with a Secret, and their remedies work as printed", async () => {
  await shell(`kubectl create secret generic token --namespace=${workspace} --from-literal=other=x`);
  const webhook = {
    urlSecretRef: { namespace, name: "slack", key: "url" },
    auth: { bearer: { secretRef: { namespace: workspace, name: "token", key: "token" } } },
  };
  const notes = await deploy([everywhere({ destinations: [{ name: "hook", webhook }] })]);
  expect(notes.match(/(?<=The Secret )[^:]+/g)).toEqual([
    'fleet-default/token (used by notifications[0]) has no key "token"',
    "fleet-default/token (used by notifications[0]) needs a label",
    "signalman/slack (used by notifications[0]) does not exist",
    "signalman/slack (used by notifications[0]) needs a label",
  ]);
  for (const [command] of notes.matchAll(/(?<=: )kubectl .*/g)) await shell(command);
  const [flags = ""] = /--reset-then-reuse-values --set 'secrets.*/.exec(notes) ?? [];
  expect(await shell(`helm upgrade ${release} deploy/chart ${flags}`)).not.toContain("notifications[0]");
  await shell(`kubectl get secret slack --namespace=${namespace} --as=system:serviceaccount:${namespace}:signalman`);
});
