import { afterAll, beforeAll, expect, test } from "vitest";
import { version } from "../../src/telemetry/version.ts";
import { until } from "../e2e/until.ts";
import { apply, get, left, namespace, rolledOut, shell } from "./cluster.ts";
import { Reader } from "./reader.ts";
import { Stage } from "./stage.ts";

let stage: Stage;
beforeAll(async () => {
  stage = await Stage.start();
});
afterAll(async () => stage?.stop());

/** Checks that the chart's `clusterNotification` reports a commit. */
async function expectReported(text = /^success shop deployed to 2\/2 clusters$/): Promise<void> {
  const sha = await stage.fleet.commit("shop");
  await until("GitHub shows it", () => text.test(stage.status("shop", sha)));
}

test("README.md installs it: by its chart, under restricted Pod Security, also if the App's keys come late", async () => {
  const readme = new Reader("README.md", "Install", { GITHUB_API_URL: stage.gitHubUrl });
  await readme.runs("docker build");
  await readme.runs("bin/signalman setup");
  await shell(`kubectl label namespace ${namespace} pod-security.kubernetes.io/enforce=restricted`);
  // first-hour.test.ts installs with the keys in place. Here the running Pods have to notice them.
  const labels = { "app.kubernetes.io/name": "signalman" };
  const secret = { apiVersion: "v1", kind: "Secret", metadata: { name: "signalman-github-app", namespace, labels } };
  const { data } = await get<{ data: object }>(`secret ${secret.metadata.name} --namespace=${namespace}`);
  await shell(`kubectl delete secret ${secret.metadata.name} --namespace=${namespace}`);
  await readme.runs("helm upgrade --install");
  await apply({ ...secret, data });
  readme.isDone();
  await stage.fleet.commit("shop");
  stage.github.install("acme/shop");
  stage.fleet.addGitRepo("shop");
  // If this is the first commit that Signalman sees, it gets the outcome of the whole GitRepo.
  await expectReported(/^success (Deployed|shop deployed) to 2\/2 clusters$/);
});

test("docs/guide/upgrading.md upgrades it and rolls it back", async () => {
  const upgrading = new Reader("docs/guide/upgrading.md", "Upgrade and roll back", { TAG: version });
  for (const command of ["helm upgrade", "helm rollback"]) {
    await upgrading.runs(command);
    await shell(rolledOut);
    await expectReported();
  }
  upgrading.isDone();
});

test("docs/guide/operating.md uninstalls it: Notifications and Deliveries are kept at first, then removed too", async () => {
  const operations = new Reader("docs/guide/operating.md", "Uninstall");
  await operations.runs("helm uninstall");
  // Helm returns while the Pods are still terminating.
  await until("the Pods have ended", async () => !(await left()).some((it) => it.startsWith("pod/")));
  expect((await left()).filter((it) => !it.startsWith("customresourcedefinition"))).toEqual([
    "clusternotification.signalman.dev/deployments",
    "namespace/signalman",
    "secret/signalman-github-app",
  ]);
  await operations.runs("kubectl delete crd");
  expect(await left()).toEqual([]);
  operations.isDone();
});
