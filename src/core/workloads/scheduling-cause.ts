import type { PodFinding, FindingFormatter, MessagePattern } from "./finding.ts";

const noCapacity = /^(?:Insufficient |Too many pods)/;
const taint = /had (?:untolerated )?taint/;
const namedTaint = /had (?:untolerated )?taint \{/;
const cordon = /were unschedulable/;
/** A node that has just joined has one of these taints for a while. */
const newNode = /had (?:untolerated )?taint \{[^}:]{0,253}(?:not-ready|uninitialized|unregistered)|were not ready/;

/** What stops a Pod before the scheduler looks at any node. */
const preFilterErrors: readonly MessagePattern[] = [
  [/unbound (?:immediate )?PersistentVolumeClaims|waiting for ephemeral volume controller/, "waiting for a volume", "slow"],
  [/persistentvolumeclaim "\S+" not found/, "its PersistentVolumeClaim is missing"],
  [/persistentvolumeclaim "\S+" is being deleted/, "its PersistentVolumeClaim is being deleted"],
  [/bound to non-existent (?:pv|persistentvolume)|persistentvolume "\S+" not found/, "its PersistentVolume is missing"],
  [/no nodes available to schedule pods/, "waiting for a node", "slow"],
];

/**
 * The scheduler reports the first filter that rejected each node. The filters are listed here from the last to the first, so the
 * first match is about the nodes that came closest to fitting. Each text continues a sentence that begins with "no node".
 */
const filters: readonly MessagePattern[] = [
  [/cannot allocate all claims/, "has the devices that it claims"],
  [/pod (?:anti-)?affinity|pods anti-affinity/, "meets the Pods' affinity or anti-affinity"],
  [/topology spread/, "fits its topology spread"],
  [/volume node affinity conflict|PersistentVolume's node affinity|no available volume zone/, "can reach its volume"],
  [/available persistent volumes to bind/, "has a volume for its PersistentVolumeClaim"],
  [/enough free storage/, "has enough storage for its volume"],
  [/max volume count/, "can attach another volume"],
  [/ReadWriteOncePod|no available disk/, "can use its volume, which another Pod is using"],
  [noCapacity, "has capacity for it"],
  [/free ports/, "has its hostPort free"],
  [/Pod's node affinity|match node selector/, "matches its selector or affinity"],
  [newNode, "is ready yet, according to its taints", "slow"],
  [taint, "has only taints that it tolerates"],
  [cordon, "is schedulable: they are cordoned"],
  // A Pod that is meant for one node, as a DaemonSet's is, rules out all others first.
  [/satisfy plugin\(s\) \[NodeAffinity\]|filtered out by the prefilter|match the requested/, "matches its selector or affinity"],
];

const resourceNames: readonly MessagePattern[] = [
  [/^Insufficient cpu\b/, "CPU"],
  [/^Insufficient memory\b/, "memory"],
  [/^Insufficient ephemeral-storage\b/, "ephemeral storage"],
  [/^Insufficient \S+\/gpu\b/, "GPUs"],
];

/** Why the scheduler finds no node. The scheduler's message is never quoted, because it names taints and claims. */
export function diagnoseScheduling(message: string, { subject }: FindingFormatter): PodFinding {
  // The text after "preemption" is dropped. It describes the nodes as they would be after evicting some Pods.
  const [own = ""] = message.split(/\bpreemption: /);
  const [, phrase, kind = "scheduling"] = preFilterErrors.find(([pattern]) => pattern.test(own)) ?? [];
  const found = phrase === undefined ? describeClosestFit(splitClauses(own)) : { kind, text: phrase };
  return { ...found, text: `${subject}: ${found.text}` };
}

/** `0/5 nodes are available: 2 Insufficient cpu, 3 node(s) were unschedulable.` has two clauses. */
function splitClauses(message: string): readonly string[] {
  return message.replace(/^[^]*?nodes are available: (?:\d+ )?/, "").split(/[,.] \d+ /);
}

function describeClosestFit(clauses: readonly string[]): PodFinding {
  const has = (pattern: RegExp) => clauses.some((it) => pattern.test(it));
  const found = filters.find(([pattern]) => has(pattern));
  // An unknown reason comes from a plugin, and plugins run last. The nodes with that reason came closest to fitting, so no other
  // reason may be named.
  if (found === undefined || !clauses.every((it) => filters.some(([pattern]) => pattern.test(it))))
    return { kind: "scheduling", text: "no node can run it" };
  const [pattern, phrase, defaultKind = "scheduling"] = found;
  // Newer schedulers name no taint (kubernetes#134740), so the taint may belong to a node that has just joined.
  const kind = pattern === taint && !has(namedTaint) ? "slow" : defaultKind;
  if (pattern === noCapacity) return { kind, text: `no node ${describeShortage(clauses) ?? phrase}` };
  // The control plane's taint is always there, so it must not hide that the other nodes are cordoned.
  if (pattern === taint && has(cordon)) return { kind, text: "each node is cordoned, or has a taint that it does not tolerate" };
  // The later filters did not run on a full node, so that node might pass them.
  return { kind, text: `no node ${has(noCapacity) ? "with capacity " : ""}${phrase}` };
}

/**
 * Names the insufficient resources, as in "has enough CPU and memory". Undefined if one of them is not in `resourceNames`,
 * because the text would then give only half of the cause.
 */
function describeShortage(clauses: readonly string[]): string | undefined {
  const shortages = clauses.filter((it) => noCapacity.test(it));
  const names = resourceNames.filter(([pattern]) => shortages.some((it) => pattern.test(it))).map(([, name]) => name);
  return names.length === shortages.length ? `has enough ${names.join(" and ")}` : undefined;
}
