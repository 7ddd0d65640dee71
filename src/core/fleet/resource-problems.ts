import { type ErrorSource, type ErrorText, joinErrors, noError, readResourceError } from "./errors/read-error.ts";
import { formatPatchedFields } from "./patched-fields.ts";
import { type RawObject, isTrue, toArray, toName, toObject } from "./raw-value.ts";
import type { BundleDeploymentRecord } from "./bundle-record.ts";

/** The entries of a BundleDeployment's `status.nonReadyStatus` and `status.modifiedStatus`. */
interface ResourceStatuses {
  readonly nonReady: readonly RawObject[];
  readonly differing: readonly RawObject[];
  /** True if Fleet has omitted entries, because there were too many. */
  readonly isIncomplete: boolean;
}

type ResourceProblems = Pick<
  BundleDeploymentRecord,
  "resourceMessage" | "resourceError" | "hasMissingResource" | "hasOutage" | "isHalfAvailable" | "otherUnreadyCount"
>;

/** The problems that the agent reports for a release's resources. */
export function readResourceProblems(statuses: ResourceStatuses, source: ErrorSource): ResourceProblems {
  const { nonReady, differing, isIncomplete } = statuses;
  const hasMissingResource = differing.some(isMissingResource);
  const hasOutage = nonReady.some(isUnavailable) || differing.some(isMissingWorkload);
  const isOnlyUnready = nonReady.length > 0 && !isIncomplete && !hasMissingResource;
  return {
    resourceMessage: describeWorstProblem(statuses, source),
    resourceError: nonReady.some(hasFailed),
    ...(hasMissingResource && { hasMissingResource }),
    ...(hasOutage && { hasOutage }),
    ...(isOnlyUnready && nonReady.every(isHalfAvailable) && { isHalfAvailable: true }),
    ...(nonReady.length > 1 && { otherUnreadyCount: nonReady.length - 1 }),
  };
}

/** Describes the first of the candidates below that exists. Outages come first, so that no minor problem hides one. */
function describeWorstProblem({ nonReady, differing }: ResourceStatuses, source: ErrorSource): ErrorText {
  // An outage also names a failed resource, such as the Job of a migration, because that may be its cause.
  const failed = nonReady.find(hasFailed);

  // 1. A workload with too few Pods.
  const unavailable = selectWorstEntry(nonReady.filter(isUnavailable));
  if (unavailable !== undefined)
    return joinErrors(describeNonReady(unavailable, source), failed === unavailable ? noError : describeNonReady(failed, source));

  // 2. A missing workload.
  const missingWorkload = differing.find(isMissingWorkload);
  if (missingWorkload !== undefined)
    return joinErrors(describeModified(missingWorkload, source), describeNonReady(failed, source));

  // 3. Any other resource that is not ready.
  if (nonReady.length > 0) return describeNonReady(selectWorstEntry(nonReady), source);

  // 4. A missing resource, then one that differs, and last a missing Job.
  return describeModified(differing.find(isMissingResource) ?? differing.find((it) => !isMissingJob(it)) ?? differing[0], source);
}

/** Prefers a failed resource to one that is still progressing. */
function selectWorstEntry(entries: readonly RawObject[]): RawObject | undefined {
  return entries.find(hasFailed) ?? entries[0];
}

function hasFailed(entry: RawObject): boolean {
  return isTrue(toObject(entry["summary"])["error"]);
}

const workloadKinds = new Set<unknown>(["Deployment", "StatefulSet", "DaemonSet", "ReplicaSet"]);

function isWorkload(entry: RawObject): boolean {
  return workloadKinds.has(entry["kind"]);
}

/** The messages of Kubernetes and Fleet for too few Pods. A rollout whose old Pods still serve has other messages. */
const tooFewPods = /does not have minimum availability|^(?:Available|Ready|Replicas): /;

function isUnavailable(entry: RawObject): boolean {
  return isWorkload(entry) && readDetails(entry).some((it) => tooFewPods.test(it));
}

/** `Replicas: 1/2` does not match, because it counts the Pods that exist, and not those that serve. */
const servingPods = /^(?:Available|Ready): (\d{1,9})\/(\d{1,9})$/;

function isHalfAvailable(entry: RawObject): boolean {
  const [, serving, desired] = readDetails(entry).flatMap((it) => servingPods.exec(it) ?? []);
  return isWorkload(entry) && Number(serving) > 0 && 2 * Number(serving) >= Number(desired);
}

/** The number of messages that are read of an unready resource. It has one for each of its conditions. */
const detailsMax = 20;

/** Fleet adds "Resource is current" to the error of any resource that has observed its spec. */
function readDetails(entry: RawObject): readonly string[] {
  const texts = toArray(toObject(entry["summary"])["message"]).filter((it) => typeof it === "string");
  return texts.filter((it) => it !== "" && it !== "Resource is current").slice(0, detailsMax);
}

/** `Deployment shop/web: Replicas: 0/1`. */
function describeNonReady(entry: RawObject | undefined, source: ErrorSource): ErrorText {
  if (entry === undefined) return noError;
  const texts = readDetails(entry);
  const details = texts.length === 0 ? ["not ready"] : texts;
  return readResourceError({ kind: entry["kind"], about: formatResource(entry), details }, source);
}

/** `ConfigMap shop/settings differs in data.color`, `… is missing`. Omits the patch's values, which may come from a Secret. */
function describeModified(entry: RawObject | undefined, source: ErrorSource): ErrorText {
  if (entry === undefined) return noError;
  return readResourceError({ kind: entry["kind"], about: `${formatResource(entry)} ${describeDifference(entry)}` }, source);
}

function describeDifference(entry: RawObject): string {
  // No object shows whether the Job succeeded, failed or was deleted by hand.
  if (isMissingJob(entry)) return "is missing: drop its ttlSecondsAfterFinished, or make it a Helm hook";
  if (isMissing(entry)) return "is missing";
  if (isTrue(entry["missing"])) return "has another owner";
  if (isTrue(entry["delete"])) return "is not in the commit";
  const fields = formatPatchedFields(entry["patch"]);
  return fields === "" ? "differs" : `differs in ${fields}`;
}

/** Fleet also sets `missing` for a resource that another release has taken over, and then adds `exist`. */
function isMissing(entry: RawObject): boolean {
  return isTrue(entry["missing"]) && !isTrue(entry["exist"]);
}

function isMissingResource(entry: RawObject): boolean {
  return isMissing(entry) && !isMissingJob(entry);
}

function isMissingWorkload(entry: RawObject): boolean {
  return isWorkload(entry) && isMissing(entry);
}

function isMissingJob(entry: RawObject): boolean {
  return entry["kind"] === "Job" && isMissing(entry);
}

function formatResource(entry: RawObject): string {
  const namespace = toName(entry["namespace"]);
  return `${toName(entry["kind"])} ${namespace === "" ? "" : `${namespace}/`}${toName(entry["name"])}`;
}
