import { conditionOf } from "./fleet-conditions.ts";
import type { BundleDeploymentStatus } from "./fleet-model.ts";

/** Fleet's states of one BundleDeployment (fleet-facts §2.1). */
export type DeploymentState = "ErrApplied" | "WaitApplied" | "Modified" | "OutOfSync" | "Pending" | "NotReady" | "Ready";

/** Worst first (fleet-facts §2.1). */
const ranking: readonly DeploymentState[] = [
  "ErrApplied",
  "WaitApplied",
  "Modified",
  "OutOfSync",
  "Pending",
  "NotReady",
  "Ready",
];

/** The names of the states' counts in a summary. */
const countNames = {
  ErrApplied: "errApplied",
  WaitApplied: "waitApplied",
  Modified: "modified",
  OutOfSync: "outOfSync",
  Pending: "pending",
  NotReady: "notReady",
  Ready: "ready",
} as const satisfies Readonly<Record<DeploymentState, string>>;

/** The two IDs from which a state is derived, in addition to the status. */
export interface WantedIds {
  readonly deploymentID: string;
  readonly stagedDeploymentID: string;
}

/** As Fleet's GetDeploymentState. */
export function deploymentState(
  { deploymentID, stagedDeploymentID }: WantedIds,
  status: BundleDeploymentStatus,
): DeploymentState {
  if (status.appliedDeploymentID !== deploymentID) {
    return conditionOf(status.conditions, "Deployed")?.status === "False" ? "ErrApplied" : "WaitApplied";
  }
  if (status.ready !== true) return "NotReady";
  if (deploymentID !== stagedDeploymentID) return "OutOfSync";
  return status.nonModified === true ? "Ready" : "Modified";
}

/** One line of a summary: a cluster of a Bundle, or a bundle of a GitRepo. */
export interface SummaryItem {
  /** The name in messages: `Cluster fleet-default/d1`, `Bundle shop-web`. */
  readonly title: string;
  readonly name: string;
  readonly state: DeploymentState;
  readonly status: BundleDeploymentStatus | null;
}

/** Builds `status.summary`. Zero counts are omitted, except `ready`. It lists at most ten items that are not ready. */
export function summaryOf(items: readonly SummaryItem[]): Record<string, unknown> {
  const summary: Record<string, unknown> = { desiredReady: items.length, ready: 0 };
  for (const { state } of items) {
    const name = countNames[state];
    summary[name] = Number(summary[name] ?? 0) + 1;
  }
  const notReady = items.filter(({ state }) => state !== "Ready").slice(0, 10);
  if (notReady.length > 0) summary["nonReadyResources"] = notReady.map(nonReadyResource);
  return summary;
}

function nonReadyResource({ name, state, status }: SummaryItem): Record<string, unknown> {
  const message = errorOf(status);
  return {
    bundleState: state,
    ...(message === "" ? {} : { message }),
    name,
    ...(status?.["modifiedStatus"] === undefined ? {} : { modifiedStatus: status["modifiedStatus"] }),
    ...(status?.["nonReadyStatus"] === undefined ? {} : { nonReadyStatus: status["nonReadyStatus"] }),
  };
}

/** The agent's apply error; "" if there is none. */
export function errorOf(status: BundleDeploymentStatus | null): string {
  const deployed = conditionOf(status?.conditions, "Deployed");
  return deployed?.status === "False" ? (deployed.message ?? "") : "";
}

/** The problem of the deployed resources, from the Ready condition; "" if there is none. */
function resourceProblem(status: BundleDeploymentStatus | null): string {
  const ready = conditionOf(status?.conditions, "Ready");
  return ready?.status === "False" ? (ready.message ?? "") : "";
}

/**
 * The message of an aggregated Ready condition, such as `WaitApplied(2) [Cluster fleet-default/d1]; …`. Each state has one part,
 * which names its first item. The resources' problems follow. "" if everything is ready.
 */
export function readyMessage(items: readonly SummaryItem[]): string {
  const parts = ranking.toSorted().flatMap((state) => {
    const [first, ...others] = items.filter((item) => item.state === state);
    if (first === undefined || state === "Ready") return [];
    const error = errorOf(first.status);
    return [`${state}(${others.length + 1}) [${first.title}${error === "" ? "" : `: ${error}`}]`];
  });
  const problems = items
    .filter(({ state }) => state === "Modified" || state === "NotReady")
    .map(({ status }) => resourceProblem(status))
    .filter((text) => text !== "");
  return [...parts, ...new Set(problems)].join("; ");
}

/** The worst state; "Ready" if there is none. */
export function worstState(items: readonly SummaryItem[]): DeploymentState {
  return ranking.find((state) => items.some((item) => item.state === state)) ?? "Ready";
}

/** Builds `status.resourceCounts`: the sums over BundleDeployments, including zeros. */
export function resourceCounts(statuses: readonly (BundleDeploymentStatus | null)[]): Record<string, number> {
  const total: Record<string, number> = {
    desiredReady: 0,
    missing: 0,
    modified: 0,
    notReady: 0,
    orphaned: 0,
    ready: 0,
    unknown: 0,
    waitApplied: 0,
  };
  for (const status of statuses) {
    const counts = status?.["resourceCounts"] as Readonly<Record<string, number>> | undefined;
    for (const [name, count] of Object.entries(counts ?? {})) total[name] = (total[name] ?? 0) + count;
  }
  return total;
}
