import { valuesRemark } from "../../fleet/values-remark.ts";
import type { PullRequest } from "../../git/relation.ts";
import { limits } from "../../limits.ts";
import type { Brief } from "../../event-schema/brief-data.ts";
import { linkTarget } from "../../text/escape-markdown.ts";
import { oneLine } from "../../text/one-line.ts";
import type { AppNews } from "../app-news.ts";
import { type AppsInStage, appText, enumerated, placeNames, stageVersionsText, versionText } from "../sentences/app-words.ts";
import { commitUrls } from "../links/commit-urls.ts";
import { fitBrief } from "./fit-brief.ts";
import type { Message } from "../message.ts";
import { shortSha } from "../sentences/names.ts";
import { ownPullRequests } from "../pull-request-view.ts";
import { summary, trialMark } from "../sentences/summary.ts";
import { type AppVerdict, appsOf, causeBelow, statementOf, verdictIn } from "../sentences/verdict.ts";
import { workloadLinkTitle } from "../links/workload-link.ts";
import { retryAdvice } from "../sentences/failure-sentence.ts";
import { appLink } from "../links/board-link.ts";
import { verdictWords } from "../sentences/verdict-words.ts";
import { fleetNewsIn } from "../sentences/fleet-news.ts";

/** Builds `brief`, from which chat templates take their text: a headline, a cause, the apps and the links. */
export function briefOf(message: Message): Brief {
  const { gitRepo } = message;
  const named = appsOf(message);
  const verdict = verdictIn(message);
  const wholeCause = verdict === undefined ? "" : causeBelow(message, { ...verdict, ...named });
  const workload = linkOf({ title: workloadLinkTitle, url: message.rollout.workloadUrl ?? "" });
  const isTrouble = message.rollout.failure !== null || message.event === "AppWarning";
  const board = linkOf({ title: "View on the board", url: isTrouble ? appLink(message) : "" });
  // The board's link is fitted first, because its page has all the others. It is shown last.
  const wanted = [
    ...(board.url === "" ? [] : [board]),
    ...(verdict === undefined ? [] : changesOf(message)),
    ...(wholeCause === "" || workload.url === "" ? [] : [workload]),
  ];
  // For a failure without another link. The title names no change, because the commit need not be the cause.
  const commit = linkOf({ title: `Current commit of ${gitRepo.name}`, url: commitUrls(message).commitUrl });
  const { headline, cause, names, links } = fitBrief({
    headline: [message.installation, firstLineOf(message, verdict && { ...verdict, ...named })].filter(Boolean).join(": "),
    ...linesBelow(message, wholeCause),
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
      after: app.byStage ? stageVersionsText(app.byStage) : versionText(app) + valuesRemark(app),
    })),
    stage: named.stage || enumerated(named.on?.stages ?? []),
  };
}

function firstLineOf(message: Message, said: (AppVerdict & AppsInStage) | undefined): string {
  const news = fleetNewsIn(message);
  if (news !== undefined) return `${trialMark(message)}${news.icon} ${news.statement}`;
  if (said === undefined) return summary(message);
  const statement = `${statementOf(message, said)}${commitAfter(message, said)}${said.rest ?? ""}`;
  return `${trialMark(message)}${verdictWords[said.kind].icon} ${statement}`;
}

/** The cause, and the names that the first line does not have. */
function linesBelow(message: Message, ofVerdict: string): { cause: string; names: readonly string[]; nameCount: number } {
  const news = fleetNewsIn(message);
  if (news === undefined)
    return { cause: withAdvice(ofVerdict, message), names: namesOf(message), nameCount: message.appNews?.count ?? 0 };
  const { cause = "", concerned: { names = [], count = 0 } = {} } = news;
  return { cause, names, nameCount: count };
}

function withAdvice(cause: string, { rollout: { failure } }: Message): string {
  const advice = failure?.kind === "job" && cause !== "" ? retryAdvice(failure.message) : "";
  return advice === "" ? cause : `${cause}. ${advice}`;
}

/**
 * ` (4f2a91c)` after a headline that has neither a version nor a link, because only the commit then tells two messages apart. An
 * app event never gets it, because Fleet's commit may have nothing to do with the app.
 */
function commitAfter(message: Message, { apps }: AppsInStage): string {
  const isBare = apps.every((it) => (it.version ?? it.byStage) === undefined) && changesOf(message).every((it) => it.url === "");
  return isBare && message.appNews === undefined ? ` (${shortSha(message.commit)})` : "";
}

/** The names of the message's apps if the headline cannot name them all; else empty. */
function namesOf({ appNews, apps, joined }: Message): readonly string[] {
  if (joined !== undefined && (apps?.more !== undefined || joined.isOutage || appNews?.server))
    return joined.apps.map(({ name, on }) => appText({ name, stage: on && enumerated(placeNames(on)) }));
  if (appNews === undefined || apps?.more === undefined || appNews.count === 1) return [];
  return appNews.listed.map((it) => it.name);
}

/** The pull requests and pushes that changed the message's apps. */
function changesOf(message: Message): Brief["links"] {
  const { commitUrl, compareUrl } = commitUrls(message);
  const pushes = pushesOf(message).map(({ commit, firstLine, author }) => ({
    title: firstLine || shortSha(commit),
    url: commitUrls({ ...message, commit }).commitUrl,
    author,
  }));
  const all = [...ownPullRequests(message).map((it) => ({ ...it, title: it.title || `#${it.number}` })), ...pushes];
  const listed = all.slice(0, limits.namesInDescriptionMax);
  const more = all.length - listed.length;
  return [...listed, ...(more > 0 ? [{ title: `and ${more} more`, url: compareUrl || commitUrl }] : [])].map(linkOf);
}

/** The commits to link beside the pull requests. A message about a rollout links its commit only if it links no pull request. */
function pushesOf(message: Message): AppNews["pushes"] {
  const { appNews, apps, commit, commitText: { firstLine = "", author = "" } = {} } = message;
  if (appNews !== undefined) return appNews.pushes;
  const isOwn = ownPullRequests(message).length === 0 && apps?.landings?.includes(0) !== false;
  return isOwn && (firstLine !== "" || commitUrls(message).commitUrl !== "") ? [{ commit, firstLine, author }] : [];
}

/** Makes a safe link. The URL comes from the git host, so the characters that would end a link are encoded. */
function linkOf({
  title,
  url,
  author,
  mergedBy,
}: Pick<PullRequest, "title" | "url" | "author" | "mergedBy">): Brief["links"][number] {
  const parsed = URL.parse(url);
  return {
    title: oneLine(title) || "(no title)",
    url: parsed !== null && /^https?:$/.test(parsed.protocol) ? linkTarget(parsed) : "",
    byline: oneLine([author && `by ${author}`, mergedBy && `merged by ${mergedBy}`].filter(Boolean).join(", ")),
  };
}
