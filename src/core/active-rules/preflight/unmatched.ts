import { quotePrintable } from "../../fields/format-value.ts";
import { getSourceKind } from "../../fleet/helm-op.ts";
import { isPlatformNamespace } from "../../fleet/platform-namespace.ts";
import type { ClusterRecord, GitRepoRecord } from "../../fleet/record.ts";
import { formatNameList } from "../../message/sentences/names.ts";
import { findSelectingNotifications } from "../../notification/resolving/find-selecting.ts";
import { coversNamespace, selectsAllGitRepos } from "../../notification/resolving/match.ts";
import { matchesCluster } from "../../notification/resolving/matches-cluster.ts";
import type { ClusterMatch, Problem } from "../../notification/rule.ts";
import { isClusterEvent } from "../../notification/schema/destination-events.ts";
import type { Notification } from "../../notification/schema/notification.ts";
import { listSpecDestinations } from "../../notification/schema/list-destinations.ts";
import type { CoreState } from "../../state/core-state.ts";
import { findClosestMatch } from "../../text/suggest.ts";
import { indexByNotification } from "../problem-owners.ts";

// These warnings mention only objects that their reader may see, which are those in the Notification's own namespace. The status
// of a ClusterNotification may have readers in many tenants, so it mentions only objects in the platform's namespaces.

/**
 * Returns a function that finds the selector and the targets of a Notification that match nothing. Use it for only one round of
 * status updates.
 */
export function createUnmatchedFinder(state: CoreState): (own: Notification) => readonly Problem[] {
  const gitRepos = [...state.inventory.gitRepos(), ...state.gitReposElsewhere.all()];
  const byNamespace = Map.groupBy(gitRepos, (it) => it.namespace);
  const valid = state.notifications.resolution.levels.valid.map((it) => it.notification);
  const selectedBy = indexByNotification(gitRepos, (gitRepo) =>
    findSelectingNotifications(valid, gitRepo).map((it) => it.identity),
  );
  const unmatchedCounts = new Map<string, number>();
  return (own) => {
    if (own.spec.suspend === true) return [];
    const visible = own.identity.kind === "Notification" ? (byNamespace.get(own.identity.namespace) ?? []) : gitRepos;
    // A Notification for all GitRepos is not a mistake if no GitRepo exists yet.
    const isEarly = gitRepos.length === 0 && selectsAllGitRepos(own);
    const selected = selectedBy(own.identity);
    const targetWarnings = findEmptyTargets(state, { own, selected });
    if (isEarly || selected.length > 0 || isOnlyForClusters(own)) return targetWarnings;
    const unmatchedCount = (unmatchedCounts.get(own.identity.namespace) ?? 0) + 1;
    unmatchedCounts.set(own.identity.namespace, unmatchedCount);
    return [describeNothingSelected(own, visible, unmatchedCount <= hintedMax), ...targetWarnings];
  };
}

/** A hint reads the names of all GitRepos, so only this many Notifications of a namespace get one. */
const hintedMax = 20;

function isOnlyForClusters({ spec }: Notification): boolean {
  const lists = listSpecDestinations(spec).map((it) => it.configured.events);
  return lists.length > 0 && lists.every((events) => events?.every(isClusterEvent));
}

/** True if the Notification's status may mention the objects of this namespace. */
function mayDisclose({ identity }: Notification, namespace: string): boolean {
  return identity.kind === "Notification" ? namespace === identity.namespace : isPlatformNamespace(namespace);
}

