import type { BundleRecord } from "../../fleet/bundle-record.ts";
import { sourceLabelPrefix } from "../../fleet/source-labels.ts";
import { isFullSha } from "../../git/cherry-pick-trailers.ts";
import { parseRepository, getRepositoryKey } from "../../git/parse-repository.ts";
import { quotePrintable } from "../../fields/format-value.ts";
import { proposeGrant } from "../../notification/resolving/repository-policy.ts";
import type { CoreState } from "../../state/core-state.ts";
import { getGitCache } from "../../state/git-access.ts";
import { createCommitGraph } from "../../state/create-commit-graph.ts";
import { buildApplicationRollout } from "./application-rollout.ts";
import type { SubjectAction, RuleWithStreams } from "./subject-action.ts";
import { type CommentSource, toSourceSubject, listRuleSources } from "../../delivery/stream/followed-subjects.ts";

// A GitRepo often deploys an application that is built from another repository. A label on its Bundle then names the
// application's commit, and `pullRequestComment.sources` names the repository, whose pull requests get the comments.

interface Application extends RuleWithStreams {
  readonly source: CommentSource;
  /** The target's bundles that have the source's label. */
  readonly bundles: readonly BundleRecord[];
}

/**
 * The applications that the target's bundles reference by a label. A label specifies only a commit; the Notification specifies
 * the repository.
 */
export function listSourceActions(state: CoreState, context: RuleWithStreams, now: number): readonly SubjectAction[] {
  const sources = listRuleSources(context.rule);
  if (sources.length === 0) return [];
  const all = listLabelledBundles(context);
  const named = new Set(context.rules.flatMap(listRuleSources).map(getSourceLabel));
  const unnamed = all.flatMap((it) => Object.keys(it.sourceLabels ?? {})).filter((it) => !named.has(it));
  for (const label of unnamed)
    addLabelProblem(
      state,
      { ...context, label },
      "no entry of pullRequestComment.sources has this name. Add one, or correct the label.",
    );
  return sources.flatMap((source) => {
    const bundles = all.filter((it) => it.sourceLabels?.[getSourceLabel(source)] !== undefined);
    const isUsed = bundles.length > 0 || context.streams.has(toSourceSubject(source));
    return isUsed ? [decideSourceAction(state, { ...context, source, bundles }, now)] : [];
  });
}

function decideSourceAction(state: CoreState, application: Application, now: number): SubjectAction {
  const { rule, rollout, source, bundles } = application;
  const { uid, namespace } = rollout.gitRepo;
  const subject = toSourceSubject(source);
  const label = getSourceLabel(source);
  const hold = (problem = ""): SubjectAction => {
    if (problem !== "") addLabelProblem(state, { ...application, label }, problem);
    return { subject, kind: "hold" };
  };
  const host = parseRepository(rollout.gitRepo.repo)?.host;
  const repo = `https://${host}/${source.repository}`;
  const repository = host === undefined ? null : parseRepository(repo);
  if (repository === null) return hold(`${source.repository} is not a repository on the same host as the GitRepo.`);
  if (!state.repositoryPolicy({ namespace, repo }))
    return hold(
      `namespace ${namespace} is not allowed to report to ${source.repository}. ` +
        proposeGrant({ namespace, repository: source.repository, only: "comments" }),
    );
  state.references.add(uid, { rule, repository: getRepositoryKey(repository) });
  const graph = createCommitGraph(state, { repo, branch: "", namespace, rule }, now);
  const [commit, other] = [...new Set(bundles.map((it) => it.sourceLabels?.[label]?.toLowerCase() ?? ""))].sort();
  // No bundle has the label. The application counts as no longer deployed only once the rollout is ready.
  if (commit === undefined) return rollout.phase === "ready" ? { subject, kind: "vacant", graph } : hold();
  if (!isFullSha(commit)) return hold(`${quotePrintable(commit)} is not a full commit SHA. Use all 40 characters.`);
  // While Fleet is writing the bundles of a commit, their labels may differ without being a mistake.
  const areFromOneCommit = new Set(bundles.map((it) => it.commit)).size === 1;
  if (other !== undefined && areFromOneCommit)
    return hold(
      `its bundles specify both "${commit}" and ${quotePrintable(other)}. Use a separate source name for each version.`,
    );
  // An unknown commit must not reach the stream: the next range of pull requests would begin there.
  const { isFound, problem } = getGitCache(state, { namespace, repo, rule }).findCommit({ repository, commit }, now);
  if (!isFound)
    return hold(
      problem && `${commit} cannot be read in ${source.repository}: ${problem}. Check the label and the account's permissions.`,
    );
  // Until Fleet has written the bundles, their labels are those of an earlier commit.
  const { targetBundles, key } = rollout;
  if (targetBundles?.isWritten !== true || bundles.some((it) => it.commit !== key.commit)) return hold();
  const own = buildApplicationRollout(rollout, targetBundles, { repo, commit, bundles: bundles.map((it) => it.name) });
  return { subject, kind: "report", rollout: own, graph };
}

/** The labelled bundles that are deployed to a cluster of the rule's target. */
function listLabelledBundles({ rule, partition: { view, matchTarget } }: RuleWithStreams): readonly BundleRecord[] {
  const labelled = [...view.bundles.values()].filter((it) => it.sourceLabels !== undefined && !it.deleting);
  if (labelled.length === 0) return [];
  const deployed = new Set<string>();
  for (const it of view.bundleDeployments.values())
    if (!deployed.has(it.bundleName) && !it.deleting && matchTarget(it)?.target === rule.target) deployed.add(it.bundleName);
  return labelled.filter((it) => deployed.has(it.name));
}

function getSourceLabel({ name }: CommentSource): string {
  return sourceLabelPrefix + name;
}

function addLabelProblem(
  { references }: CoreState,
  { rule, rollout, label }: RuleWithStreams & { label: string },
  reason: string,
): void {
  const { uid, namespace, name } = rollout.gitRepo;
  references.add(uid, { rule, problem: `Label ${label} in GitRepo ${namespace}/${name} is ignored: ${reason}` });
}
