import { annotationsOf } from "../../core/fleet/annotations.ts";
import { SecretValueUsers, hasTemplateValues, takesValuesFromSecret } from "../../core/fleet/errors/error-source.ts";
import { gitValuesOf } from "../../core/fleet/helm-values.ts";
import { releaseOf } from "../../core/fleet/project-bundle.ts";
import { type RawObject, listOf, objectOf } from "../../core/fleet/raw-value.ts";
import { variantOf } from "../../core/fleet/version.ts";
import { addressWithoutCredentials } from "../../core/fleet/without-credentials.ts";
import { contentOf } from "../../kubernetes/versions/bundle-versions.ts";
import { stripStatus } from "./strip-status.ts";

/** `helm.valuesFrom` in a recording, if a Secret feeds the bundle. The Secret's name is not needed. */
export const fedBySecret = [{ secretKeyRef: {} }];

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
 * Keeps what a replay and a bug report need of an object (src/commands/replay/README.md#what-a-recording-keeps). A field that is not named here
 * is left out, so a new field of Fleet's cannot bring values into a recording.
 */
export function stripObject(raw: unknown, secretValueUsers = new SecretValueUsers()): unknown {
  const object = objectOf(raw);
  const kind = String(object["kind"]);
  const [metadata, spec] = [objectOf(object["metadata"]), objectOf(object["spec"])];
  const hasSecretValues = secretValueUsers.follow(kind, object);
  return {
    ...pick(object, "apiVersion kind"),
    metadata: { ...pick(metadata, metadataFields), annotations: keptAnnotations(kind, objectOf(metadata["annotations"])) },
    spec: { ...pick(spec, specFields[kind] ?? ""), ...reducedSpec(kind, spec, { hasSecretValues, metadata }) },
    status: stripStatus(object["status"], { kind, hasSecretValues }),
  };
}

/** Tools keep whole objects in annotations. */
function keptAnnotations(kind: string, annotations: RawObject): RawObject | undefined {
  if (kind === "Job") return pick(annotations, "commit generation");
  if (kind !== "GitRepo" && kind !== "HelmOp") return undefined;
  return { ...annotationsOf({ annotations }), ...pick(annotations, "signalman.dev/suspend") };
}

/** The fields of a spec of which only a part is recorded. */
function reducedSpec(
  kind: string,
  spec: RawObject,
  { hasSecretValues, metadata }: { hasSecretValues: boolean; metadata: RawObject },
): RawObject {
  const targets =
    spec["targets"] === undefined ? undefined : listOf(spec["targets"]).map((it) => pick(objectOf(it), targetFields));
  switch (kind) {
    case "GitRepo":
      return { repo: addressOf(spec["repo"]), targets };
    case "HelmOp":
      return { helm: chartOf(spec), targets };
    case "Cluster":
      return { templateValues: hasTemplateValues(spec) ? { values: "not recorded" } : {} };
    case "Bundle": {
      const isOfHelmOp = spec["helmOpOptions"] !== undefined;
      const { releaseName, releaseNamespace: defaultNamespace } = releaseOf(spec);
      const helm = { ...(isOfHelmOp && chartOf(spec)), releaseName, valuesFrom: takesValuesFromSecret(spec) ? fedBySecret : [] };
      const resources = { count: listOf(spec["resources"]).length, ...contentOf({ metadata, spec }) };
      // Of the values, a replay needs only whether they are from git, and whether targets may have their own.
      const gitValues = gitValuesOf(spec);
      return {
        helm,
        defaultNamespace,
        ...(isOfHelmOp && { helmOpOptions: {} }),
        resources,
        targets: gitValues === "byTarget" ? targets?.map((it) => ({ ...it, helm: {} })) : targets,
        // Only their number is read: it tells the GitRepo's targets from those of a fleet.yaml.
        ...("targetRestrictions" in spec && { targetRestrictions: listOf(spec["targetRestrictions"]).map(() => ({})) }),
        ...(gitValues !== undefined && { valuesHash: "not recorded" }),
      };
    }
    case "BundleDeployment": {
      const chartOptions = spec["helmChartOptions"];
      const reduced = (options: RawObject) => {
        const helm = chartOptions === undefined ? pick(objectOf(options["helm"]), "version") : chartOf(options);
        return {
          helm: { ...helm, valuesFrom: hasSecretValues ? fedBySecret : [] },
          variant: (chartOptions === undefined && variantOf(options)) || undefined,
          ...pick(options, "keepResources"),
        };
      };
      return {
        helmChartOptions: chartOptions,
        options: reduced(objectOf(spec["options"])),
        stagedOptions: spec["stagedOptions"] === undefined ? undefined : reduced(objectOf(spec["stagedOptions"])),
      };
    }
    default:
      return {};
  }
}

function chartOf(options: RawObject): RawObject {
  const { repo, chart, version } = objectOf(options["helm"]);
  return { repo: addressOf(repo), chart: addressOf(chart), version };
}

function addressOf(value: unknown): string | undefined {
  return typeof value === "string" ? addressWithoutCredentials(value) : undefined;
}

function pick(object: RawObject, names: string): RawObject {
  return Object.fromEntries(names.split(" ").flatMap((name) => (object[name] === undefined ? [] : [[name, object[name]]])));
}
