import { appOfGitRepo } from "../../app/name.ts";
import { helmOpNameOf } from "../../fleet/helm-op.ts";
import { limits } from "../../limits.ts";
import { reportedText } from "../../message/compose.ts";
import { type ForHistory, restatedText, wholeError } from "../../message/history/for-history.ts";
import type { Message } from "../../message/message.ts";
import { type PlacedCluster, placedClusters, placementTexts } from "../../message/history/placement.ts";
import { concernedBy } from "../../message/pull-request-view.ts";
import type { EventType } from "../../notification/rule.ts";
import { emptyLedger } from "../../pull-requests/ledger.ts";
import { cut } from "../../text/cut.ts";
import { showsSuccess } from "../../delivery/stream/journal.ts";
import { hasGap, historyLandings } from "../changes/history-landings.ts";
import { bundlesReportOf, bundlesText, causesText } from "../changes/report-bundles.ts";
import { versionsOf } from "../changes/versions.ts";
import { withPullRequests } from "./draft.ts";
import type { Knowledge } from "../../state/knowledge.ts";
import type { Draft } from "../pass.ts";
import { isOfGitRepo } from "../../verdict/bundles/bundle-failure.ts";
import { appsOn } from "../../app/apps-on.ts";
import { breaksJob } from "../../pull-requests/job-culprits.ts";
import { unreadableBundlesAmong } from "../../pull-requests/unwritten-bundles.ts";

/** Limits on the GitRepo's `paths` in a message. They only distinguish apps, and each waiting message has a copy. */
const pathsMax = 10;
const pathMax = 200;

/** Completes the bare message from git history, and adds `Message.forHistory`. null: an answer is missing. */
export function withHistoryDetails(draft: Draft, bare: Message, knowledge: Knowledge): Message | null {
  const { rollout, journal, gate } = draft;
  const message = withPullRequests(draft, bare, knowledge);
  const listed = historyLandings(draft, bare, knowledge);
  if (message === null || listed === null) return null;
  const { ofBundles, ...landings } = listed;
  const listedAfter = lateBeginningOf(draft);
  const isUnlisted = hasGap(draft) && listedAfter === undefined;
  // A chart has no pull requests that could be missing.
  const isGuessed = (isUnlisted || draft.pullRequestsPending === true) && helmOpNameOf(rollout.gitRepo.name) === null;
  const landingsCount = Math.max(concernedBy(message).length, landings.pushes?.length ?? 0);
  const { firstLine: title, author } = reportedText(knowledge.commitText?.(rollout.key.commit) ?? { firstLine: "", author: "" });
  const forHistory: ForHistory = {
    bundles: bundlesReportOf(draft, ofBundles),
    ...landings,
    change: journal.turns.at(-1)?.change,
    title,
    author,
    error: wholeError(rollout.failure),
    readyMs: (rollout.phase === "ready" && journal.readyMs) || undefined,
    mayLackPullRequests: isGuessed || landingsCount >= limits.pullRequestsMax || undefined,
    listedAfter,
    versions: versionsOf(draft),
    gate,
    clusters: clustersOf(draft),
    causes: causesText(rollout),
    blockedBy: rollout.failure !== null && isOfGitRepo(rollout.failure) ? unreadableAppsOf(draft) : undefined,
    paths: rollout.gitRepo.paths?.slice(0, pathsMax).map((it) => cut(it, pathMax)),
  };
  return { ...message, forHistory };
}

function unreadableAppsOf({ rollout, ledger }: Draft): readonly string[] {
  const apps = appsOn(rollout, ledger);
  return [...new Set(unreadableBundlesAmong(ledger.entries.filter(breaksJob), rollout).map((it) => apps.partOf(it).name))];
}

/** The commit at which the ledger began, if that is its only gap, and the history got that commit's success before then. */
function lateBeginningOf(draft: Draft): string | undefined {
  const [first, ...later] = draft.journal.turns;
  const isOnlyGap = hasGap(draft) && draft.ledger.gapVersion === emptyLedger.version + 1;
  return isOnlyGap && first !== undefined && later.length > 0 && showsSuccess(first) ? first.commit : undefined;
}

function clustersOf({ rollout, eachCluster }: Pick<Draft, "rollout" | "eachCluster">): readonly PlacedCluster[] | undefined {
  return eachCluster && placedClusters(eachCluster(), rollout.gitRepo.namespace);
}

type Restating = Pick<Draft, "pullRequestsPending" | "received" | "journal" | "ledger" | "gate" | "rollout" | "eachCluster">;

/** The event to send again if the history lacks something, although the commit's phase is the same. */
export function restatedForHistory(restating: Restating): EventType | null {
  const { acknowledged, shownText } = restating.received;
  if (acknowledged === null || acknowledged.event === "any") return null;
  if (hasAllButCauses(restating) && shownText.includes(causesText(restating.rollout) ?? "")) return null;
  return acknowledged.event === "GitRepoRolledBack" ? "GitRepoReady" : acknowledged.event;
}

/**
 * False if the gate's time, the versions, the names, the clusters or the bundles have changed, the commit has turned out to be a
 * change, or its pull requests have become known.
 */
export function hasAllButCauses(restating: Restating): boolean {
  const { received, journal, gate, rollout, ledger, eachCluster, pullRequestsPending } = restating;
  // Clusters arrive one by one during a rollout, and flap during a crash loop. Neither may cost a write each time.
  const compared = { deploying: 1, failed: 2, ready: 3 }[rollout.phase];
  const gitRepo = { ...rollout.gitRepo, app: appOfGitRepo(rollout.gitRepo) };
  const placement = placementTexts(gitRepo, compared > 1 ? clustersOf({ rollout, eachCluster }) : []).slice(0, compared);
  const versions = versionsOf({ rollout, ledger, journal });
  const text = restatedText({ change: journal.turns.at(-1)?.change, gate, versions, pullRequestsPending });
  const ofBundles = bundlesText({ rollout, ledger, journal }) ?? "";
  return received.shownText.startsWith([text, ...placement].join(" ")) && received.shownText.endsWith(ofBundles);
}
