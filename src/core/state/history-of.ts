import type { StreamState } from "../delivery/stream/stream.ts";
import { isOnHost } from "../destination/kinds.ts";
import type { History } from "../history/history.ts";
import { isOfTenant } from "../notification/resolving/repository-policy.ts";
import type { Rule } from "../notification/rule.ts";
import type { CoreState } from "./core-state.ts";

/** Who reads history: the namespace of a GitRepo, and the rule if the history is read for one. */
export interface ReaderOfHistory {
  readonly namespace: string;
  readonly rule?: Rule | null;
}

export function historyOf(state: CoreState, reader: ReaderOfHistory): History {
  return state.histories.of(tenantOf(state, reader));
}

export function historyOfStream(state: CoreState, { identity, rule }: StreamState): History {
  return historyOf(state, { namespace: identity.gitRepoNamespace, rule });
}

/**
 * The namespace whose own history the reader gets; "" for the shared history. What is written with an account of the platform
 * never rests on a tenant's server: it can be a comment that has the rows of other namespaces too.
 */
export function tenantOf({ histories }: CoreState, { namespace, rule = null }: ReaderOfHistory): string {
  if (!histories.isApart(namespace)) return "";
  return rule === null || !isOnHost(rule.config) || isOfTenant(rule.account, namespace) ? namespace : "";
}
