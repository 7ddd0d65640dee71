import type { FleetRecord } from "./record.ts";

/** Strings that BundleDeployments share (ids, commits, names). A full pool starts again empty. */
const sharedTextsMax = 100_000;

/**
 * Lets records share equal strings, which are half of their memory. A BundleDeployment's three ids are usually equal, and 25,000
 * BundleDeployments have one commit and few bundles.
 */
export class StringPool {
  readonly #texts = new Map<string, string>();

  intern(text: string): string {
    const existing = this.#texts.get(text);
    if (existing !== undefined) return existing;
    if (this.#texts.size >= sharedTextsMax) this.#texts.clear();
    this.#texts.set(text, text);
    return text;
  }

  /**
   * Returns the record with interned strings. It reuses the uid of `before`, the object's previous record. Otherwise every map
   * and log would hold its own copy of the uid, each from a different update.
   */
  internRecord(record: FleetRecord, before: FleetRecord | undefined): FleetRecord {
    if (record.kind !== "BundleDeployment") return record;
    const deploymentId = this.intern(record.deploymentId);
    return {
      ...record,
      uid: before?.uid ?? record.uid,
      namespace: this.intern(record.namespace),
      name: this.intern(record.name),
      gitRepoName: this.intern(record.gitRepoName),
      bundleNamespace: this.intern(record.bundleNamespace),
      bundleName: this.intern(record.bundleName),
      clusterNamespace: this.intern(record.clusterNamespace),
      clusterName: this.intern(record.clusterName),
      commit: record.commit === null ? null : this.intern(record.commit),
      contentName: this.intern(record.contentName),
      deploymentId,
      stagedDeploymentId: record.stagedDeploymentId === deploymentId ? deploymentId : this.intern(record.stagedDeploymentId),
      appliedDeploymentId: record.appliedDeploymentId === deploymentId ? deploymentId : this.intern(record.appliedDeploymentId),
      ...(record.chartVersion !== undefined && { chartVersion: this.intern(record.chartVersion) }),
      ...(record.variant !== undefined && { variant: this.intern(record.variant) }),
    };
  }
}
