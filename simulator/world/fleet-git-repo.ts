import { wantedCommit } from "./fleet-content.ts";
import type { Process } from "./agenda.ts";
import { withCondition, type ConditionChange } from "./fleet-conditions.ts";
import { writtenSpec } from "./fleet-git-repo-spec.ts";
import { startJob, type Attempt, type JobReport } from "./fleet-job.ts";
import { keyOf, timestamp, type FleetContext, type GitRepoSpec, type GitRepoState, type GitRepoStatus } from "./fleet-model.ts";
import type { KubernetesObject } from "./kubernetes-object.ts";

const finalizer = "fleet.cattle.io/gitrepo-finalizer";
/** The initial backoff of client-go's work queues. */
const refusalRetryMs = 5;

/**
 * The part of Fleet that follows git: one GitRepo's polls, webhooks and Jobs.
 *
 * - A **poll** reads the branch's head (or `spec.revision`) and writes it to `status.pollingCommit` every time.
 * - A **webhook** writes `status.webhookCommit` and makes Fleet read the head again.
 * - A **reconcile** compares the polled commit with `status.commit`. If they differ or the spec has changed, it deletes any old
 *   Job (and waits 5 s) and creates a new Job. Only then does `status.commit` name the new commit, while `Ready` still describes
 *   the old one (fleet-facts §1.1, §1.2 W1).
 */
export function createGitRepo(
  context: FleetContext,
  identity: { namespace: string; name: string },
  spec: GitRepoSpec,
): GitRepoState {
  const object = context.objects.put("GitRepo", { ...identity, labels: spec.labels, spec: writtenSpec(spec) });
  return followGitRepo(context, { ...identity, object, spec });
}

/** Starts reconciling a GitRepo that has been written to the API server. */
export function followGitRepo(
  context: FleetContext,
  written: Pick<GitRepoState, "namespace" | "name" | "object" | "spec">,
): GitRepoState {
  const gitRepo: GitRepoState = {
    ...written,
    status: {},
    job: null,
    head: "",
    isDeleting: false,
    polling: null,
    statusDue: false,
    summed: [],
    refusals: 0,
  };
  context.gitRepos.set(keyOf(gitRepo), gitRepo);
  context.agenda.after(context.timings.reconcile, () => {
    if (gitRepo.isDeleting) return;
    holdGitRepo(context, gitRepo);
    const display = { readyBundleDeployments: "0/0", state: "GitUpdating" };
    writeGitRepoStatus(context, gitRepo, { fields: { display }, conditions: [{ type: "Ready", status: "True" }] });
    gitRepo.polling = context.agenda.start(polls(context, gitRepo));
  });
  return gitRepo;
}

/** Writes other annotations, which Fleet does not read. */
export function annotateGitRepo({ objects }: FleetContext, gitRepo: GitRepoState, annotations: Record<string, string>): void {
  const { namespace, name } = gitRepo;
  gitRepo.object = objects.put("GitRepo", { namespace, name, annotations });
}

/** Adds the finalizer that keeps a GitRepo until its bundles are deleted. */
export function holdGitRepo(context: FleetContext, gitRepo: GitRepoState): void {
  const { namespace, name } = gitRepo;
  gitRepo.object = context.objects.put("GitRepo", { namespace, name, finalizers: [finalizer] });
}

/** Writes a changed spec, as a person would. */
export function changeGitRepo(context: FleetContext, gitRepo: GitRepoState, change: Partial<GitRepoSpec>): void {
  const { namespace, name } = gitRepo;
  const spec = { ...gitRepo.spec, ...change };
  const object = context.objects.put("GitRepo", { namespace, name, labels: spec.labels, spec: writtenSpec(spec) });
  followChange(context, gitRepo, { spec, object });
}

/** After a spec change, Fleet either polls at once or first creates a Job for the known commit. Both were observed. */
export function followChange(
  context: FleetContext,
  gitRepo: GitRepoState,
  { spec, object }: { readonly spec: GitRepoSpec; readonly object: KubernetesObject },
): void {
  gitRepo.spec = spec;
  gitRepo.object = object;
  gitRepo.polling?.stop();
  const jobComesFirst = context.agenda.chance(0.25);
  if (jobComesFirst) context.wake.gitRepo(gitRepo);
  context.agenda.after(jobComesFirst ? [100, 2_000] : 5, () => {
    if (gitRepo.isDeleting) return;
    gitRepo.polling?.stop();
    gitRepo.polling = context.agenda.start(polls(context, gitRepo));
    context.wake.gitRepo(gitRepo);
  });
}

