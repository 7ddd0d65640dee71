import { expect, test } from "vitest";
import { marker } from "../../../test/support/workloads/cases.ts";
import { causeOfPods, podWith, waitingFor } from "../../../test/support/workloads/pods.ts";

const container = { resources: { limits: { memory: "4Mi" } } };
const ended = (exitCode: number, reason = "Error") => ({ state: { terminated: { reason, exitCode } } });
const looping = (terminated: object) => ({ ...waitingFor("CrashLoopBackOff"), restartCount: 2, lastState: { terminated } });
const runc = (error: string) => `OCI runtime create failed: runc create failed: unable to start container process: ${error}`;
const tooLittle = "memory | web: too little memory to start, limit 4Mi";

test("a key that is missing from a Secret is named, unless the bundle takes values from a Secret", () => {
  const pod = podWith({ app: waitingFor("CreateContainerConfigError", "couldn't find key url in Secret shop/queue") });
  expect(causeOfPods([pod])).toBe("configuration | web: Secret queue has no key url");
  expect(causeOfPods([pod], true)).toBe("configuration | web: Secret [withheld] has no key [withheld]");
});

test.each([
  [runc("container init was OOM-killed (memory limit too low?)"), tooLittle],
  [runc("unable to set memory limit to 4194304 (current usage: 5000000)"), tooLittle],
  ["OOM: the memory limit could be too low: read from the init process", tooLittle],
  ["Minimum memory limit allowed is 6MB", tooLittle],
  [runc(`exec: "${marker} OOM-killed": no such file or directory`), "configuration | web: its command cannot be started"],
  [`executable file \`${marker}\` not found in $PATH`, "configuration | web: its command cannot be started"],
  [runc(`error mounting "/a" to rootfs at "/${marker}": not a directory`), "configuration | web: a volume cannot be mounted"],
  ["context deadline exceeded", "slow | web: waiting for its node to start it"],
])("each runtime's way to report it gives the same cause: %s", (message, cause) => {
  for (const app of [
    waitingFor("CreateContainerError", message),
    waitingFor("RunContainerError", message),
    looping({ reason: "StartError", exitCode: 128, message }),
    looping({ reason: "ContainerCannotRun", exitCode: 128, message }),
  ])
    expect(causeOfPods([podWith({ app, container })])).toBe(cause);
});

test("an unknown start error is not blamed on the command, and is not shown", () => {
  const app = looping({ reason: "StartError", exitCode: 128, message: runc(`invalid environment variable "${marker}"`) });
  expect(causeOfPods([podWith({ app })])).toBe("configuration | web: its container cannot be started");
});

const withSidecar = (sidecar: object, app: object, phase: string) =>
  podWith({
    app,
    spec: { restartPolicy: "Never", initContainers: [{ name: "mesh", restartPolicy: "Always" }] },
    status: { phase, initContainerStatuses: [{ name: "mesh", ...sidecar }] },
  });

test.each(["Running", "Failed"])("a sidecar that is stopped after the Job's container is not blamed: %s", (phase) => {
  expect(causeOfPods([withSidecar(ended(137), ended(2), phase)])).toBe("crash | web crashes: exit code 2");
});

test("a sidecar that crashes by itself is blamed", () => {
  expect(causeOfPods([withSidecar(looping({ exitCode: 1 }), waitingFor("PodInitializing"), "Pending")])).toBe(
    "crash | web (sidecar mesh) crashes: exit code 1, 2 restarts",
  );
});

test.each([
  ["has exited once", { app: ended(1) }, "slow | web: exited once with exit code 1"],
  ["was evicted", { app: ended(137), status: { phase: "Failed", reason: "Evicted" } }, "slow | web: its Pod was evicted"],
  ["was lost in a reboot", { app: looping({ reason: "Unknown", exitCode: 255 }) }, undefined],
  [
    "has done its work at a later try",
    { app: { ...ended(0), restartCount: 1 }, spec: { restartPolicy: "OnFailure" } },
    undefined,
  ],
])("a container that %s has not crashed", (_, parts, cause) => {
  expect(causeOfPods([podWith(parts)])).toBe(cause);
});
