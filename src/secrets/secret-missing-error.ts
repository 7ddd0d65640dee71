import type { SecretReference } from "../core/notification/rule.ts";

/**
 * Why a Secret cannot be read.
 * - absent, noKey: the Secret, or its key, does not exist.
 * - unlabelled: it does not have the label that allows Signalman to use it.
 * - reserved: it contains a cluster's own credentials or values.
 * - outOfReach: Signalman's ServiceAccount may not read it.
 */
export type SecretProblem = "absent" | "noKey" | "unlabelled" | "reserved" | "outOfReach";

export interface SecretFinding {
  readonly problem: SecretProblem;
  /** The text that follows the Secret's name. It ends with the remedy. */
  readonly text: string;
}

/** A Secret or a key that a destination needs does not exist, or is not for Signalman. The message never contains a value. */
export class SecretMissingError extends Error {
  override readonly name = "SecretMissingError";
  readonly code = "SecretMissing";
  readonly finding: SecretFinding;

  constructor({ namespace, name, key }: SecretReference, finding: SecretFinding = createAbsentFinding(key)) {
    super(`Secret ${namespace}/${name} ${finding.text}; Signalman checks again within a minute.`);
    this.finding = finding;
  }
}

export function createForbiddenFinding(namespace: string): SecretFinding {
  const text = `cannot be read. Grant "get" on it to Signalman's ServiceAccount: with Helm, add ${namespace} to secrets.namespaces`;
  return { problem: "outOfReach", text };
}

/** Replaces the advice to label a Secret that Fleet uses. */
export const fleetCredentialFinding: SecretFinding = {
  problem: "reserved",
  text: "contains the credentials of a GitRepo or HelmOp. Use a dedicated Secret for this destination",
};

function createAbsentFinding(key: string): SecretFinding {
  return { problem: "absent", text: `does not exist. Create it with the key "${key}"` };
}
