import type { BundleDeploymentRecord, ClusterRecord } from "../fleet/record.ts";
import type { Version } from "../fleet/version.ts";
import type { WorkloadAccess } from "./access.ts";
import { type PodCause, withFormerDetail } from "./pod-cause.ts";

/** A request to read one bundle's workloads on one cluster. It gets exactly one answer. */
export interface WorkloadRead {
  readonly purpose: "cause" | "images";
  readonly gitRepoUid: string;
  readonly key: string;
  readonly deployment: BundleDeploymentRecord;
  readonly cluster: ClusterRecord;
  /** See `rancherIdOf`. */
  readonly rancherId: string;
}

/** At most one field is set. No field is set if the Pods show no cause, or the cluster has other work by now. */
export interface WorkloadAnswer {
  readonly cause?: PodCause | undefined;
  readonly images?: readonly Version[];
  /** Why the cluster could not be read. It is for the operator, and is in no message. */
  readonly problem?: string;
}

/** Clusters that are alike share a question, and one of them answers it. So the requests do not grow with the clusters. */
export interface Question {
  readonly sinceMs: number;
  /** Infinity while a read is waiting or under way. */
  dueMs: number;
  /** The reads in a row that found nothing. */
  misses: number;
  found: (WorkloadAnswer & Pick<WorkloadRead, "deployment">) | undefined;
  /** The times of the last pass that needed the question, and of the first later pass that did not. */
  usedMs: number;
  unusedMs: number;
}

/** How many clusters are tried in turn for one question. */
export const triedClustersMax = 3;
export const causePauseMs = 10_000;
/** Each purpose has its own limit, so that the images of many bundles do not delay a cause. */
const inFlightMax = { cause: 8, images: 4 };
/** How long an unused question is kept. A crashing Pod can be ready for a moment, and each commit hides a bundle for seconds. */
const unusedKeptMs = 60_000;

/** The questions about workloads, their answers, and the reads that are due. None of this survives a restart. */
export class WorkloadReads {
  readonly access: WorkloadAccess;
  /** The time of this process's first pass. */
  startedMs = Infinity;
  /** By the GitRepo's uid, then by key. */
  readonly #questions = new Map<string, Map<string, Question>>();
  readonly #waiting = { cause: new Map<Question, WorkloadRead>(), images: new Map<Question, WorkloadRead>() };
  readonly #inFlight = { cause: 0, images: 0 };

  constructor(access: WorkloadAccess) {
    this.access = access;
  }

  question(gitRepoUid: string, key: string, now: number): Question {
    const own = this.#questions.get(gitRepoUid) ?? new Map<string, Question>();
    const known = own.get(key);
    const kept =
      known !== undefined && now < known.unusedMs + unusedKeptMs
        ? known
        : { sinceMs: now, dueMs: now, misses: 0, found: undefined };
    const question = Object.assign(kept, { usedMs: now, unusedMs: Infinity });
    this.#questions.set(gitRepoUid, own.set(key, question));
    return question;
  }

  request(question: Question, read: WorkloadRead): void {
    question.dueMs = Infinity;
    this.#waiting[read.purpose].set(question, read);
  }

  /** Ends a pass over a GitRepo, and drops the questions that have been unused for `unusedKeptMs`. */
  sweep(gitRepoUid: string, now: number): void {
    const own = this.#questions.get(gitRepoUid);
    for (const [key, question] of own ?? []) {
      if (question.usedMs < now) question.unusedMs = Math.min(question.unusedMs, now);
      if (now < question.unusedMs + unusedKeptMs) continue;
      own?.delete(key);
      for (const waiting of Object.values(this.#waiting)) waiting.delete(question);
    }
    if (own?.size === 0) this.#questions.delete(gitRepoUid);
  }

  forget(gitRepoUid: string): void {
    this.sweep(gitRepoUid, Infinity);
  }

  takeDue(): readonly WorkloadRead[] {
    const due: WorkloadRead[] = [];
    for (const purpose of ["cause", "images"] as const) {
      for (const [question, read] of this.#waiting[purpose]) {
        if (this.#inFlight[purpose] >= inFlightMax[purpose]) break;
        this.#waiting[purpose].delete(question);
        this.#inFlight[purpose] += 1;
        due.push(read);
      }
    }
    return due;
  }

  answer({ purpose, gitRepoUid, key, deployment }: WorkloadRead, answer: WorkloadAnswer, now: number): void {
    this.#inFlight[purpose] -= 1;
    const question = this.#questions.get(gitRepoUid)?.get(key);
    if (question === undefined) return;
    const isFound = (answer.cause ?? answer.images) !== undefined;
    question.misses = isFound ? 0 : question.misses + 1;
    const former = isSameWork(deployment, question.found?.deployment) ? question.found?.cause : undefined;
    if (isFound) question.found = { ...answer, cause: answer.cause && withFormerDetail(answer.cause, former), deployment };
    else if (answer.problem === undefined || question.misses >= triedClustersMax) question.found = undefined;
    const triesNext = answer.problem !== undefined && question.misses < triedClustersMax;
    question.dueMs = now + (triesNext ? 0 : pauseMs(purpose, question, now));
  }
}

export function isSameWork(one: BundleDeploymentRecord, other: BundleDeploymentRecord | undefined): boolean {
  return one.uid === other?.uid && one.deploymentId === other.deploymentId;
}

/** Pauses grow with the age of the question, so that an app that stays broken for weeks costs little. */
function pauseMs(purpose: WorkloadRead["purpose"], { sinceMs, found }: Question, now: number): number {
  const ageMs = now - sinceMs;
  if (purpose === "images") return found === undefined ? Math.min(Math.max(causePauseMs, ageMs), 3_600_000) : Infinity;
  const isExplained = found?.cause !== undefined && found.cause.kind !== "slow";
  return Math.min(Math.max(causePauseMs, ageMs / 30) * (isExplained ? 3 : 1), 300_000);
}
