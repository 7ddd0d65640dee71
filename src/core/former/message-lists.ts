import type { Message, NamedPullRequest } from "../message/message.ts";

/** The lists of pull requests that a message had before there was a ledger. */
export interface FormerLists {
  readonly arrivedPullRequests?: readonly NamedPullRequest[] | undefined;
  readonly departed?: { commit: string; isSwitched?: boolean | undefined; pullRequests: readonly NamedPullRequest[] } | undefined;
  readonly reverts?: readonly { pullRequest?: NamedPullRequest | null | undefined; byName: string }[] | undefined;
}

/** The message with these pull requests in `alsoConcerned`, each with the state that its list stood for. */
export function withFormerLists(message: Message, { arrivedPullRequests = [], departed, reverts = [] }: FormerLists): Message {
  const { key, clusters } = message.rollout;
  const at = { commit: key.commit, ms: message.createdMs, ready: clusters.ready, total: clusters.total };
  const departure = { from: departed?.commit ?? "", how: departed?.isSwitched ? "switch" : "rewrite" } as const;
  const alsoConcerned = [
    ...arrivedPullRequests.map((it) => ({ ...it, state: { ...at, word: "deployed" } })),
    ...(departed?.pullRequests ?? []).map((it) => ({ ...it, state: { ...at, word: "rolledBack", departure } })),
    ...reverts.flatMap((it) =>
      it.pullRequest ? [{ ...it.pullRequest, state: { ...at, word: "reverted", by: [it.byName] } }] : [],
    ),
  ].map((it) => ({ ...it, impact: it.impact ?? "own" }) as NamedPullRequest);
  return alsoConcerned.length === 0 ? message : { ...message, alsoConcerned };
}
