import { type CommentRow, getRowWait } from "./comment-row.ts";
import { getPreexistingVerdict } from "../sentences/preexisting-failure.ts";
import { podFailureKinds } from "../../verdict/rollout.ts";
import { formatNameList, shortenSha } from "../sentences/names.ts";
import { uncapitalize } from "../../text/letter-case.ts";
import { getRowApps, formatCommentCommit, formatMarkdownName } from "./comment-names.ts";
import { type ShownVerdict, type VerdictKind, formatVerdictLabel, verdictTexts } from "../sentences/verdict-labels.ts";
import { escapeMarkdown } from "../../text/escape-markdown.ts";
import { stripPreviousVersion } from "../sentences/app-text.ts";
import { formatSharedWith } from "../pull-request-view.ts";
import type { NamedApp } from "../../verdict/bundles/named-apps.ts";
import { limits } from "../../limits.ts";
import { formatOfflineSuffix } from "../sentences/progress.ts";
import { formatCauseFirst } from "../sentences/cause-first.ts";
import { formatStatement } from "../sentences/statement.ts";

/** `✅ Deployed`, in Markdown, including what the row is waiting for. Used in templates. */
export function formatFullRowLabel(row: CommentRow): string {
  const wait = getRowWait(row);
  return formatRowLabel(row, wait === undefined ? "" : `: ${escapeMarkdown(formatCauseFirst(wait, limits.summaryMax))}`);
}

/** The label in the default comment. It omits what the row is waiting for, because a note shows that. */
export function formatShortRowLabel(row: CommentRow): string {
  return formatRowLabel(row, "");
}

function formatRowLabel(row: CommentRow, wait: string): string {
  const verdict = getRowVerdict(row);
  return `${verdictTexts[verdict.kind].icon} ${verdict.start ?? ""}${formatVerdictLabel(verdict)}${wait}${formatRelatedLandings(row)}`;
}

/** ` (as #9) (in one rollout with #3)`: the other landings that the row's verdict is about. */
export function formatRelatedLandings({ deployedAs, sharedWith }: CommentRow): string {
  return `${deployedAs === undefined ? "" : ` (as ${deployedAs})`}${formatSharedWith(sharedWith)}`;
}

/** The texts are in Markdown. `start` comes before the label. */
export type RowVerdict = ShownVerdict & { readonly start?: string };

export function getRowVerdict(row: CommentRow): RowVerdict {
  const { detail, podFault, rolledBackTo } = row;
  switch (row.state) {
    case "deployed":
      return getSuccessVerdict(row);
    case "inProgress":
      if (detail?.kind === "overtaken")
        return { kind: "overtaken", start: `${formatMarkdownName(shortenSha(detail.commit))} failed; ` };
      return { kind: podFault ?? (detail?.kind === "waiting" ? "waiting" : "underWay") };
    case "failed":
      return getFailureVerdict(row);
    case "reverted":
      return { kind: "reverted", rest: formatBySuffix(row) + (row.isUnderWay === true ? ", which is still deploying" : "") };
    case "replaced":
      return { kind: "replaced", rest: `${formatBySuffix(row)}; ${describeReplacement(row)}` };
    case "unconfirmed":
      return { kind: "unconfirmed" };
    case "rolledBack":
      return { kind: "rolledBack", rest: ` to ${formatCommentCommit(rolledBackTo)}` };
    case "rewritten":
      if (row.isSwitched === true) return { kind: "switched", rest: `: Fleet switched to ${formatCommentCommit(rolledBackTo)}` };
      return { kind: "rewritten", rest: `: history was rewritten to ${formatCommentCommit(rolledBackTo)}` };
    case "removed":
      return getRemovalVerdict(row);
  }
}

function getSuccessVerdict({ changed, previewOf, by, detail, offline, notes }: CommentRow): RowVerdict {
  const offlineNote =
    detail?.kind === "offline" ? escapeMarkdown(formatOfflineSuffix({ clusters: { offline, offlineNames: detail.names } })) : "";
  const since = notes?.changedSince === undefined ? "" : `; later changed by ${notes.changedSince}`;
  // A preview runs its pull request even if the last push changed nothing.
  if (!changed && previewOf === undefined) return { kind: "unchanged", rest: offlineNote + since };
  return {
    kind: since === "" ? "deployed" : "deployedEarlier",
    rest: (by === undefined ? "" : `, after ${by}`) + offlineNote + since,
  };
}

function getFailureVerdict(row: CommentRow): RowVerdict {
  const { isDrift, by, detail } = row;
  if (isDrift === true) return { kind: "edited" };
  if (by !== undefined) return { kind: "heldUp", rest: formatBySuffix(row) };
  if (detail?.kind === "heldUp") return { kind: "heldUp", rest: detail.isByChange ? " by another failed change" : "" };
  // "standing" marks a pre-existing failure.
  if (detail?.kind !== "standing") return { kind: "failed" };
  return getPreexistingVerdict(detail);
}

function getRemovalVerdict({ detail, moves }: CommentRow): RowVerdict {
  if (moves !== undefined) return { kind: "movedOut" };
  if (detail?.kind !== "kept") return { kind: "removed" };
  if (detail.names === undefined) return { kind: "kept", rest: "; its resources are kept" };
  const kept = `; ${uncapitalize(verdictTexts.kept.label)}: ${formatNameList(detail.names, detail.names.length)}`;
  return { kind: "removedInPart", rest: escapeMarkdown(kept) };
}

/** ` by #2`, or "". The text is not escaped, because escaping would keep "#2" from becoming a link. */
function formatBySuffix({ by }: CommentRow): string {
  return by === undefined ? "" : ` by ${by}`;
}

/** What runs in place of a replaced change: `cart 2.0.0 is deployed`. If a version is not known, the commit is named instead. */
function describeReplacement(row: CommentRow): string {
  const { apps, more, moreRemoved } = getRowApps(row);
  const isKnown = (it: NamedApp) => it.isRemoved === true || (it.version ?? it.byStage) !== undefined;
  if (row.apps?.commit !== row.commit || !apps.every(isKnown))
    return `${formatCommentCommit(row.commit)} ${verdictTexts.deployed.verb?.one}`;
  const running = apps.map((it) => ({ ...stripPreviousVersion(it), keepsVersion: undefined }));
  const statement = { apps: running, more, moreRemoved, places: [], isOnClusters: false };
  return escapeMarkdown(formatStatement({ ...statement, kind: "deployed" }));
}

/**
 * The verdicts that a first line may be about, most urgent first. Any other verdict ranks at the empty list, between problems and
 * success.
 */
const verdictsByUrgency: readonly (readonly VerdictKind[])[] = [
  ["failed"],
  ["edited", "heldUp", "failingSince", "heldBackByFailure", "deployedBesideFailure", ...podFailureKinds],
  [],
  ["deployed", "deployedEarlier"],
  ["underWay", "waiting", "overtaken"],
  // A pre-existing failure of a GitRepo that the pull request did not change is only a note, and not the pull request's outcome.
  ["unchangedBesideFailure"],
  ["unchanged"],
];

/** Ranks a row for the first line. A lower value is more urgent. */
export function getRowUrgency(row: CommentRow): number {
  const { kind } = getRowVerdict(row);
  const rank = verdictsByUrgency.findIndex((it) => it.includes(kind));
  return rank === -1 ? verdictsByUrgency.findIndex((it) => it.length === 0) : rank;
}
