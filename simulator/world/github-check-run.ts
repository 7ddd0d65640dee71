import { GitHubError, notFound, validationFailed } from "./github-error.ts";

export type CheckRunStatus = "queued" | "in_progress" | "completed";
export type CheckRunConclusion = "success" | "failure" | "neutral" | "cancelled" | "skipped" | "timed_out" | "action_required";

export interface CheckRun {
  readonly id: number;
  readonly sha: string;
  readonly name: string;
  readonly externalId: string;
  /** null: GitHub's own page. */
  readonly detailsUrl: string | null;
  readonly status: CheckRunStatus;
  readonly conclusion: CheckRunConclusion | null;
  readonly title: string | null;
  readonly summary: string | null;
  readonly startedMs: number;
  readonly completedMs: number | null;
}

/** The fields of a check run that a client may write. Absent fields keep their values. */
export type CheckRunDraft = Partial<
  Pick<CheckRun, "name" | "externalId" | "detailsUrl" | "status" | "conclusion" | "title" | "summary">
>;

/** GitHub's length limit for the summary of a check run (github-facts §1.2). */
export const checkRunSummaryMax = 65_535;

/** The check runs of one repository: created by an App, and updated in place. */
export class CheckRuns {
  readonly #byId = new Map<number, CheckRun>();

  /** Throws GitHub's 422 if the summary is too long. */
  add(sha: string, draft: CheckRunDraft & { readonly name: string }, stamp: { id: number; nowMs: number }): CheckRun {
    return this.#keep({
      id: stamp.id,
      sha,
      name: draft.name,
      externalId: draft.externalId ?? "",
      detailsUrl: draft.detailsUrl ?? null,
      startedMs: stamp.nowMs,
      title: draft.title ?? null,
      summary: draft.summary ?? null,
      ...statusFields(draft, stamp.nowMs),
    });
  }

  /**
   * Throws 404 for an unknown id, and 422 like `add`. A request to reopen a completed run is silently ignored, but the run's
   * conclusion can change.
   */
  edit(id: number, draft: CheckRunDraft, nowMs: number): CheckRun {
    const before = this.#byId.get(id);
    if (before === undefined) throw notFound();
    const given = Object.fromEntries(Object.entries(draft).filter(([, value]) => value !== undefined));
    const says = draft.conclusion !== undefined || (draft.status !== undefined && before.status !== "completed");
    if (!says) return this.#keep({ ...before, ...given, status: before.status });
    return this.#keep({ ...before, ...given, ...statusFields(draft, nowMs) });
  }

  get(id: number): CheckRun {
    const found = this.#byId.get(id);
    if (found === undefined) throw notFound();
    return found;
  }

  /** Newest first. */
  list(sha: string): readonly CheckRun[] {
    return [...this.#byId.values()].filter((it) => it.sha === sha).toReversed();
  }

  #keep(run: CheckRun): CheckRun {
    if ((run.summary ?? "").length > checkRunSummaryMax) {
      throw validationFailed(
        "CheckRun",
        `Only ${checkRunSummaryMax} characters are allowed; ${run.summary?.length} were supplied.`,
        "summary",
      );
    }
    this.#byId.set(run.id, run);
    return run;
  }
}

/** A run is completed exactly if it has a conclusion. */
function statusFields(
  { status, conclusion = null }: CheckRunDraft,
  nowMs: number,
): Pick<CheckRun, "status" | "conclusion" | "completedMs"> {
  if (conclusion === null && status === "completed")
    throw new GitHubError(422, `Invalid request.\n\n"conclusion" wasn't supplied.`);
  const isCompleted = conclusion !== null;
  return { status: isCompleted ? "completed" : (status ?? "queued"), conclusion, completedMs: isCompleted ? nowMs : null };
}
