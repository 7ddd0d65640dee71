import { formatValuesNote } from "../../fleet/values-note.ts";
import type { PullRequest } from "../../git/relation.ts";
import { limits } from "../../limits.ts";
import type { Brief } from "../../event-schema/brief-data.ts";
import { toMarkdownUrl } from "../../text/escape-markdown.ts";
import { toOneLine } from "../../text/one-line.ts";
import type { AppUpdate } from "../app-update.ts";
import {
  type AppsInStage,
  formatAppWithVersion,
  joinWithAnd,
  listLocationNames,
  formatStageVersions,
  formatAppVersion,
} from "../sentences/app-text.ts";
import { buildCommitUrls } from "../links/commit-urls.ts";
import { fitBrief } from "./fit-brief.ts";
import type { Message } from "../message.ts";
import { shortenSha } from "../sentences/names.ts";
import { listOwnPullRequests } from "../pull-request-view.ts";
import { formatMessageSummary, getTestPrefix } from "../sentences/summary.ts";
import { type AppVerdict, getMessageApps, getMessageVerdict } from "../sentences/message-verdict.ts";
import { formatCauseLine, formatMessageStatement } from "../sentences/message-statement.ts";
import { workloadLinkTitle } from "../links/workload-link.ts";
import { getRetryAdvice } from "../sentences/failure-sentence.ts";
import { buildAppLink } from "../links/board-link.ts";
import { verdictTexts } from "../sentences/verdict-labels.ts";
import { describeFleetEvent } from "../sentences/fleet-event-text.ts";

/** Builds `brief`, from which chat templates take their text: a headline, a cause, the apps and the links. */
export function buildBrief(message: Message): Brief {
  const { gitRepo } = message;
  const named = getMessageApps(message);
  const verdict = getMessageVerdict(message);
  const fullCause = verdict === undefined ? "" : formatCauseLine(message, { ...verdict, ...named });
  const workload = buildLink({ title: workloadLinkTitle, url: message.rollout.workloadUrl ?? "" });
  const isProblem = message.rollout.failure !== null || message.event === "AppWarning";
  const board = buildLink({ title: "View on the board", url: isProblem ? buildAppLink(message) : "" });
  // The board's link gets space first, because its page has all the other links. It is shown last.
  const wanted = [
    ...(board.url === "" ? [] : [board]),
    ...(verdict === undefined ? [] : listChangeLinks(message)),
    ...(fullCause === "" || workload.url === "" ? [] : [workload]),
  ];
  // The commit is linked only for a failure without another link. The title names no change: it need not be the cause.
  const commit = buildLink({ title: `Current commit of ${gitRepo.name}`, url: buildCommitUrls(message).commitUrl });
  const { headline, cause, names, links } = fitBrief({
    headline: [message.installation, formatHeadline(message, verdict && { ...verdict, ...named })].filter(Boolean).join(": "),
    ...buildDetailLines(message, fullCause),
    links: message.rollout.failure !== null && wanted.every((it) => it.url === "") ? [...wanted, commit] : wanted,
  });
  const changes = links.filter((it) => it !== workload && it !== board && it !== commit);
  return {
    headline,
    cause,
    names,
    links: [...changes, ...[workload, board, commit].filter((it) => links.includes(it))].filter((it) => it.url !== ""),
    text: [headline, cause, names, ...changes.map((it) => `${it.title} ${it.byline}`.trim())].filter(Boolean).join(" · "),
    apps: (gitRepo.name === "" ? [] : named.apps).map(({ before = "", ...app }) => ({
      name: app.name,
      before,
      after: app.byStage ? formatStageVersions(app.byStage) : formatAppVersion(app) + formatValuesNote(app),
    })),
    stage: named.stage || joinWithAnd(named.on?.stages ?? []),
  };
}

function formatHeadline(message: Message, verdict: (AppVerdict & AppsInStage) | undefined): string {
  const update = describeFleetEvent(message);
  if (update !== undefined) return `${getTestPrefix(message)}${update.icon} ${update.statement}`;
  if (verdict === undefined) return formatMessageSummary(message);
  const statement = `${formatMessageStatement(message, verdict)}${formatCommitSuffix(message, verdict)}${verdict.rest ?? ""}`;
  return `${getTestPrefix(message)}${verdictTexts[verdict.kind].icon} ${statement}`;
}