function* polls(context: FleetContext, gitRepo: GitRepoState): Process {
  while (true) {
    poll(context, gitRepo);
    const { pollingIntervalMs } = gitRepo.spec;
    const { pollJitter, failedPolls } = context.timings;
    if (failedPolls > 0 && context.agenda.chance(failedPolls)) {
      yield pollingIntervalMs / 2;
      tellFailedPoll(context, gitRepo, "dial tcp: i/o timeout");
      yield [pollingIntervalMs / 2, pollingIntervalMs * (0.5 + pollJitter)];
    } else yield [pollingIntervalMs, pollingIntervalMs * (1 + pollJitter)];
  }
}

function poll(context: FleetContext, gitRepo: GitRepoState): void {
  const lastPollingTriggered = timestamp(context.agenda.nowMs);
  try {
    if (context.hasTokenExpired === true) throw new Error("authentication required: Failed to authenticate user");
    const head = headOf(context, gitRepo);
    if (head === null) throw new Error(`couldn't find remote ref "refs/heads/${gitRepo.spec.branch}"`);
    const isNew = head !== gitRepo.head;
    gitRepo.head = head;
    writeGitRepoStatus(context, gitRepo, {
      fields: { pollingCommit: head, lastPollingTriggered },
      conditions: [{ type: "GitPolling", status: "True" }],
    });
    if (isNew) context.wake.gitRepo(gitRepo);
    context.wake.gitRepoStatus(gitRepo, "now");
  } catch (error) {
    tellFailedPoll(context, gitRepo, error instanceof Error ? error.message : String(error));
  }
}

/** `Stalled` stays until the next reconcile, even if polls succeed again (fleet-facts §2.2). */
function tellFailedPoll(context: FleetContext, gitRepo: GitRepoState, message: string): void {
  writeGitRepoStatus(context, gitRepo, {
    fields: { lastPollingTriggered: timestamp(context.agenda.nowMs) },
    conditions: [
      { type: "GitPolling", status: "False", reason: "Error", message },
      { type: "Stalled", status: "True", reason: "Stalled", message },
    ],
  });
}

function headOf({ git }: FleetContext, { spec }: GitRepoState): string | null {
  return wantedCommit(git, spec);
}

/**
 * A push event from the git host. It is only a trigger, since Fleet 0.15 reads the head by itself. Pinned GitRepos are not
 * affected.
 */
export function receiveWebhook(context: FleetContext, gitRepo: GitRepoState, sha: string): void {
  if (gitRepo.spec.revision !== "") return;
  const { agenda, timings, wake } = context;
  writeGitRepoStatus(context, gitRepo, { fields: { webhookCommit: sha, lastWebhookTime: timestamp(agenda.nowMs) } });
  agenda.after(timings.reconcile, () => {
    const head = readableHead(context, gitRepo);
    if (head === null || gitRepo.isDeleting) return;
    if (head !== gitRepo.status.commit) {
      gitRepo.head = head;
      wake.gitRepo(gitRepo);
    } else if (sha !== head) {
      agenda.after(timings.webhookPatience, () => {
        if (!gitRepo.isDeleting) writeGitRepoStatus(context, gitRepo, { fields: { webhookCommit: head } });
      });
    }
  });
}

/** null if the git server does not respond. The webhook is then lost, and a poll has to find the commit. */
function readableHead(context: FleetContext, gitRepo: GitRepoState): string | null {
  try {
    return headOf(context, gitRepo);
  } catch {
    return null;
  }
}

/** Makes the Job match the polled commit and the spec. */
export function reconcileGitRepo(context: FleetContext, gitRepo: GitRepoState): void {
  const { status, job, spec, object, hasNewSecret = false } = gitRepo;
  const commit = gitRepo.head;
  if (commit === "" || gitRepo.isDeleting) return;
  const generation = object.metadata.generation ?? 0;
  const { forceSyncGeneration } = spec;
  const fits = job?.commit === commit && job.generation === generation && job.forceSyncGeneration === forceSyncGeneration;
  if (job !== null && fits && !hasNewSecret) return;
  if (job !== null) {
    endJob(context, gitRepo);
    context.agenda.after(context.timings.jobAgain, () => context.wake.gitRepo(gitRepo));
    return;
  }
  const isDone =
    commit === status.commit &&
    generation === status.observedGeneration &&
    forceSyncGeneration === (status.updateGeneration ?? 0);
  if (isDone && !hasNewSecret) return;
  if (isRefused(context, gitRepo)) return;
  gitRepo.hasNewSecret = false;
  const report = jobReport(context, gitRepo);
  gitRepo.job = startJob(context, gitRepo, { commit, generation, forceSyncGeneration, report });
  context.agenda.after(context.timings.jobToStatus, () => {
    if (!gitRepo.isDeleting) tellCommit(context, gitRepo, { commit, generation, forceSyncGeneration });
  });
}

