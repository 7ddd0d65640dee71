import type { BundleRecord } from "../../fleet/record.ts";
import { sourceLabelPrefix } from "../../fleet/source-labels.ts";
import { isFullSha } from "../../git/copies.ts";
import { parseRepository, repositoryKey } from "../../git/parse-repository.ts";
import { printable } from "../../fields/found.ts";
import { proposeGrant } from "../../notification/resolving/repository-policy.ts";
import type { CoreState } from "../../state/core-state.ts";
import { knownGitOf } from "../../state/known-git-of.ts";
import { knowledgeOf } from "../../state/knowledge-of.ts";
import { applicationRollout } from "./application-rollout.ts";
import type { Concern, FollowingRule } from "./concern.ts";
import { type Source, sourceSubject, sourcesOf } from "../../delivery/stream/followed.ts";

interface Application extends FollowingRule {
  readonly source: Source;
  /** The target's bundles that have the source's label. */
  readonly bundles: readonly BundleRecord[];
}

/** The applications that the target's bundles name by a label. A label gives only a commit: the Notification gives the repository. */
export function sourceConcerns(state: CoreState, following: FollowingRule, now: number): readonly Concern[] {
  const sources = sourcesOf(following.rule);
  if (sources.length === 0) return [];
  const all = bundlesOfTarget(following);
  const named = new Set(following.rules.flatMap(sourcesOf).map(labelOf));
  const unnamed = all.flatMap((it) => Object.keys(it.sourceLabels ?? {})).filter((it) => !named.has(it));
  for (const label of unnamed)
    complain(
      state,
      { ...following, label },
      "no entry of pullRequestComment.sources has this name. Add one, or correct the label.",
    );
  return sources.flatMap((source) => {
    const bundles = all.filter((it) => it.sourceLabels?.[labelOf(source)] !== undefined);
    const isUsed = bundles.length > 0 || following.streams.has(sourceSubject(source));
    return isUsed ? [concernOf(state, { ...following, source, bundles }, now)] : [];
  });
}

function concernOf(state: CoreState, application: Application, now: number): Concern {
  const { rule, rollout, source, bundles } = application;
  const { uid, namespace } = rollout.gitRepo;
  const [subject, label] = [sourceSubject(source), labelOf(source)];
  const hold = (problem = ""): Concern => {
    if (problem !== "") complain(state, { ...application, label }, problem);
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
  state.references.add(uid, { rule, repository: repositoryKey(repository) });
  const knowledge = knowledgeOf(state, { repo, branch: "", namespace, rule }, now);
  const [commit, other] = [...new Set(bundles.map((it) => it.sourceLabels?.[label]?.toLowerCase() ?? ""))].sort();
  if (commit === undefined) return rollout.phase === "ready" ? { subject, kind: "vacant", knowledge } : hold();
  if (!isFullSha(commit)) return hold(`${printable(commit)} is not a full commit SHA. Use all 40 characters.`);
  if (other !== undefined && new Set(bundles.map((it) => it.commit)).size === 1)
    return hold(`its bundles specify both "${commit}" and ${printable(other)}. Use a separate source name for each version.`);
  // An unknown commit must not reach the stream: the next range of pull requests would begin there.
  const { isFound, problem } = knownGitOf(state, { namespace, repo, rule }).findCommit({ repository, commit }, now);
  if (!isFound)
    return hold(
      problem && `${commit} cannot be read in ${source.repository}: ${problem}. Check the label and the account's permissions.`,
    );
  // Until Fleet has written the bundles, their labels are those of an earlier commit.
  const { targetBundles, key } = rollout;
  if (targetBundles?.isWritten !== true || bundles.some((it) => it.commit !== key.commit)) return hold();
  const own = applicationRollout(rollout, targetBundles, { repo, commit, bundles: bundles.map((it) => it.name) });
  return { subject, kind: "report", rollout: own, knowledge };
}

/** The labelled bundles that go to a cluster of the rule's target. */
function bundlesOfTarget({ rule, division: { view, claimOn } }: FollowingRule): readonly BundleRecord[] {
  const labelled = [...view.bundles.values()].filter((it) => it.sourceLabels !== undefined && !it.deleting);
  if (labelled.length === 0) return [];
  const deployed = new Set<string>();
  for (const it of view.bundleDeployments.values())
    if (!deployed.has(it.bundleName) && !it.deleting && claimOn(it)?.target === rule.target) deployed.add(it.bundleName);
  return labelled.filter((it) => deployed.has(it.name));
}

function labelOf({ name }: Source): string {
  return sourceLabelPrefix + name;
}

function complain({ references }: CoreState, { rule, rollout, label }: FollowingRule & { label: string }, why: string): void {
  const { uid, namespace, name } = rollout.gitRepo;
  references.add(uid, { rule, problem: `Label ${label} in GitRepo ${namespace}/${name} is ignored: ${why}` });
}
