import { type ErrorSource, type ErrorText, joinErrors, noError, readResourceError } from "./errors/read-error.ts";
import { patchedFields } from "./patched-fields.ts";
import { type RawObject, flagOf, listOf, nameOf, objectOf } from "./raw-value.ts";
import type { BundleDeploymentRecord } from "./record.ts";

/** The entries of a BundleDeployment's `status.nonReadyStatus` and `status.modifiedStatus`. */
interface Entries {
  readonly nonReady: readonly RawObject[];
  readonly differing: readonly RawObject[];
  /** True if Fleet has left entries out, because there were too many. */
  readonly isIncomplete: boolean;
}

type Problems = Pick<
  BundleDeploymentRecord,
  "resourceMessage" | "resourceError" | "lacksResource" | "hasOutage" | "servesHalf" | "otherUnreadyCount"
>;

/** What the agent says is wrong with a release's resources. An outage is named first, so that nothing lesser hides it. */
export function resourceProblems({ nonReady, differing, isIncomplete }: Entries, source: ErrorSource): Problems {
  const unavailable = likeliestOf(nonReady.filter(isUnavailable));
  const gone = differing.find((it) => isWorkload(it) && isMissingResource(it));
  const failed = nonReady.find(hasFailed);
  const outage = unavailable === undefined ? modifiedMessage(gone, source) : nonReadyMessage(unavailable, source);
  // A failed resource, such as the Job of a migration, may be why the workload is not available.
  const other = outage === noError ? likeliestOf(nonReady) : failed;
  const unready = joinErrors(outage, other === unavailable ? noError : nonReadyMessage(other, source));
  const modified = differing.find(isMissingResource) ?? differing.find((it) => !isMissingJob(it)) ?? differing[0];
  const lacksOnlyPods = nonReady.length > 0 && !isIncomplete && !differing.some(isMissingResource);
  return {
    resourceMessage: unready || modifiedMessage(modified, source),
    resourceError: failed !== undefined,
    ...(differing.some(isMissingResource) && { lacksResource: true }),
    ...(outage !== noError && { hasOutage: true }),
    ...(lacksOnlyPods && nonReady.every(servesHalf) && { servesHalf: true }),
    ...(nonReady.length > 1 && { otherUnreadyCount: nonReady.length - 1 }),
  };
}

/** Prefers a failed resource to one that is still progressing. */
function likeliestOf(entries: readonly RawObject[]): RawObject | undefined {
  return entries.find(hasFailed) ?? entries[0];
}

function hasFailed(entry: RawObject): boolean {
  return flagOf(objectOf(entry["summary"])["error"]);
}

const workloadKinds = new Set<unknown>(["Deployment", "StatefulSet", "DaemonSet", "ReplicaSet"]);

function isWorkload(entry: RawObject): boolean {
  return workloadKinds.has(entry["kind"]);
}

/** How Kubernetes and Fleet say that Pods are lacking. A rollout whose old Pods still serve has other words. */
const lacksPods = /does not have minimum availability|^(?:Available|Ready|Replicas): /;

function isUnavailable(entry: RawObject): boolean {
  return isWorkload(entry) && detailsOf(entry).some((it) => lacksPods.test(it));
}

/** `Replicas: 1/2` does not match, because it counts the Pods that exist, and not those that serve. */
const servingPods = /^(?:Available|Ready): (\d{1,9})\/(\d{1,9})$/;

function servesHalf(entry: RawObject): boolean {
  const [, serving, wanted] = detailsOf(entry).flatMap((it) => servingPods.exec(it) ?? []);
  return isWorkload(entry) && Number(serving) > 0 && 2 * Number(serving) >= Number(wanted);
}

/** The number of messages that are read of an unready resource. It has one for each of its conditions. */
const detailsMax = 20;

/** Fleet adds "Resource is current" to the error of any resource that has observed its spec. */
function detailsOf(entry: RawObject): readonly string[] {
  const texts = listOf(objectOf(entry["summary"])["message"]).filter((it) => typeof it === "string");
  return texts.filter((it) => it !== "" && it !== "Resource is current").slice(0, detailsMax);
}

/** `Deployment shop/web: Replicas: 0/1`. */
function nonReadyMessage(entry: RawObject | undefined, source: ErrorSource): ErrorText {
  if (entry === undefined) return noError;
  const texts = detailsOf(entry);
  const details = texts.length === 0 ? ["not ready"] : texts;
  return readResourceError({ kind: entry["kind"], about: resourceOf(entry), details }, source);
}

/** `ConfigMap shop/settings differs in data.color`, `… is missing`. Omits the patch's values, which may come from a Secret. */
function modifiedMessage(entry: RawObject | undefined, source: ErrorSource): ErrorText {
  if (entry === undefined) return noError;
  return readResourceError({ kind: entry["kind"], about: `${resourceOf(entry)} ${differenceOf(entry)}` }, source);
}

function differenceOf(entry: RawObject): string {
  // No object shows whether the Job succeeded, failed or was deleted by hand.
  if (isMissingJob(entry)) return "is missing: drop its ttlSecondsAfterFinished, or make it a Helm hook";
  if (isMissing(entry)) return "is missing";
  if (flagOf(entry["missing"])) return "has another owner";
  if (flagOf(entry["delete"])) return "is not in the commit";
  const fields = patchedFields(entry["patch"]);
  return fields === "" ? "differs" : `differs in ${fields}`;
}

/** Fleet also sets `missing` for a resource that another release has taken over, and then adds `exist`. */
function isMissing(entry: RawObject): boolean {
  return flagOf(entry["missing"]) && !flagOf(entry["exist"]);
}

function isMissingResource(entry: RawObject): boolean {
  return isMissing(entry) && !isMissingJob(entry);
}

function isMissingJob(entry: RawObject): boolean {
  return entry["kind"] === "Job" && isMissing(entry);
}

function resourceOf(entry: RawObject): string {
  const namespace = nameOf(entry["namespace"]);
  return `${nameOf(entry["kind"])} ${namespace === "" ? "" : `${namespace}/`}${nameOf(entry["name"])}`;
}