/** If a GitRepoRestriction forbids the repository, Fleet creates no Job and retries, doubling the delay each time. */
function isRefused(context: FleetContext, gitRepo: GitRepoState): boolean {
  const { allowedRepo, agenda, wake } = context;
  const { repo } = gitRepo.spec;
  if (allowedRepo === null || new RegExp(allowedRepo).test(repo)) {
    gitRepo.refusals = 0;
    return false;
  }
  const message = `disallowed repo ${repo}: ${repo} not in allowed set [${allowedRepo}]`;
  writeGitRepoStatus(context, gitRepo, {
    fields: {},
    conditions: [{ type: "Accepted", status: "False", reason: "Error", message }],
  });
  agenda.after(refusalRetryMs * 2 ** gitRepo.refusals, () => wake.gitRepo(gitRepo));
  gitRepo.refusals += 1;
  return true;
}

/** Writes the status after the Job is created. It names the new commit and looks as if the work were done. */
function tellCommit(context: FleetContext, gitRepo: GitRepoState, { commit, generation, forceSyncGeneration }: Attempt): void {
  const isFirst = gitRepo.status.commit === undefined;
  const fields = {
    commit,
    pollingCommit: commit,
    gitJobStatus: "Current",
    observedGeneration: generation,
    ...(forceSyncGeneration === 0 ? {} : { updateGeneration: forceSyncGeneration }),
    ...(isFirst ? { desiredReadyClusters: 0, readyClusters: 0, summary: { desiredReady: 0, ready: 0 } } : {}),
  };
  const conditions: readonly ConditionChange[] = [
    { type: "Reconciling", status: "False" },
    { type: "Stalled", status: "False" },
    { type: "Accepted", status: "True" },
  ];
  const { updateGeneration = 0 } = gitRepo.status;
  writeGitRepoStatus(context, gitRepo, { fields, conditions });
  // As in the recording beside-gitea/bundle, a reconcile that has read the status before this write can undo a part of it.
  const { lostSyncs } = context.timings;
  if (updateGeneration !== forceSyncGeneration && lostSyncs > 0 && context.agenda.chance(lostSyncs))
    writeGitRepoStatus(context, gitRepo, { fields: { updateGeneration } });
  context.wake.gitRepoStatus(gitRepo, "now");
}

function jobReport(context: FleetContext, gitRepo: GitRepoState): JobReport {
  return {
    starting(isStarting) {
      // The Job's state is shown only once `status.commit` names the Job's commit.
      if (gitRepo.job?.commit !== gitRepo.status.commit) return;
      const reconciling: ConditionChange = isStarting
        ? { type: "Reconciling", status: "True", reason: "Reconciling" }
        : { type: "Reconciling", status: "False" };
      const gitJobStatus = isStarting ? "InProgress" : "Current";
      writeGitRepoStatus(context, gitRepo, { fields: { gitJobStatus }, conditions: [reconciling] });
      context.wake.gitRepoStatus(gitRepo, "now");
    },
    failed(message) {
      if (gitRepo.job !== null) gitRepo.job.hasFailed = true;
      const stalled: ConditionChange = { type: "Stalled", status: "True", reason: "Stalled", message };
      writeGitRepoStatus(context, gitRepo, { fields: { gitJobStatus: "Failed" }, conditions: [stalled] });
      context.wake.gitRepoStatus(gitRepo, "now");
    },
    done: () => endJob(context, gitRepo),
  };
}

/** Deletes the GitRepo's Job, even if it is running. */
export function endJob(context: FleetContext, gitRepo: GitRepoState): void {
  const { job } = gitRepo;
  if (job === null) return;
  job.running.stop();
  gitRepo.job = null;
  context.objects.remove("Job", { namespace: gitRepo.namespace, name: job.name });
}

/** Writes fields of the status, and conditions; the others stay as they are. */
export function writeGitRepoStatus(
  context: FleetContext,
  gitRepo: GitRepoState,
  { fields, conditions = [] }: { fields: Readonly<Partial<GitRepoStatus>>; conditions?: readonly ConditionChange[] },
): void {
  const time = timestamp(context.agenda.nowMs);
  let list = gitRepo.status.conditions;
  for (const condition of conditions) list = withCondition(list, condition, time);
  gitRepo.status = { ...gitRepo.status, ...fields, ...(list === undefined ? {} : { conditions: list }) };
  gitRepo.object = context.objects.putStatus("GitRepo", gitRepo, gitRepo.status);
}
