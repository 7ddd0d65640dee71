import { limits } from "../../limits.ts";
import { reportedText } from "../../message/compose.ts";
import { type ForHistory, restatedText, wholeError } from "../../message/for-history.ts";
import type { Message } from "../../message/message.ts";
import { type PlacedCluster, placedClusters, placementTexts } from "../../message/placement.ts";
import { concernedBy } from "../../message/pull-request-view.ts";
import type { EventType } from "../../notification/rule.ts";
import { cut } from "../../template/cut.ts";
import { withPullRequests } from "./draft.ts";
import type { Knowledge } from "./knowledge.ts";
import type { Draft } from "./pass.ts";

/** The folders only serve to tell apps apart, and each waiting message has them. */
const pathsMax = 10;
const pathMax = 200;

/** Completes the bare message from git history, and adds `Message.forHistory`. null: an answer is missing. */
export function withHistoryDetails(draft: Draft, bare: Message, knowledge: Knowledge): Message | null {
  const { rollout, journal, ledger, gate, received } = draft;
  const isGuessed = (ledger.gapVersion ?? 0) > received.toldVersion;
  const message = withPullRequests(draft, bare, knowledge);
  if (message === null) return null;
  const { firstLine: title, author } = reportedText(knowledge.commitText?.(rollout.key.commit) ?? { firstLine: "", author: "" });
  const forHistory: ForHistory = {
    change: journal.turns.at(-1)?.change,
    title,
    author,
    error: wholeError(rollout.failure),
    readyMs: (rollout.phase === "ready" && journal.readyMs) || undefined,
    mayLackPullRequests: isGuessed || concernedBy(message).length >= limits.pullRequestsMax || undefined,
    gate,
    clusters: clustersOf(draft),
    paths: rollout.gitRepo.paths?.slice(0, pathsMax).map((it) => cut(it, pathMax)),
  };
  return { ...message, forHistory };
}

function clustersOf({ rollout, eachCluster }: Pick<Draft, "rollout" | "eachCluster">): readonly PlacedCluster[] | undefined {
  return eachCluster && placedClusters(eachCluster(), rollout.gitRepo.namespace);
}

/** The event to send again if the gate's time, the labels or the clusters have changed, or the commit has turned out to be a change. */
export function restatedForHistory({
  received: { acknowledged, shownText },
  journal,
  gate,
  rollout,
  eachCluster,
}: Pick<Draft, "received" | "journal" | "gate" | "rollout" | "eachCluster">): EventType | null {
  if (acknowledged === null || acknowledged.event === "any") return null;
  // Clusters arrive one by one during a rollout, and flap during a crash loop. Neither may cost a write each time.
  const compared = { deploying: 1, failed: 2, ready: 3 }[rollout.phase];
  const placement = placementTexts(rollout.gitRepo, compared > 1 ? clustersOf({ rollout, eachCluster }) : []).slice(0, compared);
  if (shownText.startsWith([restatedText({ change: journal.turns.at(-1)?.change, gate }), ...placement].join(" "))) return null;
  return acknowledged.event === "GitRepoRolledBack" ? "GitRepoReady" : acknowledged.event;
}
