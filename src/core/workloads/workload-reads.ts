import type { ClusterRecord } from "../fleet/record.ts";
import type { BundleDeploymentRecord } from "../fleet/bundle-record.ts";
import type { Version } from "../fleet/version.ts";
import type { WorkloadAccess } from "./access.ts";
import { type PodCause, keepDetailedCause } from "./pod-cause.ts";

/** A request to read one bundle's workloads on one cluster. It gets exactly one result. */
export interface WorkloadRead {
  readonly purpose: "cause" | "images";
  readonly gitRepoUid: string;
  readonly key: string;
  readonly deployment: BundleDeploymentRecord;
  readonly cluster: ClusterRecord;
  /** See `getRancherId`. */
  readonly rancherId: string;
}

/** At most one field is set. No field is set if the Pods show no cause, or the cluster has other work by now. */
export interface WorkloadResult {
  readonly cause?: PodCause | undefined;
  readonly images?: readonly Version[];
  /** Why the cluster could not be read. It is for the operator, and is in no message. */
  readonly problem?: string;
}

/** Clusters with the same content share a query, and only one of them is read. So the requests do not grow with the clusters. */
export interface WorkloadQuery {
  readonly sinceMs: number;
  /** Infinity while a read is waiting or under way. */
  dueMs: number;
  /** The number of consecutive reads that found nothing. */
  misses: number;
  found: (WorkloadResult & Pick<WorkloadRead, "deployment">) | undefined;
  /** The times of the last evaluation that used the query, and of the first later one that did not. */
  usedMs: number;
  unusedMs: number;
}

/** How many clusters are tried in turn for one query. */
export const triedClustersMax = 3;
export const causePauseMs = 10_000;
/** Each purpose has its own limit, so that the images of many bundles do not delay a cause. */
const inFlightMax = { cause: 8, images: 4 };
/** How long an unused query is kept. A crashing Pod can be ready for a moment, and each commit hides a bundle for seconds. */
const unusedKeptMs = 60_000;

/** The queries about workloads, their results, and the reads that are due. None of this survives a restart. */
export class WorkloadReads {
  readonly access: WorkloadAccess;
  /** The time of this process's first evaluation. */
  startedMs = Infinity;
  /** By the GitRepo's uid, then by key. */
  readonly #queries = new Map<string, Map<string, WorkloadQuery>>();
  readonly #waiting = { cause: new Map<WorkloadQuery, WorkloadRead>(), images: new Map<WorkloadQuery, WorkloadRead>() };
  readonly #inFlight = { cause: 0, images: 0 };

  constructor(access: WorkloadAccess) {
    this.access = access;
  }

  getOrCreateQuery(gitRepoUid: string, key: string, now: number): WorkloadQuery {
    const own = this.#queries.get(gitRepoUid) ?? new Map<string, WorkloadQuery>();
    const existing = own.get(key);
    const kept =
      existing !== undefined && now < existing.unusedMs + unusedKeptMs
        ? existing
        : { sinceMs: now, dueMs: now, misses: 0, found: undefined };
    const query = Object.assign(kept, { usedMs: now, unusedMs: Infinity });
    this.#queries.set(gitRepoUid, own.set(key, query));
    return query;
  }

  request(query: WorkloadQuery, read: WorkloadRead): void {
    query.dueMs = Infinity;
    this.#waiting[read.purpose].set(query, read);
  }

  /** Call this after evaluating a GitRepo. Drops the queries that have been unused for `unusedKeptMs`. */
  sweep(gitRepoUid: string, now: number): void {
    const own = this.#queries.get(gitRepoUid);
    for (const [key, query] of own ?? []) {
      if (query.usedMs < now) query.unusedMs = Math.min(query.unusedMs, now);
      if (now < query.unusedMs + unusedKeptMs) continue;
      own?.delete(key);
      for (const waiting of Object.values(this.#waiting)) waiting.delete(query);
    }
    if (own?.size === 0) this.#queries.delete(gitRepoUid);
  }

  /** Drops all queries of the GitRepo: at the time Infinity, every query has expired. */
  deleteGitRepo(gitRepoUid: string): void {
    this.sweep(gitRepoUid, Infinity);
  }

  takeDue(): readonly WorkloadRead[] {
    const due: WorkloadRead[] = [];
    for (const purpose of ["cause", "images"] as const) {
      for (const [query, read] of this.#waiting[purpose]) {
        if (this.#inFlight[purpose] >= inFlightMax[purpose]) break;
        this.#waiting[purpose].delete(query);
        this.#inFlight[purpose] += 1;
        due.push(read);
      }
    }
    return due;
  }

  handleResult({ purpose, gitRepoUid, key, deployment }: WorkloadRead, result: WorkloadResult, now: number): void {
    this.#inFlight[purpose] -= 1;
    const query = this.#queries.get(gitRepoUid)?.get(key);
    if (query === undefined) return;
    const isFound = (result.cause ?? result.images) !== undefined;
    query.misses = isFound ? 0 : query.misses + 1;
    const previous = isSameDeployment(deployment, query.found?.deployment) ? query.found?.cause : undefined;
    // If a cluster could not be read, the last result stays, and the next cluster is tried at once, up to `triedClustersMax`.
    if (isFound) query.found = { ...result, cause: result.cause && keepDetailedCause(result.cause, previous), deployment };
    else if (result.problem === undefined || query.misses >= triedClustersMax) query.found = undefined;
    const triesNext = result.problem !== undefined && query.misses < triedClustersMax;
    query.dueMs = now + (triesNext ? 0 : computePauseMs(purpose, query, now));
  }
}

export function isSameDeployment(one: BundleDeploymentRecord, other: BundleDeploymentRecord | undefined): boolean {
  return one.uid === other?.uid && one.deploymentId === other.deploymentId;
}

/** Pauses grow with the age of the query, so that an app that stays broken for weeks costs little. */
function computePauseMs(purpose: WorkloadRead["purpose"], { sinceMs, found }: WorkloadQuery, now: number): number {
  const ageMs = now - sinceMs;
  // The images of a deployment id are read only once. Infinity means that no further read is due.
  if (purpose === "images") return found === undefined ? Math.min(Math.max(causePauseMs, ageMs), 3_600_000) : Infinity;
  const isExplained = found?.cause !== undefined && found.cause.kind !== "slow";
  return Math.min(Math.max(causePauseMs, ageMs / 30) * (isExplained ? 3 : 1), 300_000);
}
