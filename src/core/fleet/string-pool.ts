import type { FleetRecord } from "./record.ts";

/** Strings that BundleDeployments share (ids, commits, names). A full pool starts again empty. */
const sharedTextsMax = 100_000;

/**
 * Lets records share equal strings, which are half of their memory. A BundleDeployment's three ids are usually equal, and 25,000
 * BundleDeployments have one commit and few bundles.
 */
export class StringPool {
  readonly #texts = new Map<string, string>();

  share(text: string): string {
    const known = this.#texts.get(text);
    if (known !== undefined) return known;
    if (this.#texts.size >= sharedTextsMax) this.#texts.clear();
    this.#texts.set(text, text);
    return text;
  }

  /**
   * Returns the record with shared strings. It reuses the uid of `before`, the object's former record. Otherwise every map and
   * log would hold its own copy of the uid, each from a different update.
   */
  shareRecord(record: FleetRecord, before: FleetRecord | undefined): FleetRecord {
    if (record.kind !== "BundleDeployment") return record;
    const deploymentId = this.share(record.deploymentId);
    return {
      ...record,
      uid: before?.uid ?? record.uid,
      namespace: this.share(record.namespace),
      name: this.share(record.name),
      gitRepoName: this.share(record.gitRepoName),
      bundleNamespace: this.share(record.bundleNamespace),
      bundleName: this.share(record.bundleName),
      clusterNamespace: this.share(record.clusterNamespace),
      clusterName: this.share(record.clusterName),
      commit: record.commit === null ? null : this.share(record.commit),
      contentName: this.share(record.contentName),
      deploymentId,
      stagedDeploymentId: record.stagedDeploymentId === deploymentId ? deploymentId : this.share(record.stagedDeploymentId),
      appliedDeploymentId: record.appliedDeploymentId === deploymentId ? deploymentId : this.share(record.appliedDeploymentId),
      ...(record.chartVersion !== undefined && { chartVersion: this.share(record.chartVersion) }),
      ...(record.variant !== undefined && { variant: this.share(record.variant) }),
    };
  }
}
