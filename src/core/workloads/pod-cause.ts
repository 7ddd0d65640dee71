import { newErrorSource } from "../fleet/errors/error-source.ts";
import { withheldPlaceholder } from "../fleet/errors/safe-patterns.ts";
import { type ErrorText, readResourceError, sanitizeError } from "../fleet/errors/read-error.ts";
import { toName, toObject, sanitizeText } from "../fleet/raw-value.ts";
import { limits } from "../limits.ts";
import { isMoreDetailedCause, serializePodCause } from "../released/pod-cause.ts";
import { getPodCondition, diagnoseContainers } from "./container-cause.ts";
import { type PodFinding, type FindingFormatter, podCauseKinds, quoteMax, readRawMessage } from "./finding.ts";
import { diagnoseScheduling } from "./scheduling-cause.ts";
import { type Workload, getField, getObjectsAt, workloadKinds } from "./workload.ts";

/** Why a workload's Pods are not ready. */
export interface PodCause {
  readonly workload: Workload;
  readonly kind: PodFinding["kind"];
  readonly isCrashLoop?: true;
  /** `web crashes: exit code 1, 4 restarts (seen on berlin)`. */
  readonly text: ErrorText;
}

/** The most informative cause among the Pods of the workload's newest revision. */
export function findPodCause(
  workload: Workload,
  pods: readonly unknown[],
  { cluster, hasSecretValues }: { readonly cluster: string; readonly hasSecretValues: boolean },
): PodCause | undefined {
  const quote = (value: unknown) => (hasSecretValues ? withheldPlaceholder : sanitizeText(sanitizeError(value, false), quoteMax));
  // A failed Pod matters only for a Job or a bare Pod. Other workloads replace an evicted Pod, and the failed Pod stays listed.
  const ended = workload.kind === "Job" || workload.kind === "Pod" ? ["Succeeded"] : ["Succeeded", "Failed"];
  const live = pods.filter(
    (it) => !getField(it, "metadata.deletionTimestamp") && !ended.includes(toName(getField(it, "status.phase"))),
  );
  const all = live.flatMap((it) => diagnosePod(it, { subject: workload.name, quote }));
  const first = selectBestFinding(all);
  if (first === undefined) return undefined;
  // One Pod may only show a pull back-off, while another shows the reason.
  const found = all.find((it) => it.text.startsWith(`${first.text}: `)) ?? first;
  const source = newErrorSource(workloadKinds[workload.kind].plural, { metadata: workload }, hasSecretValues);
  const text = readResourceError(
    { kind: workload.kind, about: serializePodCause({ cause: found.text, seenOn: cluster }) },
    source,
  );
  return { workload, kind: found.kind, text, ...(found.isCrashLoop && { isCrashLoop: true }) };
}

export function selectBestFinding<Found extends PodFinding>(all: readonly Found[]): Found | undefined {
  const getRank = ({ kind, isCrashLoop }: Found) => 2 * podCauseKinds.indexOf(kind) + (isCrashLoop === true ? 0 : 1);
  return all.toSorted((one, other) => getRank(one) - getRank(other))[0];
}

/**
 * Keeps the previous cause if it is the same cause with more detail. Between two attempts, an older kubelet reports only that it
 * backs off from pulling an image, and not why.
 */
export function keepDetailedCause(cause: PodCause, previous: PodCause | undefined): PodCause {
  return previous !== undefined && isMoreDetailedCause(previous.text, cause.text) ? previous : cause;
}

function diagnosePod(pod: unknown, formatter: FindingFormatter): readonly PodFinding[] {
  if (getPodCondition(pod, "Ready")["status"] === "True") return [];
  const [stopped, scheduled] = [describeStop(pod), getPodCondition(pod, "PodScheduled")];
  const newSlowFinding = (text: string): PodFinding[] => [{ kind: "slow", text: `${formatter.subject}: ${text}` }];
  if (stopped !== undefined) return newSlowFinding(stopped);
  if (scheduled["reason"] === "SchedulingGated") return newSlowFinding("waiting for its schedulingGates");
  if (scheduled["reason"] === "Unschedulable")
    return getField(pod, "status.nominatedNodeName")
      ? newSlowFinding("waiting for other Pods to be preempted")
      : [diagnoseScheduling(readRawMessage(scheduled["message"]), formatter)];
  const containerFindings = diagnoseContainers(pod, formatter);
  return containerFindings.length === 0 && getPodCondition(pod, "PodReadyToStartContainers")["status"] === "False"
    ? diagnoseMounts(pod, formatter)
    : containerFindings;
}

/**
 * Why the cluster has stopped the Pod; undefined if it has not. A Pod has `status.reason` if the kubelet has ended it. The exit
 * codes then do not mean that its containers failed.
 */
function describeStop(pod: unknown): string | undefined {
  const reason = toName(getField(pod, "status.reason"));
  if (getField(pod, "status.phase") !== "Failed") return undefined;
  if (reason === "Evicted") return "its Pod was evicted";
  if (reason === "DeadlineExceeded") return "exceeded its activeDeadlineSeconds";
  return reason !== "" || getPodCondition(pod, "DisruptionTarget")["status"] === "True"
    ? "its Pod was terminated by the cluster"
    : undefined;
}

/**
 * Lists the Secrets and ConfigMaps that a Pod must mount before it starts. Only an Event shows which of them is missing, and
 * Events are not read.
 */
function diagnoseMounts(pod: unknown, { subject, quote }: FindingFormatter): readonly PodFinding[] {
  const needed = getObjectsAt(pod, "spec.volumes").flatMap(({ secret, configMap }) => {
    const { secretName, name, optional } = toObject(secret ?? configMap);
    return (secretName ?? name) === undefined || optional === true
      ? []
      : `${secret ? "Secret" : "ConfigMap"} ${quote(secretName ?? name)}`;
  });
  const listed = needed.slice(0, limits.namesInDescriptionMax).join(", ");
  return listed === "" ? [] : [{ kind: "slow", text: `${subject}: not started; it mounts ${listed}` }];
}
