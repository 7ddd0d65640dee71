import type { SecretNeed } from "../core/state/secret-needs.ts";
import type { SecretAnswers, SecretCheck } from "../core/state/secret-checks.ts";
import { readAccount } from "../hosts/shared/read-account.ts";
import { SecretMissingError } from "../secrets/secret-missing-error.ts";
import { UnusableSecretError } from "../secrets/unusable-secret-error.ts";
import { type SecretSource, UsableSecrets } from "../secrets/usable-secrets.ts";
import { errorText } from "../hosts/shared/unanswered.ts";
import { readWebhookSecrets } from "../destinations/webhook-secrets.ts";

/** Reads a need's Secrets as a message does, and sends nothing. Throws what the message would fail with. */
export async function trySecrets(need: SecretNeed, source: SecretSource, signal: AbortSignal): Promise<void> {
  const secrets = new UsableSecrets(source, signal);
  await ("account" in need ? readAccount(need.account, secrets) : readWebhookSecrets(need.webhook, secrets));
}

/** Tries the needs one after the other, and gives each an answer. After `signal` has ended, the rest is unknown. Never rejects. */
export async function checkSecrets(
  needs: readonly SecretNeed[],
  source: SecretSource,
  signal: AbortSignal,
): Promise<SecretAnswers> {
  const answers = new Map<string, SecretCheck>();
  for (const need of needs) {
    try {
      signal.throwIfAborted();
      await trySecrets(need, source, signal);
      answers.set(need.key, { kind: "usable" });
    } catch (error) {
      const isOfSecret = error instanceof SecretMissingError || error instanceof UnusableSecretError;
      answers.set(need.key, isOfSecret ? { kind: "unusable", reason: error.message } : unanswered(error));
    }
  }
  return answers;
}

export function unanswered(error: unknown): SecretCheck {
  return { kind: "unknown", reason: `A Secret could not be read: ${errorText(error)}.` };
}
