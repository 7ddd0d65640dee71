import type { Rule } from "../../notification/rule.ts";
import { linkTarget } from "../../text/escape-markdown.ts";

interface Place {
  /** `namespace/name`. */
  readonly gitRepo: string;
  readonly target: string;
  /** "" for the GitRepo's timeline. */
  readonly commit: string;
}

/** The address of a rollout on the board, or without `place` of the board itself. "" if the board does not show the rule's GitRepo. */
export function boardLink({ boardUrl }: Pick<Rule, "boardUrl">, place?: Place): string {
  if (boardUrl === undefined) return "";
  const url = new URL(boardUrl);
  url.pathname = url.pathname.replace(/\/*$/, "/");
  const query = { app: place?.gitRepo, target: place?.commit && place.target, commit: place?.commit };
  for (const [name, value] of Object.entries(query)) if (value) url.searchParams.set(name, value);
  return linkTarget(url);
}
