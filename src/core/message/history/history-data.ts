import { toShortHash } from "../../fleet/short-hash.ts";
import type { Version } from "../../fleet/version.ts";
import type { PullRequest } from "../../git/relation.ts";
import { limits } from "../../limits.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { Failure } from "../../verdict/failures/failure.ts";
import type { BundlesReport } from "./bundles-report.ts";
import { formatErrorBlock } from "../errors/error-text.ts";
import { formatNameList } from "../sentences/names.ts";
import type { HistoryCluster } from "./placement.ts";

/** Enough for two of Fleet's error messages at the maximum length that Signalman keeps. */
const errorMax = 2 * limits.conditionMessageMax + 400;

/** The ledger's data for a history, in addition to the message's pull requests. A push is a pull request with the number 0. */
export interface HistoryLandings {
  readonly pushes?: readonly (PullRequest & Pick<Entry, "impact" | "state">)[] | undefined;
  /** The newest landing that changed the target. Absent if it is not known, or the commit changed nothing. */
  readonly lastChange?: PullRequest | undefined;
  /** When the pull requests were merged, by merge commit. */
  readonly mergedMs?: Readonly<Record<string, number>> | undefined;
  /** See `PastRollout.isCommitIdle`. */
  readonly isCommitIdle?: true | undefined;
  /** The landings that Fleet has not applied because its Job failed, oldest first. Never stored. */
  readonly unapplied?: readonly PullRequest[] | undefined;
}

/** The fields that a message has only for the destination `history`. */
export interface HistoryData extends HistoryLandings {
  /** Whether the commit itself changed the target. Absent until Fleet's objects show that. */
  readonly change?: "some" | "none" | undefined;
  /** The title and author of the commit that Fleet has now. After a rollback, that is not the message's commit. */
  readonly title: string;
  readonly author: string;
  /** Fleet's messages about the failure. The rest of the message has only their causes. */
  readonly error: string;
  /** With a success: when the commit was first evaluated as deployed. The message may have waited for the git host since then. */
  readonly readyMs?: number | undefined;
  /** Set if the git host could not list the pull requests. */
  readonly mayLackPullRequests?: true | undefined;
  /** The commit at which the ledger began, if it began late. Only the rollouts after that commit have all their pull requests. */
  readonly listedAfter?: string | undefined;
  /** Absent until Fleet's objects show all of the commit. */
  readonly versions?: readonly Version[] | undefined;
  readonly gate?: GateTime | undefined;
  /** The target's clusters. They are not stored with a queued message, because they would fill its Delivery. */
  readonly clusters?: readonly HistoryCluster[] | undefined;
  /** Begins a rollout even under the same commit. Only core/history sets it: for changed files, and for a removed bundle. */
  readonly isOtherContent?: true;
  readonly bundles?: BundlesReport | undefined;
  /** A hash of the failures, which changes with their clusters and causes. Absent if nothing fails. Never stored. */
  readonly causes?: string | undefined;
  /** Set while Fleet cannot apply commits: the apps that it cannot read, as far as they are known. Never stored. */
  readonly blockedBy?: readonly string[] | undefined;
  /** See `GitRepoRecord.folders`. */
  readonly paths?: readonly string[] | undefined;
}

/** Drops the fields that are not stored with a queued message. */
export function pickStoredHistoryData(forHistory: HistoryData): HistoryData {
  const {
    clusters: _clusters,
    bundles: _bundles,
    causes: _causes,
    unapplied: _unapplied,
    blockedBy: _by,
    ...stored
  } = forHistory;
  return stored;
}

export interface GateTime {
  readonly commit: string;
  /** The gate is open only in the state "passed". It is not enough that `opensAtMs` is in the past. */
  readonly state: "pending" | "passed" | "failed";
  readonly healthyForMs: number;
  /** This and `opensAtMs` are absent while the soak time is not running, and after the gate has passed. */
  readonly healthySinceMs?: number | undefined;
  readonly opensAtMs?: number | undefined;
}

/** A text for comparing two reports. When it changes, the history gets another message, even if the event is the same. */
export function fingerprintHistoryData({
  change,
  gate,
  versions = [],
  pullRequestsPending,
}: Pick<HistoryData, "change" | "gate" | "versions"> & { readonly pullRequestsPending: true | undefined }): string {
  const versionsPart = versions.length === 0 ? [] : [toShortHash(JSON.stringify(versions))];
  const pendingPart = pullRequestsPending ? ["pending"] : [];
  return JSON.stringify([change === "some", gate?.state, gate?.healthyForMs, gate?.opensAtMs, ...versionsPart, ...pendingPart]);
}

/** The full text of a failure: each of Fleet's messages once, below the bundle and the clusters that it is about. */
export function formatFullError(failure: Failure | null): string {
  if (failure === null) return "";
  const byError = Map.groupBy(failure.clusters, ({ bundle, message }) => JSON.stringify([bundle, message]));
  const blocks = [...byError.values()].map((same) => {
    const { bundle = "", message = "" } = same[0] ?? {};
    const clusters = same.map((it) => it.cluster);
    return formatErrorBlock(`${bundle} on ${formatNameList(clusters, clusters.length)}:\n${message}`, errorMax);
  });
  return formatErrorBlock(blocks.join("\n\n") || failure.message, errorMax);
}
