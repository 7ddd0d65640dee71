import { execFile } from "node:child_process";
import { resolve } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { ProductProcess } from "../../simulator/product-process.ts";
import { MirroredObjects } from "./mirrored-objects.ts";
import { PlayedFleet } from "./played-fleet.ts";
import { Stage } from "./stage.ts";

const program = resolve(import.meta.dirname, "../../bin/signalman");
const namespace = "fleet-default";

let stage: Stage;
let fleet: PlayedFleet;
let product: ProductProcess;
let mirrored: MirroredObjects;
beforeAll(async () => {
  stage = await Stage.start();
  mirrored = new MirroredObjects(stage.client, namespace);
  fleet = new PlayedFleet(mirrored.objects, stage.github);
  for (const name of ["berlin", "lisbon"]) fleet.now.addCluster({ name, labels: {} });
  await mirrored.written();
  product = stage.startProduct();
  await product.ready();
});
afterAll(async () => {
  fleet?.stop();
  await mirrored?.written();
  const code = await product?.stop();
  await stage?.stop();
  expect(code).toBe(0);
});

interface Ran {
  readonly code: number;
  readonly last: string | undefined;
  readonly stderr: string;
}

/** Runs the command as a GitHub Actions job does after a push, without access to the cluster. */
async function waitFor(sha: string): Promise<Ran> {
  const { promise, resolve: ended } = Promise.withResolvers<Ran>();
  const env = {
    PATH: process.env["PATH"] ?? "",
    GITHUB_API_URL: stage.gitHubUrl,
    GITHUB_TOKEN: "e2e-token",
    GITHUB_REPOSITORY: "acme/shop",
    GITHUB_SHA: sha,
  };
  execFile(program, ["wait", `--context=fleet/${namespace}/shop`, "--timeout=2m"], { env }, (error, stdout, stderr) => {
    ended({ code: error === null ? 0 : Number(error.code), last: stdout.trimEnd().split("\n").at(-1), stderr });
  });
  return await promise;
}

test("wait exits with 1 if the commit fails, and with 0 once it is deployed", async () => {
  const broken = await fleet.commit("shop", { kind: "applyFails", message: "admission refused it" });
  const waitsForBroken = waitFor(broken);
  const spec = {
    timing: { settle: "100ms", errorGrace: "0s" },
    destinations: [{ name: "status", github: { commitStatus: { scope: "gitRepo" } } }],
  };
  const body = { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata: { name: "shop" }, spec };
  const path = `/apis/signalman.dev/v1alpha1/namespaces/${namespace}/notifications`;
  expect(await stage.client.request("POST", path, { body })).toMatchObject({ code: 201 });
  fleet.addGitRepo("shop");
  expect(await waitsForBroken).toMatchObject({ code: 1, last: expect.stringMatching(/^failure {2}.*2 clusters/) as unknown });

  const sha = await fleet.commit("shop");
  const { code, last, stderr } = await waitFor(sha);
  expect({ code, last }).toEqual({ code: 0, last: "success  Deployed to 2/2 clusters" });
  expect(stderr).toMatch(/^$|has no status "fleet\/fleet-default\/shop" yet/);
  expect(["berlin", "lisbon"].map((it) => fleet.holds(it, { name: "shop", sha }))).toEqual([true, true]);
});