function describeNothingSelected(own: Notification, visible: readonly GitRepoRecord[], hasHints: boolean): Problem {
  const { identity, spec } = own;
  const problem = (path: Problem["path"], text: string) => ({
    code: "NothingSelected",
    path,
    message: `No GitRepo is selected: ${text}`,
  });
  if (identity.kind === "Notification" && visible.length === 0) {
    const remedy = "Apply it in the namespace of your GitRepos, such as fleet-default.";
    return problem([], `a Notification applies only to its own namespace, and ${identity.namespace} has no GitRepos. ${remedy}`);
  }
  const disclosed = hasHints ? visible.filter((it) => mayDisclose(own, it.namespace)) : [];
  const names = [...new Set(disclosed.filter((it) => getSourceKind(it.name) === "GitRepo").map((it) => it.name))].sort();
  const suggestion = (spec.gitRepos?.names ?? [])
    .flatMap((it) => findClosestMatch(it, names) ?? [])
    .find((it) => !spec.gitRepos?.names?.includes(it));
  const hints = [
    ...(suggestion === undefined ? [] : [`Did you mean ${quotePrintable(suggestion)}?`]),
    ...(names.length === 0 ? [] : [`Existing GitRepos: ${formatNameList(names, 0, namesShownMax)}.`]),
    ...(names.length === 0 && disclosed.length > 0 && spec.helmOps === undefined
      ? ['To select HelmOps, add "helmOps: {}".']
      : []),
  ];
  return problem(["spec", "gitRepos"], ["nothing matches spec.gitRepos.", ...hints].join(" "));
}

const namesShownMax = 8;

function findEmptyTargets(
  state: CoreState,
  { own, selected }: { own: Notification; selected: readonly GitRepoRecord[] },
): readonly Problem[] {
  const targets = (own.spec.targets ?? []).flatMap(({ name, match }, index) =>
    match === undefined ? [] : { name, match, index },
  );
  if (targets.length === 0) return [];
  const { inventory } = state;
  const isInScope = ({ namespace }: ClusterRecord) =>
    own.identity.kind === "Notification" ? namespace === own.identity.namespace : coversNamespace(own, namespace);
  const localClusters = [...inventory.clusters()].filter(isInScope);
  const hasMatch = (match: ClusterMatch, clusters: readonly ClusterRecord[]) =>
    clusters.some((cluster) => matchesCluster(match, { cluster, groups: inventory.getClusterGroups(cluster) }));
  const unmatched = targets.filter((it) => !hasMatch(it.match, localClusters));
  if (unmatched.length === 0) return [];
  // A BundleNamespaceMapping lets a GitRepo deploy to the clusters of another namespace.
  const deployedClusters = listDeployedClusters(state, selected);
  if (localClusters.length + deployedClusters.length === 0) return [];
  const disclosed = localClusters.filter((it) => mayDisclose(own, it.namespace));
  return unmatched
    .filter((it) => !hasMatch(it.match, deployedClusters))
    .map(({ name, match, index }) => ({
      code: "EmptyTarget",
      path: ["spec", "targets", index, "match"],
      message: `The target ${quotePrintable(name)} matches no cluster. ${formatTargetHint(match, disclosed)}Fix its match field, or remove the target.`,
    }));
}

function listDeployedClusters({ inventory }: CoreState, gitRepos: readonly GitRepoRecord[]): readonly ClusterRecord[] {
  const views = gitRepos.flatMap((it) => inventory.view(it.uid) ?? []);
  return [...new Set(views.flatMap((view) => [...view.bundleDeployments.values()].flatMap((it) => view.getCluster(it) ?? [])))];
}

/**
 * Describes the clusters' actual names and labels, for comparison with the target's. Returns "", or sentences with a trailing
 * space.
 */
function formatTargetHint(
  { clusterName, clusterGroup, clusterSelector }: ClusterMatch,
  clusters: readonly ClusterRecord[],
): string {
  const displayNames = clusters.map((it) => it.displayName);
  const suggestion = clusterName === undefined ? null : findClosestMatch(clusterName, displayNames);
  const labels = Object.keys(clusterSelector?.matchLabels ?? {}).flatMap((key) => {
    const values = [...new Set(clusters.flatMap((it) => (Object.hasOwn(it.labels, key) ? (it.labels[key] ?? []) : [])))].sort();
    return values.length === 0
      ? []
      : `The label ${quotePrintable(key)} has the values ${formatNameList(values, 0, namesShownMax)}. `;
  });
  return [
    suggestion === null || suggestion === clusterName ? "" : `Did you mean ${quotePrintable(suggestion)}? `,
    clusterGroup === undefined ? "" : `The ClusterGroup ${quotePrintable(clusterGroup)} must exist and contain clusters. `,
    ...labels,
  ].join("");
}
