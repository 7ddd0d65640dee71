import type { Message, NamedPullRequest } from "../message/message.ts";

/** The lists of pull requests that a message had before there was a ledger. */
export interface LegacyPullRequestLists {
  readonly arrivedPullRequests?: readonly NamedPullRequest[] | undefined;
  readonly departed?: { commit: string; isSwitched?: boolean | undefined; pullRequests: readonly NamedPullRequest[] } | undefined;
  readonly reverts?: readonly { pullRequest?: NamedPullRequest | null | undefined; byName: string }[] | undefined;
}

/** Adds these pull requests to the message's `alsoAffected`, each with the state that its list implied. */
export function migrateLegacyLists(
  message: Message,
  { arrivedPullRequests = [], departed, reverts = [] }: LegacyPullRequestLists,
): Message {
  const { key, clusters } = message.rollout;
  const base = { commit: key.commit, ms: message.createdMs, ready: clusters.ready, total: clusters.total };
  const rollback = { from: departed?.commit ?? "", how: departed?.isSwitched ? "switch" : "rewrite" } as const;
  const alsoAffected = [
    ...arrivedPullRequests.map((it) => ({ ...it, state: { ...base, status: "deployed" } })),
    ...(departed?.pullRequests ?? []).map((it) => ({ ...it, state: { ...base, status: "rolledBack", rollback } })),
    ...reverts.flatMap((it) =>
      it.pullRequest ? [{ ...it.pullRequest, state: { ...base, status: "reverted", by: [it.byName] } }] : [],
    ),
  ].map((it) => ({ ...it, impact: it.impact ?? "own" }) as NamedPullRequest);
  return alsoAffected.length === 0 ? message : { ...message, alsoAffected };
}
