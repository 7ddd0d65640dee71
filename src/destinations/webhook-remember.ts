import type { FollowUp } from "../core/destination/kinds/webhook-config.ts";
import { parseJsonOrText } from "../core/fleet/raw-value.ts";
import type { RememberedValues } from "../core/message/webhook/webhook-thread.ts";
import type { HttpResponse } from "../http/request.ts";
import { getCompiledExpression } from "./webhook-response.ts";
import { maskKnownSecrets } from "./mask-secrets.ts";

/** Ids and names of channels are short, and every value is stored with its stream. */
const valueMax = 200;

export type RememberResult =
  | { readonly kind: "remembered"; readonly remembered: RememberedValues }
  /** `reason` never quotes the response. */
  | { readonly kind: "unusable"; readonly reason: string };

/**
 * Extracts the values of `webhook.remember` from the response to a first request. `secrets` are all those that the request used.
 */
export function extractRememberedValues(followUp: FollowUp, response: HttpResponse, secrets: Iterable<string>): RememberResult {
  if (response.unreadableReason !== undefined && Object.keys(followUp.remember).length > 0)
    return { kind: "unusable", reason: response.unreadableReason };
  const answer = parseJsonOrText(response.body);
  const remembered: Record<string, string> = {};
  for (const [name, source] of Object.entries(followUp.remember)) {
    const value = response.isAssumed === true ? `remembered-${name}` : getCompiledExpression(followUp, source).read({ answer });
    const problem = value === undefined ? explainMissingValue(response) : validateValue(value, secrets);
    if (problem !== "") return { kind: "unusable", reason: `webhook.remember.${name} (${source}) ${problem}` };
    remembered[name] = String(value);
  }
  return { kind: "remembered", remembered };
}

function explainMissingValue({ body, isIncomplete }: HttpResponse): string {
  if (isIncomplete === true) return "is missing, because the response body is incomplete";
  return body === "" ? "is missing, because the response has no body" : "is not in the response";
}

/** Why a value cannot be stored; "" if it can. A value is never truncated, because half an id identifies another message. */
function validateValue(value: unknown, secrets: Iterable<string>): string {
  if (typeof value === "bigint") return Number.isSafeInteger(Number(value)) ? "" : "is a number too large to be read exactly";
  if (typeof value !== "string") return "is not a string or an integer";
  if (/^\.{0,2}$/.test(value)) return "is empty or contains only dots";
  if (value.length > valueMax) return `has more than ${valueMax} characters`;
  if (/\p{Cc}/u.test(value) || !value.isWellFormed()) return "contains non-printable characters";
  return maskKnownSecrets(value, secrets) === value ? "" : "contains a value from a Secret, which is never stored";
}
