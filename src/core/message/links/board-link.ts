import { linkTarget } from "../../text/escape-markdown.ts";
import type { Message } from "../message.ts";
import type { Rule } from "../../notification/rule.ts";

interface Place {
  /** `namespace/name`. */
  readonly gitRepo: string;
  /** The Bundle of one app. Without it, the place is the whole GitRepo. */
  readonly bundle?: string | undefined;
  readonly target?: string;
  /** Without it, the place is the app's present state and its timeline. */
  readonly commit?: string;
}

/** The address of a place on the board, or without `place` of the board itself. "" if the board does not show the GitRepo. */
export function boardLink({ boardUrl }: { readonly boardUrl?: string | undefined }, place?: Place): string {
  if (boardUrl === undefined) return "";
  const url = new URL(boardUrl);
  url.pathname = url.pathname.replace(/\/*$/, "/");
  const query = { app: place?.gitRepo, bundle: place?.bundle, target: place?.commit && place.target, commit: place?.commit };
  for (const [name, value] of Object.entries(query)) if (value) url.searchParams.set(name, value);
  return linkTarget(url);
}

/**
 * The page of a message's app, or of its GitRepo if the message is not about exactly one app. The chart's alerts have the same
 * address (deploy/chart/templates/app-alerts.yaml).
 */
export function appLink(message: Message): string {
  const { gitRepo, appNews, bundle, rollout, joined } = message;
  if (gitRepo.name === "") return "";
  // A group of GitRepos has no page of its own.
  if (rollout.gitRepos !== undefined || (joined?.gitRepoCount ?? 1) > 1) return boardLink(message);
  const only = appNews?.count === 1 ? appNews.listed[0]?.bundle : bundle?.name;
  return boardLink(message, { gitRepo: `${gitRepo.namespace}/${gitRepo.name}`, bundle: only });
}

/** Gives a message the board's address, for the moment in which it is sent. */
export function withBoardOf({ boardUrl }: Pick<Rule, "boardUrl">, message: Message): Message {
  return boardUrl === undefined ? message : { ...message, boardUrl };
}
