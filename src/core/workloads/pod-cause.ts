import { sourceOf } from "../fleet/errors/error-source.ts";
import { withheldMark } from "../fleet/errors/known-forms.ts";
import { type ErrorText, readResourceError, safeText } from "../fleet/errors/read-error.ts";
import { nameOf, objectOf, textOf } from "../fleet/raw-value.ts";
import { limits } from "../limits.ts";
import { addsDetail, writePodCause } from "../released/pod-cause.ts";
import { conditionOf, containerFindings } from "./container-cause.ts";
import { type Finding, type Phrasing, causeKinds, quoteMax, rawMessage } from "./finding.ts";
import { schedulingFinding } from "./scheduling-cause.ts";
import { type Workload, fieldOf, objectsAt, workloadKinds } from "./workload.ts";

/** Why a workload's Pods are not ready. */
export interface PodCause {
  readonly workload: Workload;
  readonly kind: Finding["kind"];
  readonly isCrashLoop?: true;
  /** `web crashes: exit code 1, 4 restarts (seen on berlin)`. */
  readonly text: ErrorText;
}

/** The most informative cause among the Pods of the workload's newest revision. */
export function podCauseOf(
  workload: Workload,
  pods: readonly unknown[],
  { cluster, hasSecretValues }: { readonly cluster: string; readonly hasSecretValues: boolean },
): PodCause | undefined {
  const quote = (value: unknown) => (hasSecretValues ? withheldMark : textOf(safeText(value, false), quoteMax));
  // A failed Pod matters only for a Job or a bare Pod. Other workloads replace an evicted Pod, and the failed Pod stays listed.
  const ended = workload.kind === "Job" || workload.kind === "Pod" ? ["Succeeded"] : ["Succeeded", "Failed"];
  const live = pods.filter(
    (it) => !fieldOf(it, "metadata.deletionTimestamp") && !ended.includes(nameOf(fieldOf(it, "status.phase"))),
  );
  const all = live.flatMap((it) => findingsOf(it, { subject: workload.name, quote }));
  const first = mostTelling(all);
  if (first === undefined) return undefined;
  // One Pod may only back off from a pull, while another says why.
  const found = all.find((it) => it.text.startsWith(`${first.text}: `)) ?? first;
  const source = sourceOf(workloadKinds[workload.kind].plural, { metadata: workload }, hasSecretValues);
  const text = readResourceError({ kind: workload.kind, about: writePodCause({ cause: found.text, seenOn: cluster }) }, source);
  return { workload, kind: found.kind, text, ...(found.isCrashLoop && { isCrashLoop: true }) };
}

export function mostTelling<Found extends Finding>(all: readonly Found[]): Found | undefined {
  const rankOf = ({ kind, isCrashLoop }: Found) => 2 * causeKinds.indexOf(kind) + (isCrashLoop === true ? 0 : 1);
  return all.toSorted((one, other) => rankOf(one) - rankOf(other))[0];
}

/**
 * Keeps the former cause if it is the same cause with more detail. Between two tries, an older kubelet says only that it backs
 * off from pulling an image, and not why.
 */
export function withFormerDetail(cause: PodCause, former: PodCause | undefined): PodCause {
  return former !== undefined && addsDetail(former.text, cause.text) ? former : cause;
}

function findingsOf(pod: unknown, phrasing: Phrasing): readonly Finding[] {
  if (conditionOf(pod, "Ready")["status"] === "True") return [];
  const [stopped, scheduled] = [stoppedBy(pod), conditionOf(pod, "PodScheduled")];
  const slow = (words: string): Finding[] => [{ kind: "slow", text: `${phrasing.subject}: ${words}` }];
  if (stopped !== undefined) return slow(stopped);
  if (scheduled["reason"] === "SchedulingGated") return slow("waiting for its schedulingGates");
  if (scheduled["reason"] === "Unschedulable")
    return fieldOf(pod, "status.nominatedNodeName")
      ? slow("waiting for other Pods to be preempted")
      : [schedulingFinding(rawMessage(scheduled["message"]), phrasing)];
  const ofContainers = containerFindings(pod, phrasing);
  return ofContainers.length === 0 && conditionOf(pod, "PodReadyToStartContainers")["status"] === "False"
    ? unmounted(pod, phrasing)
    : ofContainers;
}

/**
 * Why the cluster has stopped the Pod; undefined if it has not. A Pod has `status.reason` if the kubelet has ended it. The exit
 * codes are then not the fault of its containers.
 */
function stoppedBy(pod: unknown): string | undefined {
  const reason = nameOf(fieldOf(pod, "status.reason"));
  if (fieldOf(pod, "status.phase") !== "Failed") return undefined;
  if (reason === "Evicted") return "its Pod was evicted";
  if (reason === "DeadlineExceeded") return "exceeded its activeDeadlineSeconds";
  return reason !== "" || conditionOf(pod, "DisruptionTarget")["status"] === "True"
    ? "its Pod was terminated by the cluster"
    : undefined;
}

/**
 * Lists the Secrets and ConfigMaps that a Pod must mount before it starts. Only an Event says which of them is missing, and
 * Events are not read.
 */
function unmounted(pod: unknown, { subject, quote }: Phrasing): readonly Finding[] {
  const needed = objectsAt(pod, "spec.volumes").flatMap(({ secret, configMap }) => {
    const { secretName, name, optional } = objectOf(secret ?? configMap);
    return (secretName ?? name) === undefined || optional === true
      ? []
      : `${secret ? "Secret" : "ConfigMap"} ${quote(secretName ?? name)}`;
  });
  const listed = needed.slice(0, limits.namesInDescriptionMax).join(", ");
  return listed === "" ? [] : [{ kind: "slow", text: `${subject}: not started; it mounts ${listed}` }];
}
