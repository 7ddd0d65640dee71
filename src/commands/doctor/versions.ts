import { type FleetConfig, fleetConfigMap, parseFleetConfig } from "../../core/fleet/fleet-config.ts";
import { toObject } from "../../core/fleet/raw-value.ts";
import { type OrForbidden, type UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import { readKubernetesVersion } from "../../kubernetes/requirements.ts";
import { resources } from "../../kubernetes/resources.ts";
import { type DoctorFinding, createNotCheckedFinding } from "./finding.ts";

/** The minor versions of Fleet 0 that the recordings cover. The README names the same. */
export const fleetMinors = { oldest: 13, newest: 16 };

export interface VersionSupport {
  /** null if it is not known. */
  readonly version: string | null;
  readonly isSupported: boolean | null;
}

export interface ClusterVersions {
  readonly kubernetes: VersionSupport;
  /** `checkinIntervalMs` is null if it is not known. */
  readonly fleet: VersionSupport & { readonly checkinIntervalMs: number | null };
  /** Where Fleet's controller runs; "" if that is not known. */
  readonly fleetNamespace: string;
  readonly findings: readonly DoctorFinding[];
}

export async function readClusterVersions(reader: UserReader): Promise<ClusterVersions> {
  const [{ version, warning }, config] = await Promise.all([
    readKubernetesVersion(reader.client, reader.signal),
    readFleetConfig(reader),
  ]);
  const kubernetes = { version: version || null, isSupported: version === "" ? null : warning === "" };
  const kubernetesFindings: readonly DoctorFinding[] = warning === "" ? [] : [createUnsupportedFinding("error", warning)];
  if (config === forbidden || config === null) {
    const unchecked = createNotCheckedFinding(
      "Fleet's version and check-in interval",
      `get Fleet's ConfigMap ${fleetConfigMap.name}`,
    );
    const fleet = { version: null, isSupported: null, checkinIntervalMs: null };
    return { kubernetes, fleet, fleetNamespace: "", findings: [...kubernetesFindings, ...(config === null ? [] : [unchecked])] };
  }
  const [, tag = null, major, minor] = /:(v?(\d+)\.(\d+)\.[\w.+-]+)(?:@.*)?$/.exec(config.agentImage) ?? [];
  const fleetProblems = tag === null ? [] : checkFleetVersion(tag, major === "0" ? Number(minor) : Infinity);
  const fleet = {
    version: tag,
    isSupported: tag === null ? null : fleetProblems.length === 0,
    checkinIntervalMs: config.checkinIntervalMs,
  };
  return { kubernetes, fleet, fleetNamespace: config.namespace, findings: [...kubernetesFindings, ...fleetProblems] };
}

function checkFleetVersion(version: string, minor: number): readonly DoctorFinding[] {
  const { oldest, newest } = fleetMinors;
  const range = `Signalman supports Fleet 0.${oldest} to 0.${newest}`;
  if (minor < oldest) return [createUnsupportedFinding("error", `Fleet ${version} is too old: ${range}. Upgrade Fleet.`)];
  return minor > newest
    ? [createUnsupportedFinding("warning", `Fleet ${version} is newer than the supported versions: ${range}.`)]
    : [];
}

function createUnsupportedFinding(severity: DoctorFinding["severity"], message: string): DoctorFinding {
  return { severity, code: "UnsupportedVersion", message, commands: [] };
}

async function readFleetConfig(reader: UserReader): Promise<OrForbidden<(FleetConfig & { namespace: string }) | null>> {
  const { name, namespaces } = fleetConfigMap;
  const found = await Promise.all(namespaces.map((namespace) => reader.get(resources.configMaps, { namespace, name })));
  const configMap = found.find((it) => it !== null && it !== forbidden);
  if (configMap === undefined) return found[0] === forbidden ? forbidden : null;
  return { ...parseFleetConfig(toObject(configMap)), namespace: namespaces[found.indexOf(configMap)] ?? "" };
}
