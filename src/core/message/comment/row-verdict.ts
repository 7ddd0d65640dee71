import { type CommentRow, waitOf } from "./comment-row.ts";
import { standingVerdict } from "../sentences/standing-failure.ts";
import { podFaults } from "../../verdict/rollout.ts";
import { listNames, shortSha } from "../sentences/names.ts";
import { lowered } from "../../text/letter-case.ts";
import { appsOfRow, commitText, nameText } from "./comment-words.ts";
import { type ShownVerdict, type VerdictKind, labelOf, verdictWords } from "../sentences/verdict-words.ts";
import { escapeMarkdown } from "../../text/escape-markdown.ts";
import { withoutFormerVersion } from "../sentences/app-words.ts";
import { sharedWithText } from "../pull-request-view.ts";
import type { NamedApp } from "../../verdict/bundles/named-apps.ts";
import { limits } from "../../limits.ts";
import { offlineText } from "../sentences/progress.ts";
import { writeCauseFirst } from "../sentences/cause-first.ts";
import { statementText } from "../sentences/statement.ts";

/** `✅ Deployed`, in Markdown, with all that the row waits for. Templates get this. */
export function stateLabel(row: CommentRow): string {
  const wait = waitOf(row);
  return labelWith(row, wait === undefined ? "" : `: ${escapeMarkdown(writeCauseFirst(wait, limits.summaryMax))}`);
}

/** The label in the default comment. It leaves out what the row waits for, because that sentence is shown in a note. */
export function shortLabel(row: CommentRow): string {
  return labelWith(row, "");
}

function labelWith(row: CommentRow, wait: string): string {
  const verdict = rowVerdict(row);
  return `${verdictWords[verdict.kind].icon} ${verdict.start ?? ""}${labelOf(verdict)}${wait}${companyText(row)}`;
}

/** ` (as #9) (in one rollout with #3)`: the other landings that the row's verdict is about. */
export function companyText({ deployedAs, sharedWith }: CommentRow): string {
  return `${deployedAs === undefined ? "" : ` (as ${deployedAs})`}${sharedWithText(sharedWith)}`;
}

/** The texts are in Markdown. `start` comes before the label. */
export type RowVerdict = ShownVerdict & { readonly start?: string };

export function rowVerdict(row: CommentRow): RowVerdict {
  const { detail, podFault, rolledBackTo } = row;
  switch (row.state) {
    case "deployed":
      return successOf(row);
    case "inProgress":
      if (detail?.kind === "overtaken") return { kind: "overtaken", start: `${nameText(shortSha(detail.commit))} failed; ` };
      return { kind: podFault ?? (detail?.kind === "waiting" ? "waiting" : "underWay") };
    case "failed":
      return failureOf(row);
    case "reverted":
      return { kind: "reverted", rest: byText(row) + (row.isUnderWay === true ? ", which is still deploying" : "") };
    case "replaced":
      return { kind: "replaced", rest: `${byText(row)}; ${deployedInstead(row)}` };
    case "unconfirmed":
      return { kind: "unconfirmed" };
    case "rolledBack":
      return { kind: "rolledBack", rest: ` to ${commitText(rolledBackTo)}` };
    case "rewritten":
      if (row.isSwitched === true) return { kind: "switched", rest: `: Fleet switched to ${commitText(rolledBackTo)}` };
      return { kind: "rewritten", rest: `: history was rewritten to ${commitText(rolledBackTo)}` };
    case "removed":
      return removalOf(row);
  }
}

function successOf({ changed, previewOf, by, detail, offline, remarks }: CommentRow): RowVerdict {
  const leftOut =
    detail?.kind === "offline" ? escapeMarkdown(offlineText({ clusters: { offline, offlineNames: detail.names } })) : "";
  const since = remarks?.changedSince === undefined ? "" : `; later changed by ${remarks.changedSince}`;
  // A preview runs its pull request, also if the last push changed nothing.
  if (!changed && previewOf === undefined) return { kind: "unchanged", rest: leftOut + since };
  return {
    kind: since === "" ? "deployed" : "deployedEarlier",
    rest: (by === undefined ? "" : `, after ${by}`) + leftOut + since,
  };
}

function failureOf(row: CommentRow): RowVerdict {
  const { isDrift, by, detail } = row;
  if (isDrift === true) return { kind: "edited" };
  if (by !== undefined) return { kind: "heldUp", rest: byText(row) };
  if (detail?.kind === "heldUp") return { kind: "heldUp", rest: detail.isByChange ? " by another failed change" : "" };
  if (detail?.kind !== "standing") return { kind: "failed" };
  return standingVerdict(detail);
}

function removalOf({ detail, moves }: CommentRow): RowVerdict {
  if (moves !== undefined) return { kind: "movedOut" };
  if (detail?.kind !== "kept") return { kind: "removed" };
  if (detail.names === undefined) return { kind: "kept", rest: "; its resources are kept" };
  const kept = `; ${lowered(verdictWords.kept.label)}: ${listNames(detail.names, detail.names.length)}`;
  return { kind: "removedInPart", rest: escapeMarkdown(kept) };
}

/** ` by #2`, or "". The text is not escaped, because escaping would keep "#2" from becoming a link. */
function byText({ by }: CommentRow): string {
  return by === undefined ? "" : ` by ${by}`;
}

/** What runs in place of a replaced change: `cart 2.0.0 is deployed`. If a version is not known, the commit is named instead. */
function deployedInstead(row: CommentRow): string {
  const { apps, more, moreRemoved } = appsOfRow(row);
  const isKnown = (it: NamedApp) => it.isRemoved === true || (it.version ?? it.byStage) !== undefined;
  if (row.apps?.commit !== row.commit || !apps.every(isKnown))
    return `${commitText(row.commit)} ${verdictWords.deployed.verb?.one}`;
  const running = apps.map((it) => ({ ...withoutFormerVersion(it), keepsVersion: undefined }));
  const said = { apps: running, more, moreRemoved, places: [], isOnClusters: false };
  return escapeMarkdown(statementText({ ...said, kind: "deployed" }));
}

/** The verdicts that a first line may be about, the most urgent first. Any other verdict ranks between trouble and success. */
const byUrgency: readonly (readonly VerdictKind[])[] = [
  ["failed"],
  ["edited", "heldUp", "failingSince", "heldBackByFailure", "deployedBesideFailure", ...podFaults],
  [],
  ["deployed", "deployedEarlier"],
  ["underWay", "waiting", "overtaken"],
  // An older failure of a GitRepo that the pull request did not change is only a remark, and not the pull request's outcome.
  ["unchangedBesideFailure"],
  ["unchanged"],
];

/** Ranks a row for the first line. A lower value is more urgent. */
export function urgencyOf(row: CommentRow): number {
  const { kind } = rowVerdict(row);
  const rank = byUrgency.findIndex((it) => it.includes(kind));
  return rank === -1 ? byUrgency.findIndex((it) => it.length === 0) : rank;
}
