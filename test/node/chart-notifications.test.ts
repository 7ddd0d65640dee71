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
const install = `helm upgrade --install ${release} --create-namespace --wait --set replicaCount=0`;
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

    await deploy([entry("same"), entry("changed"), entry("new")], `${flag} --set clusterNotification.unchanged=report`);
    expect(await added()).toEqual({ same: plain, changed: plain, new: plain, foreign: plain });
    expect(await uid()).toBe(before);
    expect(await shell("kubectl get clusternotification deployments --output=jsonpath={.spec..unchanged}")).toBe("report report");

    await shell(`helm rollback ${release} --wait`);
    expect(await added()).toEqual(first);

    await deploy([entry("same"), entry("removed")], flag);
    await deploy([entry("same", filtered)], flag);
    expect(await added()).toEqual({ same: filtered, foreign: plain });

    await shell(`helm uninstall ${release}`);
    expect(await added()).toEqual({ foreign: plain });
  });
});

test("`helm install` without values and without `--wait` creates the ClusterNotification", async () => {
  await shell(`helm install ${release} deploy/chart --create-namespace`);
  expect(await added()).toEqual({});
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

test.skipIf(!isKnown).each(["this chart", latest])(
  "`enabled=false` deletes the object that a hook of %s created",
  async (chart) => {
    const installLatest = `folder=$(mktemp --directory) && trap 'rm -r "$folder"' EXIT
    git archive ${latest}:deploy/chart | tar --extract --directory="$folder"
    ${install} "$folder" --set recommended=byApp`;
    await (chart === latest ? shell(installLatest) : deploy([]));
    expect(await added()).toEqual({});
    await deploy([], "--set clusterNotification.enabled=false");
    expect(await shell("kubectl get clusternotifications --output=name")).toBe("");
  },
);
