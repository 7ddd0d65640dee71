import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { jobErrors } from "../../../../test/support/samples/job-errors.ts";
import { podWith, causeOfPods, waitingFor } from "../../../../test/support/workloads/pods.ts";
import { newDeploymentErrorSource } from "../../fleet/errors/error-source.ts";
import { readError, splitKubectlHint } from "../../fleet/errors/read-error.ts";
import { parseCause, serializeCause } from "../../released/cause.ts";
import { reasonCodes } from "../../verdict/reasons/reason-codes.ts";
import { shortenError, summarizeError } from "../errors/error-text.ts";
import { stalledText } from "../sentences/failure-sentence.ts";
import { getPublicDescription } from "./prepared-status.ts";
import { addPublicHint, toPublicCause, toPublicCauseLine, toPublicError } from "./public-error.ts";

test.each([
  "",
  "Deployment shop/web: Replicas: 0/1",
  "not ready since 12:03 UTC: Deployment shop/web: new Pods are not ready",
  "Deployment shop/web: Available: 0/1; Job shop/migrate: Job Failed. failed: 1/1",
  "ConfigMap shop/settings differs in data.color, data.size and 2 more",
  "Job shop/migrate is missing: drop its ttlSecondsAfterFinished, or make it a Helm hook",
  "StatefulSet shop/db: a broken Pod may be blocking the update; delete the Pod",
  "its Bundle was deleted, although it is still in git. To restore it, use Force Update or push a commit",
  "a cluster is held back because berlin failed",
  "may be held back behind partition canary",
  "on berlin, last check-in at 12:03 UTC on 23 Nov",
  "waiting for shop-db, shop-queue",
  "dependsOn: bundle shop-db does not exist on the cluster",
  "web crashes: exit code 137, 4 restarts (seen on berlin)",
  "web: no node has enough CPU and memory (seen on berlin)",
  stalledText,
  ...Object.values(reasonCodes).map(({ overdue }) => `${overdue} (bundle shop-web, cluster berlin)`),
])("a text that quotes nothing stays: %s", (text) => {
  expect([toPublicError(text), toPublicCauseLine(text)]).toEqual([text, text]);
});

test.each([
  ["shop-web: cannot connect to db.corp.example", "shop-web: cannot connect to [withheld]"],
  ["db.corp.example: connection refused", "[withheld]: connection refused"],
  ["last error, from before this commit: ask Ada", "last error, from before this commit: [withheld]"],
  ["Fleet uninstalled shop-web before this error:\nask Ada", "Fleet uninstalled shop-web before this error:\n[withheld]"],
  ["ask Ada (bundle shop-web, cluster berlin): not found", "[withheld]: not found"],
  ["apps/a: ask Ada • apps/b: timed out", "apps/a: [withheld] • apps/b: timed out"],
  ["webhook denied the request: no • payroll: too long", "webhook denied the request: [withheld]: too long"],
  ['admission webhook "a.b" denied … Team "payroll": too long', 'admission webhook "a.b" [withheld]: too long'],
  ["ask ada.corp.example:8443 (seen on berlin)", "[withheld] [withheld] (seen on berlin)"],
  [
    'time="2026-11-23T12:00:00Z" level=fatal msg="failed to process bundle: reading fleet.yaml: yaml: line 3: did not find expected key"',
    "invalid fleet.yaml: line 3: did not find expected key",
  ],
])("%s", (text, expected) => {
  expect(toPublicCauseLine(text)).toBe(expected);
});

test("the start of an error is not kept as a bundle or a deadline", () => {
  const cause = toPublicCause({ bundle: "db.corp.example", overdue: "ask Ada", text: "" });
  expect(cause).toMatchObject({ bundle: "[withheld]", overdue: "[withheld]" });
});

test.each(["shop-web: waiting for 10.20.3.4", "waiting for db.corp.example", "on db.corp.example, timed out"])(
  "a server is not taken for a bundle or a cluster: %s",
  (text) => {
    expect(toPublicCauseLine(text) + serializeCause(toPublicCause(parseCause(text)))).not.toMatch(/corp|10\.20/);
  },
);

test("a cause keeps the folder of a Job's error", () => {
  const text = "apps/web: invalid fleet.yaml: line 23: did not find expected key";
  expect(toPublicCause({ text }).text).toBe(text);
});

test("a Job's errors name no server", () => {
  for (const error of Object.values(jobErrors))
    expect(toPublicCauseLine(shortenError(error, 400))).not.toMatch(/:\/\/|\.(?:com|test|io)\b/);
});

test("an everyday error keeps no value, also after it was shortened for a message", () => {
  const lines = readFileSync(new URL("../../../../test/support/samples/everyday-errors.txt", import.meta.url), "utf8").split(
    "\n",
  );
  for (const line of lines.filter((it) => !it.startsWith("#"))) {
    const error = line
      .replaceAll(/[«»]/g, "")
      .replaceAll(String.raw`\n`, "\n")
      .replaceAll("VALUE", "payroll.corp");
    for (const text of [error, shortenError(error, 200), shortenError(error, 80), summarizeError(error)])
      expect(toPublicCauseLine(text)).not.toContain("payroll.corp");
  }
});

test.each([
  waitingFor("ErrImagePull", "x509: certificate signed by unknown authority"),
  waitingFor("ErrImagePull", "no space left on device"),
  waitingFor("ErrImagePull", "pull access denied"),
  waitingFor("ErrImageNeverPull"),
  waitingFor("CreateContainerConfigError", "couldn't find key DB_URL in Secret shop/payroll"),
  waitingFor("PostStartHookError"),
])("Pod diagnostics withhold what they withhold for a bundle with a Secret: %o", (container) => {
  const pods = [podWith({ app: container })];
  const describe = (hasSecretValues: boolean) => `${causeOfPods(pods, hasSecretValues)?.split(" | ")[1]} (seen on berlin)`;
  expect(toPublicError(describe(false))).toBe(describe(true));
});

test("the last line names a Secret only if one is involved", () => {
  const error = "cannot connect to db.corp.example";
  const withSecret = readError(error, newDeploymentErrorSource({ metadata: { name: "shop-web" } }, true));
  expect(addPublicHint(toPublicError(withSecret), withSecret)).toBe(withSecret);
  expect(splitKubectlHint(addPublicHint(toPublicError(error), error))).toEqual([
    "cannot connect to [withheld]",
    "\nWithheld, as this repository is not known to be private. Fleet shows the full error.",
  ]);
});

test("a status that 0.6.0 stored loses its error", () => {
  expect(getPublicDescription({ description: "Timer restarted, not ready: berlin: ask Ada" })).toBe("Timer restarted, not ready");
});
