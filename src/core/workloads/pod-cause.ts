import { sourceOf } from "../fleet/errors/error-source.ts";
import { withheldMark } from "../fleet/errors/known-forms.ts";
import { type ErrorText, readResourceError, safeText } from "../fleet/errors/read-error.ts";
import { type RawObject, nameOf, numberOf, objectOf, textOf, timeMsOf } from "../fleet/raw-value.ts";
import { shortImageName } from "../fleet/version.ts";
import { limits } from "../limits.ts";
import { type Workload, fieldOf, objectsAt, workloadKinds } from "./workload.ts";

/** The most telling comes first. A "slow" Pod may only be starting. */
const causeKinds = ["image", "configuration", "memory", "crash", "scheduling", "slow"] as const;

/** Why a workload's Pods are not ready. */
export interface PodCause {
  readonly workload: Workload;
  readonly kind: (typeof causeKinds)[number];
  /** `web crashes: exit code 1, 4 restarts (seen on berlin)`. */
  readonly text: ErrorText;
}

interface Finding {
  readonly kind: PodCause["kind"];
  readonly text: string;
}

interface Reading {
  /** What the sentence begins with. */
  readonly subject: string;
  /** Every text from a Pod passes through this. All other words are Signalman's own. */
  readonly quote: (value: unknown) => string;
}

const quoteMax = 100;

/** The most telling cause among the Pods of the workload's newest revision. */
export function podCauseOf(
  workload: Workload,
  pods: readonly unknown[],
  { cluster, isFed }: { readonly cluster: string; readonly isFed: boolean },
): PodCause | undefined {
  const quote = (value: unknown) => (isFed ? withheldMark : textOf(safeText(value, false), quoteMax));
  // Only a Job and a bare Pod end with their Pods. The others replace a Pod that was evicted, and leave it there.
  const ended = workload.kind === "Job" || workload.kind === "Pod" ? ["Succeeded"] : ["Succeeded", "Failed"];
  const live = pods.filter(
    (it) => !fieldOf(it, "metadata.deletionTimestamp") && !ended.includes(nameOf(fieldOf(it, "status.phase"))),
  );
  const found = mostTelling(live.flatMap((it) => findingsOf(it, { subject: workload.name, quote })));
  if (found === undefined) return undefined;
  const source = sourceOf(workloadKinds[workload.kind].plural, { metadata: workload }, isFed);
  const text = readResourceError({ kind: workload.kind, about: `${found.text} (seen on ${cluster})` }, source);
  return { workload, kind: found.kind, text };
}

export function mostTelling<Found extends Finding>(all: readonly Found[]): Found | undefined {
  return all.toSorted((one, other) => causeKinds.indexOf(one.kind) - causeKinds.indexOf(other.kind))[0];
}

