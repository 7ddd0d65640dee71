import { type RawObject, toName, toNumber, toObject, parseTimeMs } from "../fleet/raw-value.ts";
import { limits } from "../limits.ts";
import { type PodFinding, type FindingFormatter, readRawMessage } from "./finding.ts";
import { diagnosePull } from "./pull-cause.ts";
import { buildMemoryFinding, diagnoseStart } from "./start-cause.ts";
import { getField, getObjectsAt } from "./workload.ts";

interface Container {
  readonly role: "container" | "init container" | "sidecar";
  readonly spec: RawObject;
  readonly status: RawObject;
  readonly pod: unknown;
}

/** A finding for each container that is not ready. */
export function diagnoseContainers(pod: unknown, { subject, quote }: FindingFormatter): readonly PodFinding[] {
  const all = listContainers(pod);
  const hasSeveral = getObjectsAt(pod, "spec.containers").length > 1;
  // The kubelet stops the sidecars when the Pod's work has ended, so their exit is not a failure.
  const isOver = hasFailed(pod) || (!runsForever(pod) && all.every((it) => it.role !== "container" || hasEnded(it)));
  return all
    .filter(({ role, status }) => status["ready"] !== true && !(role === "sidecar" && isOver))
    .flatMap((it) => {
      const part = it.role !== "container" || hasSeveral ? ` (${it.role} ${quote(it.status["name"])})` : "";
      const own = { subject: subject + part, quote };
      return diagnoseWaiting(it, own) ?? diagnoseExited(it, own) ?? diagnoseRunning(it, own) ?? [];
    });
}

function listContainers(pod: unknown): readonly Container[] {
  return ["initContainer", "container"].flatMap((field) =>
    getObjectsAt(pod, `status.${field}Statuses`).map((status): Container => {
      const spec = getObjectsAt(pod, `spec.${field}s`).find((it) => it["name"] === status["name"]) ?? {};
      const initRole = spec["restartPolicy"] === "Always" ? "sidecar" : "init container";
      return { role: field === "container" ? "container" : initRole, spec, status, pod };
    }),
  );
}

function hasFailed(pod: unknown): boolean {
  return getField(pod, "status.phase") === "Failed";
}

function runsForever(pod: unknown): boolean {
  return (getField(pod, "spec.restartPolicy") ?? "Always") === "Always";
}

function restartsContainers(pod: unknown): boolean {
  return !hasFailed(pod) && getField(pod, "spec.restartPolicy") !== "Never";
}

function isMeantToEnd({ role, pod }: Container): boolean {
  return role === "init container" || (role === "container" && !runsForever(pod));
}

function hasEnded({ status }: Container): boolean {
  return getField(status, "state.terminated") !== undefined;
}

function diagnoseWaiting(container: Container, formatter: FindingFormatter): PodFinding | undefined {
  const { spec, status } = container;
  const reason = toName(getField(status, "state.waiting.reason"));
  const message = readRawMessage(getField(status, "state.waiting.message"));
  if (reason.startsWith("CreateContainer")) return diagnoseStart({ spec, step: "created", message }, formatter);
  if (reason === "RunContainerError") return diagnoseStart({ spec, step: "started", message }, formatter);
  if (reason === "PostStartHookError") return { kind: "configuration", text: `${formatter.subject}: its postStart hook failed` };
  return diagnosePull({ image: findPulledImage(message, container), reason, message }, formatter);
}

/** The image that a pull error is about: the container's own image, or an image that the Pod mounts as a volume. */
function findPulledImage(message: string, { spec, pod }: Container): string {
  const own = readRawMessage(spec["image"]);
  const mounted = getObjectsAt(pod, "spec.volumes").map((it) => readRawMessage(getField(it, "image.reference")));
  return [own, ...mounted].find((it) => it !== "" && message.includes(it)) ?? own;
}

function diagnoseExited(container: Container, formatter: FindingFormatter): PodFinding | undefined {
  const { spec, status, pod } = container;
  const ended = getField(status, "state.terminated") ?? getField(status, "lastState.terminated");
  if (ended === undefined || hasRecovered(container)) return undefined;
  const { reason, message } = toObject(ended);
  const restarts = toNumber(status["restartCount"]);
  const exitCode = toNumber(getField(ended, "exitCode"));
  const ranMs = parseTimeMs(getField(ended, "finishedAt")) - parseTimeMs(getField(ended, "startedAt"));
  const crashLoopFlag = restarts > 0 && ranMs < limits.steadyMaxMs && ({ isCrashLoop: true } as const);
  if (reason === "OOMKilled") return { ...buildMemoryFinding("OOMKilled", spec, formatter), ...crashLoopFlag };
  if (reason === "StartError" || reason === "ContainerCannotRun")
    return diagnoseStart({ spec, step: "started", message: readRawMessage(message) }, formatter);
  // The node has lost the container, as in a reboot, so the exit code is only a placeholder.
  if (reason === "Unknown" || reason === "ContainerStatusUnknown") return undefined;
  // A clean exit is a problem only if it repeats in a container that should keep running.
  if (exitCode === 0 && (restarts === 0 || isMeantToEnd(container))) return undefined;
  const { subject } = formatter;
  // Many apps exit once, because they start before their database.
  if (restarts === 0 && restartsContainers(pod))
    return { kind: "slow", text: `${subject}: exited once with exit code ${exitCode}` };
  return { kind: "crash", text: formatCrash(subject, exitCode, restarts), ...crashLoopFlag };
}

/** For example `web crashes: exit code 1, 4 restarts`. */
function formatCrash(subject: string, exitCode: number, restarts: number): string {
  const count = restarts === 0 ? "" : `, ${restarts} ${restarts === 1 ? "restart" : "restarts"}`;
  return `${subject} ${exitCode === 0 ? "keeps exiting" : "crashes"}: exit code ${exitCode}${count}`;
}

/**
 * True if the container runs again, and its last exit is not the cause. A single exit is ignored. After more exits, a Pod that
 * was ready since the last one has another problem.
 */
function hasRecovered({ status, pod }: Container): boolean {
  const runningMs = parseTimeMs(getField(status, "state.running.startedAt"));
  const unreadyMs = parseTimeMs(getPodCondition(pod, "Ready")["lastTransitionTime"]);
  return runningMs > 0 && (toNumber(status["restartCount"]) < 2 || unreadyMs > runningMs);
}

function diagnoseRunning({ status }: Container, { subject }: FindingFormatter): PodFinding | undefined {
  return getField(status, "state.running") === undefined
    ? undefined
    : { kind: "slow", text: `${subject}: running, but not ready` };
}

export function getPodCondition(pod: unknown, type: string): RawObject {
  return getObjectsAt(pod, "status.conditions").find((it) => it["type"] === type) ?? {};
}
