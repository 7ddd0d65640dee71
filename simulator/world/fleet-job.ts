import type { Process } from "./agenda.ts";
import { removeBundle, writeBundle } from "./fleet-bundle.ts";
import { sha256, wantedCommit } from "./fleet-content.ts";
import type { FleetTree } from "./fleet-content.ts";
import { shardLabel } from "./shard-label.ts";
import { inPaths, timestamp, type FleetContext, type GitRepoState, type JobState } from "./fleet-model.ts";

/** The commit and the GitRepo generations for which a Job is created. */
export interface Attempt {
  readonly commit: string;
  readonly generation: number;
  readonly forceSyncGeneration: number;
}

/** A Job's reports to its GitRepo. The GitRepo's own controller writes the status. */
export interface JobReport {
  /** True when the Job needs a pod but has no start time yet, then false once it has started (fleet-facts §1.2). */
  starting(isStarting: boolean): void;
  failed(message: string): void;
  /** The Job has succeeded; Fleet deletes it. */
  done(): void;
}

/**
 * One Job: a pod that clones the repository and runs `fleet apply`.
 *
 * created → started → running → **cloned** → applied → done, or failed.
 * A Job is created for a commit, and labels everything that it writes with that commit. But it clones the current **head of the
 * branch**, so the content may be newer than the label (fleet-facts §1.1, step 4). Up to Fleet 0.16, an unreadable bundle fails the
 * Job before any write. In 0.17 (rancher/fleet#5446) the Job deletes nothing, writes the readable bundles, and then fails.
 * A successful Job is deleted at once. A failed Job stays and is never retried.
 */
export function startJob(context: FleetContext, gitRepo: GitRepoState, plan: Attempt & { readonly report: JobReport }): JobState {
  const { agenda, objects } = context;
  const { commit, generation, forceSyncGeneration, report } = plan;
  const name = `${gitRepo.name}-${sha256(`${gitRepo.spec.repo}${commit}`).slice(0, 5)}`;
  objects.put("Job", {
    namespace: gitRepo.namespace,
    name,
    annotations: { commit, generation: String(generation) },
    labels: {
      ...shardLabelOf(gitRepo),
      "fleet.cattle.io/force-sync-generation": String(forceSyncGeneration),
      "fleet.cattle.io/gitrepo-generation": String(generation),
    },
    owner: gitRepo.object,
    spec: { backoffLimit: 0, completionMode: "NonIndexed", completions: 1, parallelism: 1, suspend: false },
  });
  const identity = { namespace: gitRepo.namespace, name };
  const writer = new JobStatus(context, identity);
  const running = agenda.start(steps({ context, gitRepo, writer, commit, report }));
  return { name, commit, generation, forceSyncGeneration, running, hasFailed: false };
}

/** A Job inherits only the shard label from its GitRepo. */
function shardLabelOf({ spec: { labels } }: GitRepoState): Record<string, string> {
  const shard = labels[shardLabel];
  return shard === undefined ? {} : { [shardLabel]: shard };
}

interface JobRun {
  readonly context: FleetContext;
  readonly gitRepo: GitRepoState;
  readonly writer: JobStatus;
  readonly commit: string;
  readonly report: JobReport;
}

function* steps({ context, gitRepo, writer, commit, report }: JobRun): Process {
  const { agenda, timings } = context;
  yield timings.jobStart;
  if (agenda.chance(0.5)) {
    writer.write({ active: 1, ready: 0 });
    yield timings.reconcile;
    report.starting(true);
    writer.write({ startTime: timestamp(agenda.nowMs), terminating: 0, uncountedTerminatedPods: {} });
    yield timings.reconcile;
    report.starting(false);
  } else {
    writer.write({ active: 1, ready: 0, startTime: timestamp(agenda.nowMs), terminating: 0, uncountedTerminatedPods: {} });
  }
  yield timings.podStart;
  writer.write({ ready: 1 });
  yield timings.clone;
  const cloned = clone(context, gitRepo);
  yield timings.apply;
  if ("problem" in cloned) {
    yield* fail(context, writer);
    report.failed(cloned.problem);
    return;
  }
  context.clones.add(`${gitRepo.name} ${cloned.sha}`);
  if (cloned.sha !== commit) context.strayClones.push({ gitRepo: gitRepo.name, commit, sha: cloned.sha, ms: agenda.nowMs });
  yield* apply({ context, gitRepo, commit, cloned });
  // As in the recording beside-gitea/move, a Job that finds no bundle fails only after it has deleted the previous bundles.
  if (cloned.tree.size === 0 || cloned.errors.length > 0) {
    yield* fail(context, writer);
    report.failed(cloned.errors.join("\n") || "no resource found at the following paths to deploy");
    return;
  }
  yield* succeed(context, writer);
  report.done();
}