/** The cause, and the names that are not in the headline. */
function buildDetailLines(
  message: Message,
  verdictCause: string,
): { cause: string; names: readonly string[]; nameCount: number } {
  const update = describeFleetEvent(message);
  if (update === undefined)
    return {
      cause: appendRetryAdvice(verdictCause, message),
      names: listOverflowAppNames(message),
      nameCount: message.appUpdate?.count ?? 0,
    };
  const { cause = "", affected: { names = [], count = 0 } = {} } = update;
  return { cause, names, nameCount: count };
}

function appendRetryAdvice(cause: string, { rollout: { failure } }: Message): string {
  const advice = failure?.kind === "job" && cause !== "" ? getRetryAdvice(failure.message) : "";
  return advice === "" ? cause : `${cause}. ${advice}`;
}

/**
 * Returns ` (4f2a91c)` for a headline with neither a version nor a link, because only the commit then distinguishes two messages.
 * App events never get this suffix, because Fleet's commit may be unrelated to the app.
 */
function formatCommitSuffix(message: Message, { apps }: AppsInStage): string {
  const hasNoVersionOrLink =
    apps.every((it) => (it.version ?? it.byStage) === undefined) && listChangeLinks(message).every((it) => it.url === "");
  return hasNoVersionOrLink && message.appUpdate === undefined ? ` (${shortenSha(message.commit)})` : "";
}

/** The names of the message's apps if the headline cannot name them all; else empty. */
function listOverflowAppNames({ appUpdate, apps, joined }: Message): readonly string[] {
  // The headline for an outage or a failing server names no app at all (`formatSharedCause`).
  if (joined !== undefined && (apps?.more !== undefined || joined.isOutage || appUpdate?.server))
    return joined.apps.map(({ name, on }) => formatAppWithVersion({ name, stage: on && joinWithAnd(listLocationNames(on)) }));
  if (appUpdate === undefined || apps?.more === undefined || appUpdate.count === 1) return [];
  return appUpdate.listed.map((it) => it.name);
}

/** The pull requests and pushes that changed the message's apps. */
function listChangeLinks(message: Message): Brief["links"] {
  const { commitUrl, compareUrl } = buildCommitUrls(message);
  const pushes = listLinkedPushes(message).map(({ commit, firstLine, author }) => ({
    title: firstLine || shortenSha(commit),
    url: buildCommitUrls({ ...message, commit }).commitUrl,
    author,
  }));
  const all = [...listOwnPullRequests(message).map((it) => ({ ...it, title: it.title || `#${it.number}` })), ...pushes];
  const listed = all.slice(0, limits.namesInDescriptionMax);
  const more = all.length - listed.length;
  return [...listed, ...(more > 0 ? [{ title: `and ${more} more`, url: compareUrl || commitUrl }] : [])].map(buildLink);
}

/**
 * The commits to link in addition to the pull requests. A message about a rollout links its commit only if it links no pull
 * request.
 */
function listLinkedPushes(message: Message): AppUpdate["pushes"] {
  const { appUpdate, apps, commit, commitText: { firstLine = "", author = "" } = {} } = message;
  if (appUpdate !== undefined) return appUpdate.pushes;
  // In `landings`, 0 stands for the message's commit. Without that list, the commit counts as a change of the apps.
  const mayHaveChangedApps = apps?.landings?.includes(0) ?? true;
  if (listOwnPullRequests(message).length > 0 || !mayHaveChangedApps) return [];
  const hasTitleOrUrl = firstLine !== "" || buildCommitUrls(message).commitUrl !== "";
  return hasTitleOrUrl ? [{ commit, firstLine, author }] : [];
}

/** Makes a safe link. The URL comes from the git host, so the characters that would end a link are encoded. */
function buildLink({
  title,
  url,
  author,
  mergedBy,
}: Pick<PullRequest, "title" | "url" | "author" | "mergedBy">): Brief["links"][number] {
  const parsed = URL.parse(url);
  return {
    title: toOneLine(title) || "(no title)",
    url: parsed !== null && /^https?:$/.test(parsed.protocol) ? toMarkdownUrl(parsed) : "",
    byline: toOneLine([author && `by ${author}`, mergedBy && `merged by ${mergedBy}`].filter(Boolean).join(", ")),
  };
}
