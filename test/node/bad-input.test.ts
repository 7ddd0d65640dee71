import { generateKeyPairSync } from "node:crypto";
import { beforeAll, expect, test } from "vitest";
import { until } from "../e2e/until.ts";
import { administrator, apply, applyManifests, clear, isReady, namespace, pods, rolledOut, shell } from "./cluster.ts";

/** The content of the Secret `signalman-github-app`. The App need not exist, because GitHub is not reachable. */
const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
const keys = {
  APP_ID: "1",
  PRIVATE_KEY: privateKey.export({ type: "pkcs1", format: "pem" }).toString(),
  WEBHOOK_SECRET: "secret",
};

beforeAll(async () => {
  const client = await administrator();
  await clear(client);
  await client.close();
});

/** Waits for a line in a Pod's log that gives the problem and the remedy. */
async function untilLogged(line: RegExp): Promise<void> {
  let log = "";
  await until(`a log says ${String(line)}`, async () => {
    const names = (await pods()).map(({ metadata }) => metadata.name);
    const logs = names.map((it) => shell(`kubectl logs ${it} --namespace=${namespace}`).catch(() => ""));
    log = (await Promise.all(logs)).join("");
    return line.test(log);
  }).catch((error: unknown) => {
    throw new Error(`${String(error)}. They say:\n${log}`);
  });
}

async function writeSecret(stringData: Readonly<Record<string, string>>): Promise<void> {
  await apply({ apiVersion: "v1", kind: "Secret", metadata: { name: "signalman-github-app", namespace }, stringData });
  await shell(`kubectl delete pods --all --namespace=${namespace}`);
}

test("if its Secret or one of the keys is missing, it logs which variables are missing, and what to do", async () => {
  await applyManifests();
  await untilLogged(/signalman setup.* registers .*Secret signalman-github-app/);
  const { PRIVATE_KEY: _, ...others } = keys;
  await writeSecret(others);
  await untilLogged(/PRIVATE_KEY.* set.*GitHub App's private key/);
});

test("without Fleet's CRDs or its own, Signalman is not ready and logs why, until they are installed", async () => {
  await shell("kubectl delete -f deploy/crds/");
  await writeSecret(keys);
  await untilLogged(
    /no .*gitrepos\.fleet\.cattle\.io.*Install Fleet.*no notifications\.signalman\.dev.*Install them from Signalman's chart/,
  );
  expect((await pods()).filter(isReady)).toEqual([]);
  await shell(`kubectl apply -f deploy/crds/ && kubectl apply -f test/e2e/servers/control-plane/fleet-crds.yaml && ${rolledOut}`);
});

test("new Pods log a missing permission, and the old Pods keep running until it is granted", async () => {
  const before = (await pods()).map(({ metadata }) => metadata.name);
  await shell(`kubectl get clusterrole signalman --output=yaml | sed '/^  - bundles$/d' | kubectl replace --filename=-
    kubectl rollout restart deployment/signalman --namespace=${namespace}`);
  await untilLogged(/does not have permission to list bundles\.fleet\.cattle\.io.*roles/);
  expect((await pods()).filter(isReady).map(({ metadata }) => metadata.name)).toEqual(before);
  await applyManifests();
  await shell(rolledOut);
});
