import type { BundleDeploymentRecord, BundleRecord, DeploymentErrors, SecretAccess } from "../bundle-record.ts";
import type { ConditionRecord } from "../condition.ts";
import { getContentId } from "../deployment-id.ts";
import { isPlatformNamespace } from "../platform-namespace.ts";
import { toObjectKey } from "../record-key.ts";
import type { ClusterRecord, FleetRecord, RecordChange } from "../record.ts";
import { isSameValue } from "../same-record.ts";
import { withheldPlaceholder } from "./safe-patterns.ts";

/** Paused clusters, and those in later partitions, still have earlier contents of a Bundle. */
const contentsMax = 8;

/** `unknown`: no version of the Bundle with the BundleDeployment's content has been seen. */
type SecretUse = "none" | "possible" | "unknown";

interface BundleContents {
  readonly uid: string;
  readonly accessById: ReadonlyMap<string, SecretAccess>;
}

/**
 * Decides whether the errors of a Bundle or a BundleDeployment may quote values. Their records arrive redacted, and get their
 * `unredacted` errors only if the bundle is shown to take nothing from a Secret. No record leaves with that field.
 * Clusters must arrive before the other kinds. Bundles and BundleDeployments may arrive in any order.
 */
export class SecretValueFilter {
  /** The names of the Clusters that have `templateValues`, by namespace. A deleted Cluster stays, as its errors outlive it. */
  readonly #templatedClusters = new Map<string, Set<string>>();
  /** By the Bundle's `namespace/name`. */
  readonly #contents = new Map<string, BundleContents>();
  /**
   * The uids of the BundleDeployments that may get secret values, or did until recently. When a commit removes them, the spec
   * changes first. The old error stays until the agent updates the status, and the live resources keep the values until it has
   * applied the commit.
   */
  readonly #secretUsers = new Set<string>();
  /** By uid, as they arrived: the BundleDeployments that have `unredacted` errors, or whose content is unknown. */
  readonly #originals = new Map<string, BundleDeploymentRecord>();
  /** The uids of the BundleDeployments whose content is unknown, by their Bundle's `namespace/name`. */
  readonly #waiting = new Map<string, Set<string>>();
  readonly #getRecord: (uid: string) => FleetRecord | undefined;

  /** `getRecord` returns the record that this filter last passed on for an object. */
  constructor(getRecord: (uid: string) => FleetRecord | undefined) {
    this.#getRecord = getRecord;
  }