/** Between two tries, an older kubelet says only that it backs off from pulling an image, and not why. */
export function withFormerDetail(cause: PodCause, former: PodCause | undefined): PodCause {
  return former?.text.startsWith(cause.text.replace(/ \(seen on [^]*/, ": ")) === true ? former : cause;
}

function findingsOf(pod: unknown, reading: Reading): readonly Finding[] {
  const { subject, quote } = reading;
  const condition = (type: string) => objectsAt(pod, "status.conditions").find((it) => it["type"] === type) ?? {};
  const [ready, scheduled] = [condition("Ready"), condition("PodScheduled")];
  if (ready["status"] === "True") return [];
  if (scheduled["reason"] === "Unschedulable") return [unscheduled(nameOf(scheduled["message"]), reading)];
  const ofContainers = ["initContainer", "container"].flatMap((field) => {
    const specs = objectsAt(pod, `spec.${field}s`);
    return objectsAt(pod, `status.${field}Statuses`).flatMap((status) => {
      const [name, spec = {}] = [quote(status["name"]), specs.find((it) => it["name"] === status["name"])];
      const part = field === "initContainer" ? ` (init container ${name})` : specs.length > 1 ? ` (container ${name})` : "";
      const own = { subject: subject + part, quote };
      const container = { spec, status, unreadyMs: timeMsOf(ready["lastTransitionTime"]) };
      return status["ready"] === true
        ? []
        : (waiting(container, own) ?? crashing(container, own) ?? starting(container, own) ?? []);
    });
  });
  return ofContainers.length === 0 && condition("PodReadyToStartContainers")["status"] === "False"
    ? unmounted(pod, reading)
    : ofContainers;
}

interface Container {
  readonly spec: RawObject;
  readonly status: RawObject;
  /** Since when its Pod is not ready. */
  readonly unreadyMs: number;
}

/** The message of a container that could not be created or run may quote its command or its environment, so it is never shown. */
function waiting({ spec, status }: Container, { subject, quote }: Reading): Finding | undefined {
  const reason = nameOf(fieldOf(status, "state.waiting.reason"));
  const message = safeText(fieldOf(status, "state.waiting.message"), false);
  if (/^(?:ErrImage|ImagePullBackOff|InvalidImageName)/.test(reason)) {
    const whole = safeText(spec["image"], false);
    const image = quote(whole.length > quoteMax ? shortImageName(whole) : whole);
    // The image's own name may have any of the words.
    const why = firstMatch(pullErrors, `${reason} ${message.replaceAll(/"[^"]*"/g, "").replaceAll(whole, "")}`);
    return { kind: "image", text: `${subject}: image ${image} cannot be pulled${why && `: ${why}`}` };
  }
  if (!reason.startsWith("CreateContainer")) return undefined;
  return { kind: "configuration", text: `${subject}: ${configurationError(message, quote)}` };
}

type Wordings = readonly (readonly [RegExp, string])[];

const pullErrors: Wordings = [
  [/^InvalidImageName/, "its name is not valid"],
  [/^ErrImageNeverPull/, "imagePullPolicy is Never"],
  [/no match for platform|no matching manifest/, "not built for the node's platform"],
  [/toomanyrequests|Too Many Requests|QPS exceeded/, "rate limit"],
  [/access denied|unauthorized|forbidden|authorization failed|failed to authorize/i, "access denied, or no such repository"],
  [/not found|manifest unknown/i, "not found"],
  [/x509:/, "the registry's certificate is not trusted"],
  [/dial tcp|i\/o timeout/, "the registry cannot be reached"],
];

function firstMatch(wordings: Wordings, text: string): string {
  return wordings.find(([pattern]) => pattern.test(text))?.[1] ?? "";
}

function configurationError(message: string, quote: Reading["quote"]): string {
  const missing = /^(secret|configmap) "(\S+)" not found$/.exec(message);
  if (missing !== null) return `${missing[1] === "secret" ? "Secret" : "ConfigMap"} ${quote(missing[2])} is missing`;
  const lacking = /^couldn't find key (\S+) in (Secret|ConfigMap) \S+\/(\S+)$/.exec(message);
  if (lacking !== null) return `${lacking[2]} ${quote(lacking[3])} has no key ${quote(lacking[1])}`;
  return message.startsWith("container has runAsNonRoot")
    ? "runAsNonRoot forbids the image's user"
    : "its container cannot be created";
}

function crashing({ spec, status, unreadyMs }: Container, { subject, quote }: Reading): Finding | undefined {
  const ended = fieldOf(status, "state.terminated") ?? fieldOf(status, "lastState.terminated");
  const [restarts, runningMs] = [numberOf(status["restartCount"]), timeMsOf(fieldOf(status, "state.running.startedAt"))];
  const [reason, exitCode] = [fieldOf(ended, "reason"), numberOf(fieldOf(ended, "exitCode"))];
  // Many apps exit once, because they start before their database. A Pod that was ready since its last exit has another problem.
  const hasRecovered = runningMs > 0 && (restarts < 2 || unreadyMs > runningMs);
  if (ended === undefined || hasRecovered || (exitCode === 0 && restarts === 0)) return undefined;
  if (reason === "StartError") return { kind: "configuration", text: `${subject}: its command cannot be started` };
  if (reason === "OOMKilled") {
    const limit = fieldOf(spec, "resources.limits.memory");
    return {
      kind: "memory",
      text: `${subject}: killed for memory, ${limit === undefined ? "no limit" : `limit ${quote(limit)}`}`,
    };
  }
  const count = restarts === 0 ? "" : `, ${restarts} ${restarts === 1 ? "restart" : "restarts"}`;
  return { kind: "crash", text: `${subject} ${exitCode === 0 ? "keeps exiting" : "crashes"}: exit code ${exitCode}${count}` };
}

function starting({ status }: Container, { subject }: Reading): Finding | undefined {
  return fieldOf(status, "state.running") === undefined
    ? undefined
    : { kind: "slow", text: `${subject}: running, but not ready` };
}

/** The scheduler counts the nodes for each reason. The reasons of the nodes that came closest are first here. */
const schedulingErrors: Wordings = [
  [/Insufficient cpu.*Insufficient memory/, "no node has enough CPU and memory"],
  [/Insufficient cpu/, "no node has enough CPU"],
  [/Insufficient memory/, "no node has enough memory"],
  [/Insufficient |Too many pods/, "no node has room for it"],
  [/persistentvolumeclaim "\S+" not found/, "its PersistentVolumeClaim is missing"],
  [/free ports/, "no node has its hostPort free"],
  [/affinity|topology spread/, "no node matches its selector, affinity or spread"],
  [/taint/, "no node has only taints that it tolerates"],
];

function unscheduled(message: string, { subject }: Reading): Finding {
  if (message.includes("unbound immediate PersistentVolumeClaims"))
    return { kind: "slow", text: `${subject}: waits for a volume` };
  return { kind: "scheduling", text: `${subject}: ${firstMatch(schedulingErrors, message) || "no node can run it"}` };
}

/** Only an Event says that a mounted Secret is missing, and Events are not read. The Pod shows which ones it needs. */
function unmounted(pod: unknown, { subject, quote }: Reading): readonly Finding[] {
  const needed = objectsAt(pod, "spec.volumes").flatMap(({ secret, configMap }) => {
    const { secretName, name, optional } = objectOf(secret ?? configMap);
    return (secretName ?? name) === undefined || optional === true
      ? []
      : `${secret ? "Secret" : "ConfigMap"} ${quote(secretName ?? name)}`;
  });
  const listed = needed.slice(0, limits.namesInDescriptionMax).join(", ");
  return listed === "" ? [] : [{ kind: "slow", text: `${subject}: not started; it mounts ${listed}` }];
}
