import { getAccountKey } from "../core/destination/account.ts";
import type { Rule } from "../core/notification/rule.ts";

/**
 * Identifies a rule's account; "" for Signalman's own. Each account has its own slots, because it may not be allowed to
 * edit the comments and check runs of another account.
 */
export function getWriterKey({ account }: Pick<Rule, "account">): string {
  return account === null ? "" : getAccountKey(account);
}
