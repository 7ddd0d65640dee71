import { type RawObject, nameOf, numberOf, objectOf, timeMsOf } from "../fleet/raw-value.ts";
import { limits } from "../limits.ts";
import { type Finding, type Phrasing, rawMessage } from "./finding.ts";
import { pullFinding } from "./pull-cause.ts";
import { memoryFinding, startFinding } from "./start-cause.ts";
import { fieldOf, objectsAt } from "./workload.ts";

interface Container {
  readonly role: "container" | "init container" | "sidecar";
  readonly spec: RawObject;
  readonly status: RawObject;
  readonly pod: unknown;
}

/** What each container that is not ready shows. */
export function containerFindings(pod: unknown, { subject, quote }: Phrasing): readonly Finding[] {
  const all = containersOf(pod);
  const hasSeveral = objectsAt(pod, "spec.containers").length > 1;
  // The kubelet stops the sidecars when the Pod's work has ended, so their exit says nothing.
  const isOver = hasFailed(pod) || (!runsForever(pod) && all.every((it) => it.role !== "container" || hasEnded(it)));
  return all
    .filter(({ role, status }) => status["ready"] !== true && !(role === "sidecar" && isOver))
    .flatMap((it) => {
      const part = it.role !== "container" || hasSeveral ? ` (${it.role} ${quote(it.status["name"])})` : "";
      const own = { subject: subject + part, quote };
      return waiting(it, own) ?? exited(it, own) ?? running(it, own) ?? [];
    });
}

function containersOf(pod: unknown): readonly Container[] {
  return ["initContainer", "container"].flatMap((field) =>
    objectsAt(pod, `status.${field}Statuses`).map((status): Container => {
      const spec = objectsAt(pod, `spec.${field}s`).find((it) => it["name"] === status["name"]) ?? {};
      const role = field === "container" ? field : spec["restartPolicy"] === "Always" ? "sidecar" : "init container";
      return { role, spec, status, pod };
    }),
  );
}

function hasFailed(pod: unknown): boolean {
  return fieldOf(pod, "status.phase") === "Failed";
}

function runsForever(pod: unknown): boolean {
  return (fieldOf(pod, "spec.restartPolicy") ?? "Always") === "Always";
}

function restartsContainers(pod: unknown): boolean {
  return !hasFailed(pod) && fieldOf(pod, "spec.restartPolicy") !== "Never";
}

function isMeantToEnd({ role, pod }: Container): boolean {
  return role === "init container" || (role === "container" && !runsForever(pod));
}

function hasEnded({ status }: Container): boolean {
  return fieldOf(status, "state.terminated") !== undefined;
}

function waiting(container: Container, phrasing: Phrasing): Finding | undefined {
  const { spec, status } = container;
  const reason = nameOf(fieldOf(status, "state.waiting.reason"));
  const message = rawMessage(fieldOf(status, "state.waiting.message"));
  if (reason.startsWith("CreateContainer")) return startFinding({ spec, step: "created", message }, phrasing);
  if (reason === "RunContainerError") return startFinding({ spec, step: "started", message }, phrasing);
  if (reason === "PostStartHookError") return { kind: "configuration", text: `${phrasing.subject}: its postStart hook failed` };
  return pullFinding({ image: imageIn(message, container), reason, message }, phrasing);
}

/** The image that a pull error is about: the container's own image, or an image that the Pod mounts as a volume. */
function imageIn(message: string, { spec, pod }: Container): string {
  const own = rawMessage(spec["image"]);
  const mounted = objectsAt(pod, "spec.volumes").map((it) => rawMessage(fieldOf(it, "image.reference")));
  return [own, ...mounted].find((it) => it !== "" && message.includes(it)) ?? own;
}

function exited(container: Container, phrasing: Phrasing): Finding | undefined {
  const { spec, status, pod } = container;
  const ended = fieldOf(status, "state.terminated") ?? fieldOf(status, "lastState.terminated");
  if (ended === undefined || hasRecovered(container)) return undefined;
  const { reason, message } = objectOf(ended);
  const [restarts, exitCode] = [numberOf(status["restartCount"]), numberOf(fieldOf(ended, "exitCode"))];
  const ranMs = timeMsOf(fieldOf(ended, "finishedAt")) - timeMsOf(fieldOf(ended, "startedAt"));
  const loop = restarts > 0 && ranMs < limits.steadyMaxMs && ({ isCrashLoop: true } as const);
  if (reason === "OOMKilled") return { ...memoryFinding("OOMKilled", spec, phrasing), ...loop };
  if (reason === "StartError" || reason === "ContainerCannotRun")
    return startFinding({ spec, step: "started", message: rawMessage(message) }, phrasing);
  // The node has lost the container, as in a reboot, and made up the exit code.
  if (reason === "Unknown" || reason === "ContainerStatusUnknown") return undefined;
  if (exitCode === 0 && (restarts === 0 || isMeantToEnd(container))) return undefined;
  const { subject } = phrasing;
  // Many apps exit once, because they start before their database.
  if (restarts === 0 && restartsContainers(pod))
    return { kind: "slow", text: `${subject}: exited once with exit code ${exitCode}` };
  return { kind: "crash", text: crashText(subject, exitCode, restarts), ...loop };
}

/** For example `web crashes: exit code 1, 4 restarts`. */
function crashText(subject: string, exitCode: number, restarts: number): string {
  const count = restarts === 0 ? "" : `, ${restarts} ${restarts === 1 ? "restart" : "restarts"}`;
  return `${subject} ${exitCode === 0 ? "keeps exiting" : "crashes"}: exit code ${exitCode}${count}`;
}

/**
 * True if the container runs again, and its last exit is not the cause. A single exit is ignored. After more exits, a Pod that
 * was ready since the last one has another problem.
 */
function hasRecovered({ status, pod }: Container): boolean {
  const runningMs = timeMsOf(fieldOf(status, "state.running.startedAt"));
  const unreadyMs = timeMsOf(conditionOf(pod, "Ready")["lastTransitionTime"]);
  return runningMs > 0 && (numberOf(status["restartCount"]) < 2 || unreadyMs > runningMs);
}

function running({ status }: Container, { subject }: Phrasing): Finding | undefined {
  return fieldOf(status, "state.running") === undefined
    ? undefined
    : { kind: "slow", text: `${subject}: running, but not ready` };
}

export function conditionOf(pod: unknown, type: string): RawObject {
  return objectsAt(pod, "status.conditions").find((it) => it["type"] === type) ?? {};
}
