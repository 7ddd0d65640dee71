import { getHelmOpName } from "../../fleet/helm-op.ts";
import type { GitRepoRecord } from "../../fleet/record.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { compileGlob, type Glob } from "./glob.ts";
import { type LabelSelector, matchesLabels } from "../../fleet/label-selector.ts";
import type { Notification } from "../schema/notification.ts";
import type { NotificationIdentity } from "../rule.ts";

interface GitReposSpec {
  readonly names?: readonly string[] | undefined;
  readonly namespaces?: readonly string[] | undefined;
  readonly selector?: LabelSelector | undefined;
}

/** The fields of a GitRepo that its rules depend on. */
export type SelectedGitRepo = Pick<GitRepoRecord, "namespace" | "name" | "labels" | "repo" | "branch" | "revision">;

/** True if the two records agree in every field that rules depend on. */
export function hasSameRuleInputs(one: SelectedGitRepo, other: SelectedGitRepo): boolean {
  if (one === other) return true;
  const { namespace, name, repo, branch, revision } = one;
  const isSameGitRepo = namespace === other.namespace && name === other.name && repo === other.repo;
  return isSameGitRepo && branch === other.branch && revision === other.revision && isSameValue(one.labels, other.labels);
}

/** True if the Notification selects the GitRepo. */
export type GitRepoMatcher = (gitRepo: Pick<GitRepoRecord, "namespace" | "name" | "labels">) => boolean;

/**
 * Compiles `spec.gitRepos`. A Notification selects in its own namespace. A ClusterNotification selects in the namespaces that it
 * names, by default in all. Names, namespaces and labels must all match; an absent field matches everything.
 * `spec.helmOps` selects HelmOps in the same way, but selects none if it is absent.
 */
export function compileMatcher({ identity, spec }: Notification): GitRepoMatcher {
  const matchesGitRepo = compileSelection(identity, spec.gitRepos ?? {});
  const matchesHelmOp = spec.helmOps === undefined ? () => false : compileSelection(identity, spec.helmOps);
  return (gitRepo) => {
    const name = getHelmOpName(gitRepo.name);
    return name === null ? matchesGitRepo(gitRepo) : matchesHelmOp({ ...gitRepo, name });
  };
}

function compileSelection(identity: NotificationIdentity, selection: GitReposSpec): GitRepoMatcher {
  const { names, namespaces, selector } = selection;
  const matchesName = compileGlobs(names);
  const isCluster = identity.kind === "ClusterNotification";
  const matchesNamespace: Glob = isCluster ? compileGlobs(namespaces) : (it) => it === identity.namespace;
  return ({ namespace, name, labels }) =>
    matchesNamespace(namespace) && matchesName(name) && (selector === undefined || matchesLabels(selector, labels));
}

/** True if `spec.gitRepos` excludes no GitRepo of a namespace. */
export function selectsAllGitRepos({ spec }: Notification): boolean {
  const { names, selector: { matchLabels = {}, matchExpressions = [] } = {} }: GitReposSpec = spec.gitRepos ?? {};
  const hasAllNames = names === undefined || names.some((it) => /^\*+$/.test(it));
  return hasAllNames && Object.keys(matchLabels).length === 0 && matchExpressions.length === 0;
}

/**
 * True if the Notification has a label selector and all its other conditions match. The labels of a deleted GitRepo are unknown.
 */
export function selectsWithLabels({ identity, spec }: Notification, gitRepo: { namespace: string; name: string }): boolean {
  const field = getHelmOpName(gitRepo.name) === null ? "gitRepos" : "helmOps";
  const { selector, ...others }: GitReposSpec = spec[field] ?? {};
  if (selector === undefined) return false;
  return compileMatcher({ identity, spec: { ...spec, [field]: others } } as Notification)({ ...gitRepo, labels: {} });
}

/** Compiles `spec.gitRepos` without its label selector: true for a GitRepo that would be selected if it had the right labels. */
export function compileMatcherWithoutLabels({
  identity,
  spec,
}: Notification): (gitRepo: { namespace: string; name: string }) => boolean {
  const selects = compileSelection(identity, { ...spec.gitRepos, selector: undefined });
  return ({ namespace, name }) => selects({ namespace, name, labels: {} });
}

/** True if a ClusterNotification can select GitRepos or HelmOps of the namespace. */
export function coversNamespace({ spec }: Notification, namespace: string): boolean {
  const selections: readonly GitReposSpec[] = [spec.gitRepos ?? {}, ...(spec.helmOps === undefined ? [] : [spec.helmOps])];
  return selections.some((it) => compileGlobs(it.namespaces)(namespace));
}

function compileGlobs(patterns: readonly string[] | undefined): Glob {
  if (patterns === undefined) return () => true;
  const globs = patterns.map(compileGlob);
  return (name) => globs.some((glob) => glob(name));
}
