import { limits } from "../../limits.ts";
import { reportedRollout } from "../../message/compose.ts";
import type { Message } from "../../message/message.ts";
import { withoutVersion } from "../../message/sentences/app-words.ts";
import type { BundleChange, Changes } from "../../verdict/bundles/bundle-changes.ts";
import type { ClusterCounts, Failure, Rollout } from "../../verdict/rollout.ts";
import { mergedChange } from "../changes/on-cluster.ts";
import type { AppChange, AppPass } from "./app-pass.ts";
import { type Share, appsOfShares, sharesOf } from "./shares.ts";
import { wholeGitRepo } from "../../verdict/blanks.ts";

/** The rollout as it would be if the GitRepo had only these apps, and only in these stages. */
export function shownRollout(changes: readonly AppChange[], pass: AppPass): Pick<Message, "rollout" | "apps"> {
  const { rollout } = pass;
  const [first] = changes as [AppChange];
  const { event, details, after } = first;
  const isWhole = after.identity.bundle === wholeGitRepo;
  const shares = sharesOf(changes, pass);
  // A failure or a wait is explained by the first app, and by its first cluster in any stage, as in a comment.
  const verdicts = changes
    .flatMap((it) => (it.after.identity.bundle === after.identity.bundle ? (it.verdict ?? []) : []))
    .sort((one, other) => (firstUnready(one) < firstUnready(other) ? -1 : 1));
  const counted = event === "AppFailed" && verdicts.length > 0 ? verdicts.map((it) => it.clusters) : countsByPass(shares);
  const clusters = isWhole ? { ...rollout.clusters, failed: 0, failedNames: [] } : sumOf(counted);
  const phase = shownPhase(changes);
  const moved = mergedChanges(shares.map((it) => it.moved));
  const { workloadUrl, causeId, waitingFor = [] } = verdicts[0] ?? {};
  const { workloadUrl: _workloadUrl, causeId: _causeId, ...whole } = rollout;
  const reported = reportedRollout({
    ...whole,
    phase,
    confirming: false,
    changed: details?.isLater !== true && (event !== "AppRecovered" || moved.changedCount > 0),
    clusters,
    failure: shownFailure(first, verdicts),
    waitingFor,
    bundles: isWhole ? rollout.bundles : new Set(shares.flatMap((it) => it.bundles)).size,
    ...(workloadUrl !== undefined && { workloadUrl }),
    ...(causeId !== undefined && { causeId }),
  });
  if (isWhole) return { rollout: reported };
  const named = appsOfShares(shares, { moved, pass });
  // While some clusters still wait for the fix, the message must not say that the whole stage runs the fix's version.
  const listed = event === "AppRecovered" && phase !== "ready" ? named.listed.map(withoutVersion) : named.listed;
  const counts = rollout.bundles > 1 ? { ready: clusters.ready, total: clusters.total } : undefined;
  return { rollout: { ...reported, changes: moved }, apps: { ...named, listed, counts } };
}

function firstUnready({ clusters }: Rollout): string {
  return clusters.failedNames[0] ?? clusters.updatingNames[0] ?? clusters.offlineNames[0] ?? "";
}

/** The folders of two stages can run on the same clusters. They are then in one pass, and are counted together. */
function countsByPass(shares: readonly Share[]): readonly ClusterCounts[] {
  return [...Map.groupBy(shares, (it) => it.pass)].map(([{ targetBundles }, own]) => {
    const bundles = own.flatMap((it) => it.bundles);
    const places = own.flatMap(({ concern }) => Object.entries((concern.only === undefined && concern.places) || {}));
    return targetBundles.countsOf(bundles, Object.fromEntries(places));
  });
}

/** Each of `all` is about the clusters of another stage. */
function sumOf(all: readonly ClusterCounts[]): ClusterCounts {
  const count = (read: (it: ClusterCounts) => number) => all.reduce((sum, it) => sum + read(it), 0);
  const names = (read: (it: ClusterCounts) => readonly string[]) => all.flatMap(read).sort().slice(0, limits.listedClustersMax);
  return {
    total: count((it) => it.total),
    ready: count((it) => it.ready),
    failed: count((it) => it.failed),
    offline: count((it) => it.offline),
    paused: count((it) => it.paused),
    updating: count((it) => it.updating),
    offlineNames: names((it) => it.offlineNames),
    pausedNames: names((it) => it.pausedNames),
    failedNames: names((it) => it.failedNames),
    updatingNames: names((it) => it.updatingNames),
  };
}

/** Lists each bundle once. The lists may be cut, so a count is exact only if the stages have the same bundles or few. */
function mergedChanges(all: readonly Changes[]): Changes {
  const [only] = all.length === 1 ? all : [];
  if (only !== undefined) return only;
  const listOf = (read: (it: Changes) => readonly BundleChange[]) =>
    [...Map.groupBy(all.flatMap(read), (it) => it.name).values()].map(mergedChange);
  const [added, changed] = [listOf((it) => it.added), listOf((it) => it.changed)];
  const addedCount = Math.max(added.length, ...all.map((it) => it.addedCount));
  const changedCount = Math.max(changed.length, ...all.map((it) => it.changedCount));
  return { added, changed, removed: [], addedCount, changedCount, removedCount: 0 };
}

/** Apps count as ready if the present content of each is the content that last ran well. */
function shownPhase(changes: readonly AppChange[]): Rollout["phase"] {
  const [{ event }] = changes as [AppChange];
  if (event === "AppFailed") return "failed";
  const runsPresentContent = ({ after, pass }: AppChange) =>
    after.ran === pass?.targetBundles.byName.get(after.identity.bundle)?.facts;
  return changes.every(runsPresentContent) ? "ready" : "deploying";
}

/**
 * The failure of an AppFailed. It omits whether the failure is older than Fleet's commit, as the message names the app's own
 * change.
 */
function shownFailure({ event, details }: AppChange, verdicts: readonly Rollout[]): Failure | null {
  const [verdict] = verdicts;
  if (event !== "AppFailed" || !verdict?.failure) return null;
  const { kind, message, uninstalled, isStall, isOnlyModified } = verdict.failure;
  const clusters = verdicts.flatMap((it) => it.failure?.clusters ?? []).slice(0, limits.listedClustersMax);
  const failure: Failure = { kind, message, clusters, ...(uninstalled && { uninstalled }), ...(isStall && { isStall }) };
  return isOnlyModified && details?.isLater === true ? { ...failure, isOnlyModified, isDrift: true } : failure;
}
