import { durationMsOf, nameOf, objectOf, parseJson } from "../../core/fleet/raw-value.ts";
import { limits } from "../../core/limits.ts";
import { type OrForbidden, type UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import { readVersion } from "../../kubernetes/requirements.ts";
import { resources } from "../../kubernetes/resources.ts";
import { type Finding, notChecked } from "./finding.ts";

/** The minor versions of Fleet 0 that the recordings cover. The README names the same. */
export const fleetMinors = { oldest: 13, newest: 16 };

/** Fleet's chart writes this ConfigMap. Rancher uses the first namespace, and older installs the second. */
const fleetConfig = { name: "fleet-controller", namespaces: ["cattle-fleet-system", "fleet-system"] };

export interface Version {
  /** null if it is not known. */
  readonly version: string | null;
  readonly isSupported: boolean | null;
}

export interface Versions {
  readonly kubernetes: Version;
  /** `checkinIntervalMs` is null if it is not known. */
  readonly fleet: Version & { readonly checkinIntervalMs: number | null };
  /** Where Fleet's controller runs; "" if that is not known. */
  readonly fleetNamespace: string;
  readonly findings: readonly Finding[];
}

export async function readVersions(reader: UserReader): Promise<Versions> {
  const [{ version, complaint }, config] = await Promise.all([
    readVersion(reader.client, reader.signal),
    readFleetConfig(reader),
  ]);
  const kubernetes = { version: version || null, isSupported: version === "" ? null : complaint === "" };
  const ofKubernetes: readonly Finding[] = complaint === "" ? [] : [unsupported("error", complaint)];
  if (config === forbidden || config === null) {
    const unread = notChecked("Fleet's version and check-in interval", `get Fleet's ConfigMap ${fleetConfig.name}`);
    const fleet = { version: null, isSupported: null, checkinIntervalMs: null };
    return { kubernetes, fleet, fleetNamespace: "", findings: [...ofKubernetes, ...(config === null ? [] : [unread])] };
  }
  const [, tag = null, major, minor] = /:(v?(\d+)\.(\d+)\.[\w.+-]+)(?:@.*)?$/.exec(config.agentImage) ?? [];
  const ofFleet = tag === null ? [] : fleetFindings(tag, major === "0" ? Number(minor) : Infinity);
  const fleet = {
    version: tag,
    isSupported: tag === null ? null : ofFleet.length === 0,
    checkinIntervalMs: config.checkinIntervalMs,
  };
  return { kubernetes, fleet, fleetNamespace: config.namespace, findings: [...ofKubernetes, ...ofFleet] };
}

function fleetFindings(version: string, minor: number): readonly Finding[] {
  const { oldest, newest } = fleetMinors;
  const range = `Signalman supports Fleet 0.${oldest} to 0.${newest}`;
  if (minor < oldest) return [unsupported("error", `Fleet ${version} is too old: ${range}. Upgrade Fleet.`)];
  return minor > newest ? [unsupported("warning", `Fleet ${version} is newer than the supported versions: ${range}.`)] : [];
}

function unsupported(severity: Finding["severity"], message: string): Finding {
  return { severity, code: "UnsupportedVersion", message, commands: [] };
}

async function readFleetConfig(
  reader: UserReader,
): Promise<OrForbidden<{ namespace: string; agentImage: string; checkinIntervalMs: number } | null>> {
  const { name, namespaces } = fleetConfig;
  const found = await Promise.all(namespaces.map((namespace) => reader.get(resources.configMaps, { namespace, name })));
  const configMap = found.find((it) => it !== null && it !== forbidden);
  if (configMap === undefined) return found[0] === forbidden ? forbidden : null;
  const text = objectOf(objectOf(configMap)["data"])["config"];
  const { agentImage, agentCheckinInterval } = objectOf(typeof text === "string" ? parseJson(text) : null);
  return {
    namespace: namespaces[found.indexOf(configMap)] ?? "",
    agentImage: nameOf(agentImage),
    checkinIntervalMs: durationMsOf(agentCheckinInterval) || limits.checkinIntervalDefaultMs,
  };
}
