import { streamKey } from "../../delivery/stream/stream.ts";
import type { ClusterRecord } from "../../fleet/record.ts";
import type { ClusterReceiver } from "../../notification/resolving/rules-of-family.ts";
import type { Rule } from "../../notification/rule.ts";
import type { CoreState } from "../../state/core-state.ts";
import { watchIdentity } from "./news-identity.ts";

/**
 * The receivers of a namespace's clusters, in one list for each destination. Here `override` names the receiver's streams. It is ""
 * for a destination's first receiver, whose streams so outlive a renamed override, unless that receiver already has its own.
 */
export function receiversIn({ notifications, delivery }: CoreState, namespace: string): readonly (readonly ClusterReceiver[])[] {
  const hasOwnStreams = ({ rules, override }: ClusterReceiver) =>
    rules.some((it) => delivery.streams.has(streamKey(watchIdentity(it, namespace, override))));
  return notifications.resolution
    .clusterReceiversOf(namespace)
    .map((receivers) => receivers.map((it, index) => (index > 0 || hasOwnStreams(it) ? it : { ...it, override: "" })));
}

/** The rule of the target that has the cluster. */
export function ruleOn(
  { clusterClaims, inventory }: CoreState,
  { rules, cluster }: { readonly rules: readonly Rule[]; readonly cluster: ClusterRecord },
  now: number,
): Rule | undefined {
  return rules.find((it) => it.target === clusterClaims.targetOf(it.targets, { cluster, inventory }, now));
}
