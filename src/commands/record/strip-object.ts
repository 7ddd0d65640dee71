import { objectOf } from "../../core/fleet/raw-value.ts";
import { addressWithoutCredentials } from "../../core/fleet/without-credentials.ts";

/**
 * Removes the fields that a recording must not or need not contain (docs/reference/recordings.md#the-format): managedFields, bundle
 * contents (a count stays), template and Helm values, and the Jobs' pod templates with their environment.
 */
export function stripObject(object: unknown): unknown {
  const { kind, metadata, spec, ...rest } = object as {
    kind?: string;
    metadata?: Record<string, unknown>;
    spec?: Record<string, unknown>;
  };
  const { managedFields: _, annotations, ...kept } = metadata ?? {};
  return {
    ...rest,
    kind,
    metadata: { ...kept, ...withoutLastApplied(annotations) },
    ...(spec === undefined ? {} : { spec: stripSpec(kind, spec) }),
  };
}

/** kubectl's copy of the whole object, contents and all. */
const lastApplied = "kubectl.kubernetes.io/last-applied-configuration";

function withoutLastApplied(annotations: unknown): { annotations?: unknown } {
  if (typeof annotations !== "object" || annotations === null) return {};
  const { [lastApplied]: _, ...kept } = annotations as Record<string, unknown>;
  return { annotations: kept };
}

function stripSpec(kind: string | undefined, spec: Record<string, unknown>): Record<string, unknown> {
  switch (kind) {
    case "GitRepo":
      return typeof spec["repo"] === "string" ? { ...spec, repo: addressWithoutCredentials(spec["repo"]) } : spec;
    case "HelmOp":
      return { ...spec, helm: chart(spec["helm"]), targets: names(spec["targets"]) };
    case "Bundle": {
      const { resources, helm, ...kept } = spec;
      return {
        ...kept,
        ...(spec["helmOpOptions"] === undefined ? {} : { helm: chart(helm) }),
        resources: { count: Array.isArray(resources) ? resources.length : 0 },
        targets: names(spec["targets"]),
      };
    }
    case "BundleDeployment": {
      const { options, stagedOptions, ...kept } = spec;
      if (spec["helmChartOptions"] === undefined)
        return { ...kept, options: reportedOptions(options), stagedOptions: reportedOptions(stagedOptions) };
      return { ...kept, options: { ...reportedOptions(options), helm: chart(objectOf(options)["helm"]) } };
    }
    case "Job": {
      const { template: _, ...kept } = spec;
      return kept;
    }
    case "Cluster": {
      const { templateValues: _, ...kept } = spec;
      return kept;
    }
    default:
      return spec;
  }
}

/** Keeps only the options that a message can name; undefined if there are none. */
function reportedOptions(options: unknown): object | undefined {
  const { helm, keepResources } = objectOf(options);
  const { version } = objectOf(helm);
  return version === undefined && keepResources === undefined ? undefined : { helm: { version }, keepResources };
}

/** Keeps only the repository, chart and version, because Helm values may be confidential. */
function chart(helm: unknown): unknown {
  const { repo, chart, version } = (helm ?? {}) as Record<string, unknown>;
  const address = (it: unknown) => (typeof it === "string" ? addressWithoutCredentials(it) : undefined);
  return { repo: address(repo), chart: address(chart), version };
}

/** Keeps only the name and cluster selection of each target, because targets may have their own Helm values. */
function names(targets: unknown): unknown {
  if (!Array.isArray(targets)) return targets;
  return targets.map((target: Record<string, unknown>) => {
    const { name, clusterName, clusterSelector, clusterGroup, clusterGroupSelector } = target;
    return { name, clusterName, clusterSelector, clusterGroup, clusterGroupSelector };
  });
}