  /** Turns an observed change into the changes to apply. The first is about the same object. */
  filterChange(change: RecordChange): readonly RecordChange[] {
    if (change.kind === "remove") {
      this.#remove(change.uid);
      return [change];
    }
    const { record } = change;
    if (record.kind === "BundleDeployment") return [toPut(this.#filterDeployment(record))];
    if (record.kind === "Bundle") return [this.#filterBundle(record), ...this.#recordContent(record)].map(toPut);
    if (record.kind === "Cluster") this.#recordCluster(record);
    return [change];
  }

  /** Redacts a BundleDeployment's errors until it is healthy, because an earlier process did. */
  resumeRedaction(uid: string): readonly RecordChange[] {
    const original = this.#originals.get(uid);
    if (original === undefined) return [];
    this.#secretUsers.add(uid);
    return [toPut(this.#filterDeployment(original))];
  }

  #remove(uid: string): void {
    this.#secretUsers.delete(uid);
    this.#dropOriginal(uid);
    const record = this.#getRecord(uid);
    if (record?.kind !== "Bundle") return;
    const key = toObjectKey(record.namespace, record.name);
    // A new Bundle of the same name may have arrived first.
    if (this.#contents.get(key)?.uid === uid) this.#contents.delete(key);
  }

  #recordCluster({ namespace, name, hasTemplateValues }: ClusterRecord): void {
    const names = this.#templatedClusters.get(namespace) ?? new Set<string>();
    if (hasTemplateValues) this.#templatedClusters.set(namespace, names.add(name));
    else if (names.delete(name) && names.size === 0) this.#templatedClusters.delete(namespace);
  }

  /** Fleet renders a Bundle's values for each cluster, and puts the error on the Bundle. It renders no chart at that point. */
  #filterBundle(record: BundleRecord): BundleRecord {
    const { unredacted, ...redacted } = record;
    const canTargetTemplated = [...this.#templatedClusters.keys()].some(
      (it) => it === record.namespace || isPlatformNamespace(it),
    );
    return record.hasSecretValues || canTargetTemplated ? { ...redacted, hasSecretValues: true } : { ...redacted, ...unredacted };
  }

  /** Returns the Bundle's BundleDeployments that were waiting for this content, filtered again. */
  #recordContent({
    uid,
    namespace,
    name,
    contentId,
    secretAccess = "possible",
  }: BundleRecord): readonly BundleDeploymentRecord[] {
    if (contentId === undefined) return [];
    const key = toObjectKey(namespace, name);
    const known = this.#contents.get(key)?.accessById ?? new Map<string, SecretAccess>();
    const newestOthers = [...known].filter(([id]) => id !== contentId).slice(1 - contentsMax);
    this.#contents.set(key, { uid, accessById: new Map(newestOthers).set(contentId, secretAccess) });
    if (known.has(contentId)) return [];
    const waiting = [...(this.#waiting.get(key) ?? [])].flatMap((it) => this.#originals.get(it) ?? []);
    return waiting.filter((it) => getContentId(it) === contentId).map((it) => this.#filterDeployment(it));
  }

  #filterDeployment(record: BundleDeploymentRecord): BundleDeploymentRecord {
    const { uid } = record;
    const use = this.#findSecretUse(record);
    if (use === "possible") this.#secretUsers.add(uid);
    else if (isAppliedAndHealthy(record)) this.#secretUsers.delete(uid);
    else if (this.#keepsUninspectedError(record)) this.#secretUsers.add(uid);

    this.#dropOriginal(uid);
    if (this.#secretUsers.has(uid)) return toRedacted(record, {});
    if (use === "unknown" || record.unredacted !== undefined) this.#originals.set(uid, record);
    if (use === "none") return toUnredacted(record);

    // Fleet updates the Bundle's status last, so each new content is briefly unknown. An error from before it must not flicker.
    const key = getBundleKey(record);
    this.#waiting.set(key, (this.#waiting.get(key) ?? new Set<string>()).add(uid));
    return toRedacted(record, selectSameErrors(record.unredacted, this.#getRecord(uid)));
  }

  #findSecretUse(record: BundleDeploymentRecord): SecretUse {
    // Fleet does not show which bundles use `templateValues`, so they count for every bundle on the cluster.
    const hasTemplateValues = this.#templatedClusters.get(record.clusterNamespace)?.has(record.clusterName);
    if (record.hasSecretValues || hasTemplateValues || !record.contentIsManifest) return "possible";
    const access = this.#contents.get(getBundleKey(record))?.accessById.get(getContentId(record)) ?? "unknown";
    if (access !== "throughValues") return access;
    return record.hasHelmValues ? "possible" : "none";
  }

  /** True if the BundleDeployment moves on from a content that was never inspected, and that may have caused its error. */
  #keepsUninspectedError(record: BundleDeploymentRecord): boolean {
    const original = this.#originals.get(record.uid);
    if (original === undefined || getContentId(original) === getContentId(record)) return false;
    const shown = this.#getRecord(record.uid);
    return shown?.kind === "BundleDeployment" && withholdsSecretValue(shown);
  }

  #dropOriginal(uid: string): void {
    const original = this.#originals.get(uid);
    if (original === undefined) return;
    this.#originals.delete(uid);
    const key = getBundleKey(original);
    const waiting = this.#waiting.get(key);
    if (waiting?.delete(uid) && waiting.size === 0) this.#waiting.delete(key);
  }
}

/** For a record that has passed the filter: true if a part of its errors is withheld because the bundle may use a Secret. */
export function withholdsSecretValue(record: BundleDeploymentRecord): boolean {
  if (record.hasSecretValues !== true) return false;
  const errors = [record.resourceMessage, ...listConditions(record).map((it) => it.message)];
  return errors.some((it) => it.includes(withheldPlaceholder));
}

function toPut(record: FleetRecord): RecordChange {
  return { kind: "put", record };
}

function toUnredacted(record: BundleDeploymentRecord): BundleDeploymentRecord {
  return record.unredacted === undefined ? record : { ...omitUnredacted(record), ...record.unredacted };
}

/** `kept` are the errors that stay unredacted. */
function toRedacted(record: BundleDeploymentRecord, kept: Partial<DeploymentErrors>): BundleDeploymentRecord {
  return { ...omitUnredacted(record), ...kept, hasSecretValues: true };
}

/** Most records do not have the field, and a copy that omits one is slow. */
function omitUnredacted(record: BundleDeploymentRecord): BundleDeploymentRecord {
  if (record.unredacted === undefined) return record;
  const { unredacted: _unredacted, ...redacted } = record;
  return redacted;
}

/** The errors that `shown` already has in full. */
function selectSameErrors(
  errors: Partial<DeploymentErrors> | undefined,
  shown: FleetRecord | undefined,
): Partial<DeploymentErrors> {
  if (errors === undefined || shown === undefined) return {};
  return Object.fromEntries(Object.entries(errors).filter(([name, error]) => isSameValue(error, Reflect.get(shown, name))));
}

function getBundleKey({ bundleNamespace, bundleName }: BundleDeploymentRecord): string {
  return toObjectKey(bundleNamespace, bundleName);
}

function isAppliedAndHealthy(record: BundleDeploymentRecord): boolean {
  return record.deploymentId === record.appliedDeploymentId && listConditions(record).every((it) => it.status === "True");
}

function listConditions({ deployed, installed, monitored, ready }: BundleDeploymentRecord): readonly ConditionRecord[] {
  return [deployed, installed, monitored, ready].filter((it) => it !== null);
}
