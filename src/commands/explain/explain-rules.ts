import { getSourceKind } from "../../core/fleet/helm-op.ts";
import { projectObject } from "../../core/fleet/project.ts";
import type { GitRepoRecord } from "../../core/fleet/record.ts";
import { compileMatcher } from "../../core/notification/resolving/match.ts";
import type { Notification, NotificationProblem } from "../../core/notification/schema/notification.ts";
import { type SpecCandidates, type EffectiveSpec, splitByValidity } from "../../core/notification/resolving/spec-in-effect.ts";
import {
  createCommandPolicy,
  needsGrant,
  type RepositoryGrant,
  createRepositoryPolicy,
} from "../../core/notification/resolving/repository-policy.ts";
import { resolveRules } from "../../core/notification/resolving/resolve.ts";
import { type NotificationIdentity, type Problem, listRuleNotifications } from "../../core/notification/rule.ts";
import { traceRule } from "../../core/notification/resolving/trace-rule.ts";
import type { KubernetesClient } from "../../kubernetes/client.ts";
import { listEach } from "../../kubernetes/list-each.ts";
import { fleetKinds } from "../../kubernetes/watch-fleet.ts";
import { type GitRepoName, MissingGitRepoError } from "../missing-git-repo-error.ts";
import { readNotificationSpecs } from "../notification-specs.ts";
import type { StageSources } from "../../core/notification/resolving/stages.ts";
import { isSameValue } from "../../core/fleet/same-record.ts";
import type { ExplainedRule } from "./rule-origins.ts";

/** The messages that Notifications send for a GitRepo, and why. */
export interface ExplainedRules {
  readonly gitRepo: GitRepoRecord;
  readonly rules: readonly ExplainedRule[];
  /** Problems that make a Notification invalid, or prevent it from sending for this GitRepo. */
  readonly problems: readonly NotificationProblem[];
  /** The Notifications whose last valid spec is in effect, with the problems of their edits. These are also among `problems`. */
  readonly fallbacks: readonly Fallback[];
  /** Valid Notifications that are in scope but do not select the GitRepo. */
  readonly notSelecting: readonly NotificationIdentity[];
  readonly remarks: readonly string[];
  readonly stageSources: StageSources;
}

interface Fallback {
  readonly notification: NotificationIdentity;
  readonly generation: number;
  readonly problems: readonly Problem[];
}

interface RulesRequest extends GitRepoName {
  /** The `--repository-policy` of `run`; empty if it is not known. */
  readonly grants: readonly RepositoryGrant[];
}

/** Reads the GitRepo and the Notifications that may select it. Throws KubernetesError or MissingGitRepoError. */
export async function explainRules(
  client: KubernetesClient,
  request: RulesRequest,
  signal: AbortSignal,
): Promise<ExplainedRules> {
  const { namespace, name } = request;
  const gitRepos: GitRepoRecord[] = [];
  const kind = getSourceKind(name);
  const onGitRepo = (object: unknown) => {
    const record = projectObject(object, { kind });
    if (record?.kind === "GitRepo") gitRepos.push(record);
  };
  const [, candidates] = await Promise.all([
    listEach(client, { resource: fleetKinds[kind].resource, namespace, onItem: onGitRepo }, signal),
    readNotificationSpecs(client, namespace, signal),
  ]);
  const gitRepo = gitRepos.find((it) => it.name === name);
  if (gitRepo === undefined) throw new MissingGitRepoError({ namespace, name }, gitRepos);
  return resolveForGitRepo(gitRepo, { candidates, grants: request.grants });
}

function resolveForGitRepo(
  gitRepo: GitRepoRecord,
  { candidates, grants }: { candidates: readonly (SpecCandidates & EffectiveSpec)[]; grants: readonly RepositoryGrant[] },
): ExplainedRules {
  const { valid, invalid } = splitByValidity(candidates);
  const resolution = resolveRules(valid, { policy: createCommandPolicy(grants) }, invalid);
  const { rules, problems } = resolution.getRules(gitRepo);
  // Other namespaces are not read here, so it is unknown which of them are in use.
  const atWorst = resolveRules(valid, { policy: createCommandPolicy(grants), isWorkspace: () => true }, invalid).getRules(
    gitRepo,
  );
  const warnings = atWorst.problems
    .filter(
      ({ problem }) => problem.code === "ContextNotAllowed" && !problems.some((it) => it.problem.message === problem.message),
    )
    .map(({ problem }) => `If that namespace is in use: ${problem.message}`);
  const isSelecting = (it: Notification) => compileMatcher(it)(gitRepo);
  const isGrantMissing = grants.length === 0 && !createRepositoryPolicy([])(gitRepo) && rules.some(needsGrant);
  const grantNote = `Statuses, comments and deployments for namespace ${gitRepo.namespace} are only sent if "signalman run" has a --repository-policy for it. Pass the same flag to explain to check this.`;
  return {
    gitRepo,
    rules: rules.map((rule) => {
      const traced = traceRule(rule, valid);
      const muting = invalid
        .map(({ kind, namespace, name }) => ({ notification: { kind, namespace, name }, path: [] }))
        .filter(({ notification }) => rule.suspended && listRuleNotifications(rule).some((it) => isSameValue(it, notification)));
      return { rule, traced: { ...traced, suspendedBy: [...traced.suspendedBy, ...muting] } };
    }),
    problems: [
      ...candidates.flatMap((it) => it.problems.map((problem) => ({ notification: it.identity, problem }))),
      ...resolution.problems,
      ...problems.filter((it) => !it.isWarning),
    ],
    fallbacks: candidates.flatMap(({ identity: notification, lastValid, problems }) =>
      lastValid === null || problems.length === 0 ? [] : { notification, generation: lastValid.generation, problems },
    ),
    stageSources: resolution.getStageSources(gitRepo),
    notSelecting: valid.filter((it) => !isSelecting(it)).map((it) => it.identity),
    remarks: [...(isGrantMissing ? [grantNote] : []), ...warnings],
  };
}
