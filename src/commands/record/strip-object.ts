import { hash } from "node:crypto";
import { getUserAnnotations } from "../../core/fleet/annotations.ts";
import { hasTemplateValues, takesValuesFromSecret } from "../../core/fleet/errors/error-source.ts";
import { Inventory } from "../../core/fleet/inventory.ts";
import { projectObject } from "../../core/fleet/project.ts";
import { hasDeploymentValues } from "../../core/fleet/project-bundle-deployment.ts";
import { readGitValuesScope } from "../../core/fleet/helm-values.ts";
import { type BundleContentReader, readHelmRelease } from "../../core/fleet/project-bundle.ts";
import { type RawObject, toArray, toName, toObject } from "../../core/fleet/raw-value.ts";
import { computeVariant } from "../../core/fleet/version.ts";
import { stripUrlCredentials } from "../../core/fleet/strip-credentials.ts";
import { BundleContentCache } from "../../kubernetes/versions/bundle-versions.ts";
import { stripStatus } from "./strip-status.ts";

/** `helm.valuesFrom` in a recording, if the bundle takes values from a Secret. The Secret's name is not needed. */
export const redactedValuesFrom = [{ secretKeyRef: {} }];

const metadataFields =
  "uid namespace name generation resourceVersion creationTimestamp deletionTimestamp labels finalizers ownerReferences";
const targetFields = "name clusterName clusterSelector clusterGroup clusterGroupSelector";

/** The fields of each kind's spec that are recorded as they are. */
const specFields: Readonly<Record<string, string>> = {
  GitRepo: "branch revision paths bundles paused disablePolling pollingInterval forceSyncGeneration correctDrift keepResources",
  HelmOp: "labels paused pollingInterval correctDrift keepResources",
  Bundle: "paused correctDrift keepResources dependsOn rolloutStrategy targetCustomizationMode forceSyncGeneration",
  BundleDeployment: "deploymentID stagedDeploymentID paused offSchedule waitingForValues ociContents dependsOn correctDrift",
  Cluster: "paused",
  ClusterGroup: "selector",
  Job: "backoffLimit",
};

/**
 * Keeps what a replay and a bug report need of an object (src/commands/replay/README.md#what-a-recording-keeps). A field that is
 * not named here is omitted, so a new Fleet field cannot leak values into a recording.
 */
export class ObjectStripper {
  /** Decides whose errors are redacted, as it does for `run`. */
  readonly #inventory = new Inventory();
  readonly #contents = new BundleContentCache();
  /** By uid, a hash of the last status whose errors were recorded in full. */
  readonly #quotedStatuses = new Map<string, string>();

