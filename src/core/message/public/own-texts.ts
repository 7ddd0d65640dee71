import { reasonCodes } from "../../verdict/reasons/reason-codes.ts";

// Signalman's own explanations are stored in the same fields as Fleet's errors. The allowlist does not know their words, so they
// are listed here. A text that is missing from these lists is only withheld without need.

const { raw } = String;
const name = raw`[a-z0-9][-a-z0-9.]{0,252}`;
/** Where an error could have a server's name or address instead, a name may have no dot. */
const label = raw`[a-z0-9][-a-z0-9]{0,252}`;
const names = raw`${label}(?:, ${label}){0,9}`;
const resource = raw`[A-Z]\w{1,62} (?:${name}/)?${name}`;
const overdue = Object.values(reasonCodes)
  .map((it) => it.overdue.replaceAll(/[$()*+.?[\\\]^{|}]/g, raw`\$&`))
  .join("|");

/** What `serializeCause` and a row put before an error, apart from the name of a bundle. */
export const ownPrefix = new RegExp(
  raw`^(?:${[
    raw`(?:${overdue})(?: \((?:bundle ${name}|cluster [-\w.]{1,253}|, ){1,3}\))?(?:: |$)`,
    raw`Fleet uninstalled ${names}(?: and \d+ more)? before this error:\s`,
    raw`on ${label}, `,
    raw`not ready(?: since \d\d:\d\d UTC)?: `,
    "last error, from before this commit: ",
  ].join("|")})*`,
);

/** The causes that Signalman words itself. They have only names of resources, bundles, clusters and partitions. */
export const ownCause = new RegExp(
  raw`^(?:${[
    raw`(?:may be )?(?:a cluster is )?held back (?:behind partition [-\w. ]{1,100}|because [-\w.]{1,253} failed|by the rolloutStrategy)`,
    "(?:may be )?(?:a cluster is )?in no partition of the rolloutStrategy",
    raw`last check-in at \d\d:\d\d UTC on \d\d \w{3}|its agent has never checked in`,
    raw`waiting for (?:${names}|Helm values|another bundle)|outside the schedule|live resources differ`,
    raw`dependsOn: bundle ${name} does not exist on the cluster`,
    "the cluster has not picked up the change or is still installing it",
    "Fleet's controller may be down",
    raw`This is only a test\.`,
    raw`its Bundle was deleted, (?:although it is still in git|and Fleet no longer manages its resources)\. To restore it, use Force Update or push a commit`,
    raw`${resource}: a broken Pod may be blocking the update; delete the Pod`,
    raw`${resource} is missing: drop its ttlSecondsAfterFinished, or make it a Helm hook`,
  ].join("|")})$`,
);

/** The words of core/workloads that the allowlist does not know. */
export const podCauseWords: ReadonlySet<string> = new Set(
  `
  according anti-affinity attach built cordoned crashes devices disk enough exit exited exiting fits forbids free full gpus hostport
  image's imagepullpolicy include inspect kubelet's layer little meets node's platform pods' poststart preempted reach registry's
  runasnonroot schedulable signature spread they topology trusted working
  `
    .trim()
    .split(/\s+/),
);
