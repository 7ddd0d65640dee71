import { isPlatformNamespace } from "../../core/fleet/platform-namespace.ts";
import type { SecretReference } from "../../core/notification/rule.ts";
import { hasStatus } from "../../kubernetes/kubernetes-error.ts";
import type { SecretReader } from "../../kubernetes/secret-reader.ts";
import {
  type SecretProblem,
  SecretMissingError,
  createForbiddenFinding,
  fleetCredentialFinding,
} from "../../secrets/secret-missing-error.ts";
import { formatLabelAdvice } from "../../secrets/secret-policy.ts";

/** The problems that would reveal to a tenant that a Secret exists which it may not use, and what that Secret contains. */
const revealingProblems: ReadonlySet<SecretProblem> = new Set(["absent", "unlabelled", "reserved"]);

/**
 * Reads Secrets with Signalman's own account. The errors are shown to the author of a Notification, who may have no permission to
 * read Secrets. So in a tenant's namespace, a Secret that may not be used has the same error as one that does not exist.
 */
export function createSecretResolver(
  reader: Pick<SecretReader, "read">,
  ownNamespace: string,
  isFleetCredential: (reference: SecretReference) => boolean,
): (reference: SecretReference) => Promise<string> {
  return async (reference) => {
    const { namespace, key } = reference;
    try {
      return await reader.read(reference);
    } catch (error) {
      if (hasStatus(error, 403)) throw new SecretMissingError(reference, createForbiddenFinding(namespace));
      if (!(error instanceof SecretMissingError) || !revealingProblems.has(error.finding.problem)) throw error;
      if (isFleetCredential(reference)) throw new SecretMissingError(reference, fleetCredentialFinding);
      if (isPlatformNamespace(namespace) || namespace === ownNamespace) throw error;
      const remedy = `It needs the key "${key}". ${formatLabelAdvice(reference)}`;
      throw new SecretMissingError(reference, {
        problem: "absent",
        text: `does not exist, or is not labeled for use by Signalman. ${remedy}`,
      });
    }
  };
}