  /** Call this for each version of an object, in order. */
  strip(raw: unknown): unknown {
    const object = toObject(raw);
    const kind = String(object["kind"]);
    const [metadata, spec] = [toObject(object["metadata"]), toObject(object["spec"])];
    return {
      ...pick(object, "apiVersion kind"),
      metadata: { ...pick(metadata, metadataFields), annotations: filterAnnotations(kind, toObject(metadata["annotations"])) },
      spec: { ...pick(spec, specFields[kind] ?? ""), ...reduceSpec(kind, object, this.#contents.get) },
      status: stripStatus(object["status"], { kind, mayQuoteSecret: this.#needsRedaction(kind, object) }),
    };
  }

  delete(uid: string): void {
    const record = this.#inventory.getRecord({ kind: "remove", recordKind: "Bundle", uid });
    if (record !== undefined) this.#inventory.apply({ kind: "remove", recordKind: record.kind, uid });
    this.#contents.delete(uid);
    this.#quotedStatuses.delete(uid);
  }

  /** A status that was recorded in full stays so, although a new spec may have a content that is not yet inspected. */
  #needsRedaction(kind: string, object: RawObject): boolean {
    const uid = toName(toObject(object["metadata"])["uid"]);
    const statusHash = hash("sha256", JSON.stringify(object["status"] ?? null), "base64url");
    if (this.#observe(kind, object)) return this.#quotedStatuses.get(uid) !== statusHash;
    this.#quotedStatuses.set(uid, statusHash);
    return false;
  }

  /** Returns true if the object's errors may quote a Secret. That includes a bundle that Signalman does not report. */
  #observe(kind: string, object: RawObject): boolean {
    const record = projectObject(object, { readContent: this.#contents.get });
    if (record === null) return kind === "Bundle" || kind === "BundleDeployment";
    this.#inventory.apply({ kind: "put", record });
    if (record.kind !== "Bundle" && record.kind !== "BundleDeployment") return false;
    const filtered = this.#inventory.getRecord({ kind: "put", record });
    return filtered === undefined || "hasSecretValues" in filtered;
  }
}

/** Tools keep whole objects in annotations. */
function filterAnnotations(kind: string, annotations: RawObject): RawObject | undefined {
  if (kind === "Job") return pick(annotations, "commit generation");
  if (kind !== "GitRepo" && kind !== "HelmOp") return undefined;
  return { ...getUserAnnotations({ annotations }), ...pick(annotations, "signalman.dev/suspend") };
}

/** The fields of a spec of which only a part is recorded. */
function reduceSpec(kind: string, object: RawObject, readContent: BundleContentReader): RawObject {
  const spec = toObject(object["spec"]);
  const valuesFrom = takesValuesFromSecret(spec) ? redactedValuesFrom : [];
  const targets =
    spec["targets"] === undefined ? undefined : toArray(spec["targets"]).map((it) => pick(toObject(it), targetFields));
  switch (kind) {
    case "GitRepo":
      return { repo: redactUrl(spec["repo"]), targets };
    case "HelmOp":
      return { helm: reduceChart(spec), targets };
    case "Cluster":
      return { templateValues: hasTemplateValues(spec) ? { values: "not recorded" } : {} };
    case "Bundle": {
      const isFromHelmOp = spec["helmOpOptions"] !== undefined;
      const { releaseName, releaseNamespace: defaultNamespace } = readHelmRelease(spec);
      const helm = {
        ...(isFromHelmOp && reduceChart(spec)),
        releaseName,
        valuesFrom,
      };
      const resources = { count: toArray(spec["resources"]).length, ...readContent(object) };
      // Of the values, a replay needs only whether they are from git, and whether targets may have their own.
      const gitValues = readGitValuesScope(spec);
      return {
        helm,
        defaultNamespace,
        ...(isFromHelmOp && { helmOpOptions: {} }),
        resources,
        targets: gitValues === "byTarget" ? targets?.map((it) => ({ ...it, helm: {} })) : targets,
        // Only their number is read: it distinguishes the GitRepo's targets from those of a fleet.yaml.
        ...("targetRestrictions" in spec && { targetRestrictions: toArray(spec["targetRestrictions"]).map(() => ({})) }),
        ...(gitValues !== undefined && { valuesHash: "not recorded" }),
      };
    }
    case "BundleDeployment": {
      const chartOptions = spec["helmChartOptions"];
      const reduceOptions = (options: RawObject) => {
        const helm = chartOptions === undefined ? pick(toObject(options["helm"]), "version") : reduceChart(options);
        return {
          helm: { ...helm, valuesFrom },
          variant: (chartOptions === undefined && computeVariant(options)) || undefined,
          ...pick(options, "keepResources"),
        };
      };
      return {
        helmChartOptions: chartOptions,
        valuesHash: hasDeploymentValues(spec) ? "not recorded" : undefined,
        options: reduceOptions(toObject(spec["options"])),
        stagedOptions: spec["stagedOptions"] === undefined ? undefined : reduceOptions(toObject(spec["stagedOptions"])),
      };
    }
    default:
      return {};
  }
}

function reduceChart(options: RawObject): RawObject {
  const { repo, chart, version } = toObject(options["helm"]);
  return { repo: redactUrl(repo), chart: redactUrl(chart), version };
}

function redactUrl(value: unknown): string | undefined {
  return typeof value === "string" ? stripUrlCredentials(value) : undefined;
}

function pick(object: RawObject, names: string): RawObject {
  return Object.fromEntries(names.split(" ").flatMap((name) => (object[name] === undefined ? [] : [[name, object[name]]])));
}
