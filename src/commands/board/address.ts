import type { StageState } from "../../core/history/queries/apps.ts";
import { stageStateNames } from "../../core/history/queries/state-names.ts";

/** The periods that an app's view can show, in milliseconds. */
export const boardPeriods = { "24h": 86_400_000, "7d": 604_800_000, "30d": 2_592_000_000 } as const;

/** The address of a view. It is entirely in the query string, so that the board works below any path prefix. */
export interface BoardAddress {
  /** NAMESPACE/GITREPO. Absent for the front page. */
  readonly app?: string;
  /** With `app`: the name of one of the GitRepo's several Bundles. */
  readonly bundle?: string | undefined;
  /** With `app`: one rollout. */
  readonly commit?: string;
  readonly target?: string;
  /** With `commit`: the start of the rollout in milliseconds, if the commit had several. Default: the newest. */
  readonly started?: string;
  /** One of `boardPeriods`. Default: the entire history. */
  readonly period?: string;
  /** On the front page: only what runs on this cluster. */
  readonly cluster?: string;
  /** On the front page: only the stages that deploy to this namespace, or whose GitRepo or HelmOp is in it. */
  readonly namespace?: string;
  /** The front page's search text, and its page number (from 1). */
  readonly find?: string;
  readonly page?: string;
}

const queryKeys = ["app", "bundle", "target", "commit", "started", "period", "cluster", "namespace", "find", "page"] as const;

export function parseBoardAddress(query: URLSearchParams): BoardAddress {
  return Object.fromEntries(queryKeys.map((name) => [name, query.get(name)?.trim() ?? ""]).filter(([, value]) => value !== ""));
}

/** `?app=fleet-default/shop`, or "" for the front page. */
export function toQueryString(address: BoardAddress): string {
  const pairs = queryKeys.map((name): [string, string] => [name, address[name] ?? ""]).filter(([, value]) => value !== "");
  return pairs.length === 0 ? "" : `?${new URLSearchParams(pairs).toString().replaceAll("%2F", "/")}`;
}

export function toHref(address: BoardAddress): string {
  return `./${toQueryString(address)}`;
}

/** The text by which `find` matches a stage's state. */
export function getStateSearchText(state: StageState): string {
  return stageStateNames[state];
}
