import { formatNameList } from "../../core/message/sentences/names.ts";
import { type Install, readInstalls } from "../../kubernetes/install/read-install.ts";
import { type OrForbidden, type UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import { resources } from "../../kubernetes/resources.ts";
import { type DoctorFinding, createNotCheckedFinding } from "./finding.ts";

export const defaultInstallNamespace = "signalman";

export interface InstallChoice {
  /** null if there is none. `forbidden` if it is unknown, and then a finding gives the reason. */
  readonly install: OrForbidden<Install | null>;
  readonly findings: readonly DoctorFinding[];
  /** True if the user must name the install. */
  readonly isAmbiguous: boolean;
}

const uncheckedSubject = "Signalman's settings, grants and permissions";

/**
 * Finds the install that remedies may change, and that may get the GitHub App's keys. Whoever may create a Deployment can give it
 * Signalman's label, and can write a Lease too. So without `namespace`, an install counts only if it is the only one, and is in the
 * default namespace or has a permission that only a cluster admin can grant.
 */
export async function chooseInstall(reader: UserReader, namespace: string): Promise<InstallChoice> {
  const installs = await readInstalls(reader, namespace);
  if (installs === forbidden)
    return { install: forbidden, findings: [createNotCheckedFinding(uncheckedSubject, "list Deployments")], isAmbiguous: false };
  const [install = null, ...others] = installs;
  const isTrusted = async (it: Install) =>
    it.namespace === (namespace || defaultInstallNamespace) ||
    (await it.permissions.allows({ verb: "update", resource: resources.deliveries, namespace: "" })) === true;
  if (install === null || (others.length === 0 && (await isTrusted(install))))
    return { install, findings: [], isAmbiguous: false };
  const candidates = installs.map((it) => it.namespace).sort();
  const message =
    `${uncheckedSubject}: found a Deployment with Signalman's label in ${formatNameList(candidates, 0, Infinity)}. ` +
    "Anyone who can create a Deployment can set that label, so specify the namespace of your installation with --signalman-namespace.";
  return {
    install: forbidden,
    findings: [{ severity: "notChecked", code: "InstallNotChosen", message, commands: [] }],
    isAmbiguous: true,
  };
}
