import type { SecretNeed } from "../core/state/secret-needs.ts";
import type { SecretResults, SecretCheck } from "../core/state/secret-checks.ts";
import { readAccount } from "../hosts/shared/read-account.ts";
import { SecretMissingError } from "../secrets/secret-missing-error.ts";
import { UnusableSecretError } from "../secrets/unusable-secret-error.ts";
import { type SecretSource, ValidatingSecretReader } from "../secrets/secret-reader.ts";
import { formatHostError } from "../hosts/shared/request-errors.ts";
import { readWebhookSecrets } from "../destinations/webhook-secrets.ts";

/** Reads the needed Secrets as a message would, but sends nothing. Throws the error that the message would fail with. */
export async function verifySecrets(need: SecretNeed, source: SecretSource, signal: AbortSignal): Promise<void> {
  const secrets = new ValidatingSecretReader(source, signal);
  await ("account" in need ? readAccount(need.account, secrets) : readWebhookSecrets(need.webhook, secrets));
}

/**
 * Checks the needs one after the other, and returns a result for each. Once `signal` is aborted, the rest are unknown. Never
 * rejects.
 */
export async function checkSecrets(
  needs: readonly SecretNeed[],
  source: SecretSource,
  signal: AbortSignal,
): Promise<SecretResults> {
  const results = new Map<string, SecretCheck>();
  for (const need of needs) {
    try {
      signal.throwIfAborted();
      await verifySecrets(need, source, signal);
      results.set(need.key, { kind: "usable" });
    } catch (error) {
      const isSecretError = error instanceof SecretMissingError || error instanceof UnusableSecretError;
      results.set(need.key, isSecretError ? { kind: "unusable", reason: error.message } : toUnknownSecretCheck(error));
    }
  }
  return results;
}

export function toUnknownSecretCheck(error: unknown): SecretCheck {
  return { kind: "unknown", reason: `A Secret could not be read: ${formatHostError(error)}.` };
}
