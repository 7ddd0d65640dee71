import { toMarkdownUrl } from "../../text/escape-markdown.ts";
import type { Message } from "../message.ts";
import type { Rule } from "../../notification/rule.ts";

interface BoardPage {
  /** `namespace/name`. */
  readonly gitRepo: string;
  /** The Bundle of one app. If absent, the page is that of the whole GitRepo. */
  readonly bundle?: string | undefined;
  readonly target?: string;
  /** If absent, the page shows the app's current state and its timeline. */
  readonly commit?: string;
}

/** The URL of a page on the board or, without `page`, of the board itself. "" if the board does not show the GitRepo. */
export function buildBoardLink({ boardUrl }: { readonly boardUrl?: string | undefined }, page?: BoardPage): string {
  if (boardUrl === undefined) return "";
  const url = new URL(boardUrl);
  url.pathname = url.pathname.replace(/\/*$/, "/");
  const query = { app: page?.gitRepo, bundle: page?.bundle, target: page?.commit && page.target, commit: page?.commit };
  for (const [name, value] of Object.entries(query)) if (value) url.searchParams.set(name, value);
  return toMarkdownUrl(url);
}

/**
 * The page of a message's app, or of its GitRepo if the message is not about exactly one app. The chart's alerts use the same URL
 * (deploy/chart/templates/app-alerts.yaml).
 */
export function buildAppLink(message: Message): string {
  const { gitRepo, appUpdate, bundle, rollout, joined } = message;
  // A cluster event has no GitRepo.
  if (gitRepo.name === "") return "";
  // A group of GitRepos has no page of its own.
  if (rollout.gitRepos !== undefined || (joined?.gitRepoCount ?? 1) > 1) return buildBoardLink(message);
  const onlyBundle = appUpdate?.count === 1 ? appUpdate.listed[0]?.bundle : bundle?.name;
  return buildBoardLink(message, { gitRepo: `${gitRepo.namespace}/${gitRepo.name}`, bundle: onlyBundle });
}

/** Adds the board's URL to a message. Called at send time. */
export function setBoardUrl({ boardUrl }: Pick<Rule, "boardUrl">, message: Message): Message {
  return boardUrl === undefined ? message : { ...message, boardUrl };
}