interface Cloned {
  readonly sha: string;
  /** The bundles that can be read, and an error for each of the others. */
  readonly tree: FleetTree;
  readonly errors: readonly string[];
}

/** Returns the commit and tree to apply, or the problem: the server is down, the commit is missing, or a bundle is unreadable. */
function clone({ git, version, chartErrors }: FleetContext, { spec }: GitRepoState): Cloned | { readonly problem: string } {
  try {
    const sha = wantedCommit(git, spec);
    const tree = sha === null ? null : git.tree(spec.repo, sha);
    if (sha === null || tree === null) return { problem: `fatal: reference is not a tree: ${sha ?? spec.branch}` };
    const [readable, errors] = [new Map(inPaths(tree, spec)), [] as string[]];
    for (const [path, { outcome }] of readable) {
      const problem = outcome.kind === "jobFails" ? outcome.message : chartErrors.get(path);
      if (problem === undefined) continue;
      if (version === "0.16") return { problem };
      errors.push(`${path}: ${problem}`);
      readable.delete(path);
    }
    return { sha, tree: readable, errors };
  } catch (error) {
    return { problem: error instanceof Error ? error.message : String(error) };
  }
}

/** `fleet apply` deletes the bundles that were removed from git, then writes all others, changed or not. */
function* apply({
  context,
  gitRepo,
  commit,
  cloned,
}: {
  context: FleetContext;
  gitRepo: GitRepoState;
  commit: string;
  cloned: Cloned;
}): Process {
  const own = [...context.bundles.values()].filter((bundle) => bundle.gitRepo === gitRepo);
  for (const bundle of own.filter(({ path }) => cloned.errors.length === 0 && !cloned.tree.has(path))) {
    removeBundle(context, bundle);
    yield context.timings.betweenWrites;
  }
  for (const [path, content] of cloned.tree) {
    writeBundle(context, gitRepo, { path, content, commit, sha: cloned.sha });
    yield context.timings.betweenWrites;
  }
}

function* succeed({ agenda, timings }: FleetContext, writer: JobStatus): Process {
  const end = { message: "Reached expected number of succeeded pods", reason: "CompletionsReached" };
  yield timings.jobEnd;
  writer.write({ active: undefined, ready: 0 }, { type: "SuccessCriteriaMet", ...end });
  yield timings.jobEnd;
  writer.write({ completionTime: timestamp(agenda.nowMs), succeeded: 1 }, { type: "Complete", ...end });
  yield timings.jobEnd;
}

function* fail({ timings }: FleetContext, writer: JobStatus): Process {
  const end = { message: "Job has reached the specified backoff limit", reason: "BackoffLimitExceeded" };
  yield timings.jobEnd;
  writer.write({ active: undefined, ready: 0 }, { type: "FailureTarget", ...end });
  yield timings.jobEnd;
  writer.write({ failed: 1 }, { type: "Failed", ...end });
  yield timings.jobEnd;
}

/** A Job's status, written in the small steps of Kubernetes' own Job controller. */
class JobStatus {
  readonly #context: FleetContext;
  readonly #identity: { readonly namespace: string; readonly name: string };
  #status: Readonly<Record<string, unknown>> = {};
  #conditions: readonly unknown[] = [];

  constructor(context: FleetContext, identity: { namespace: string; name: string }) {
    this.#context = context;
    this.#identity = identity;
  }

  write(change: Readonly<Record<string, unknown>>, condition?: { type: string; message: string; reason: string }): void {
    const { agenda, objects } = this.#context;
    const time = timestamp(agenda.nowMs);
    if (condition !== undefined) {
      this.#conditions = [...this.#conditions, { lastProbeTime: time, lastTransitionTime: time, status: "True", ...condition }];
    }
    const fields = Object.entries({ ...this.#status, ...change });
    this.#status = Object.fromEntries(fields.filter(([, value]) => value !== undefined));
    const conditions = this.#conditions.length === 0 ? {} : { conditions: this.#conditions };
    objects.putStatus("Job", this.#identity, { ...this.#status, ...conditions });
  }
}
