import { type RawObject, toArray, toObject } from "../../core/fleet/raw-value.ts";
import { readReleaseValues } from "../../kubernetes/install/helm-release.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import { type UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import { resources } from "../../kubernetes/resources.ts";
import type { HelmValues } from "../helm-options.ts";
import type { DoctorFinding } from "./finding.ts";
import type { RemedyBuilder } from "./remedies.ts";

/** The name of the roles and bindings with which the chart and the manifests allow Signalman to read Secrets. */
export const secretsRoleName = "signalman-secrets";

/** What this version's chart or manifests will do to an install. */
export interface UpgradePlan {
  /** See `readReleaseValues`. */
  readonly values: RawObject | null;
  /** The ClusterRole for the Secrets of all namespaces, if only an earlier default has created it. An upgrade removes its rules. */
  readonly revokedRole: RawObject | null;
}

export async function readUpgradePlan(reader: UserReader, install: Install): Promise<UpgradePlan> {
  const values = await readReleaseValues(reader, install);
  const keepsAllNamespaces = install.hasSafeDefaults || toArray(toObject(values?.["secrets"])["namespaces"]).includes("*");
  const role = keepsAllNamespaces ? null : await reader.get(resources.clusterRoles, { name: secretsRoleName });
  return { values, revokedRole: role === forbidden ? null : role };
}

/** A finding that Helm values may fix. It gets its command from `addUpgradeCommands`. */
export interface ValuesFinding extends DoctorFinding {
  readonly values?: HelmValues;
}

/**
 * A command installs this version's chart, so it also sets the values of all later findings. Otherwise the first command would
 * stop the messages that the next one restores, or Helm would reject it.
 */
export function addUpgradeCommands(
  findings: readonly ValuesFinding[],
  { install, remedies }: { install: Install; remedies: RemedyBuilder },
): readonly DoctorFinding[] {
  return findings.map(({ values: own, ...finding }, index) => {
    if (own === undefined) return finding;
    const values = Object.fromEntries(findings.slice(index).flatMap((it) => Object.entries(it.values ?? {})));
    return { ...finding, ...remedies.upgrade(install, { message: finding.message, values }) };
  });
}
