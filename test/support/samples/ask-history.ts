import { historyHandler } from "../../../src/commands/history.ts";
import { statusHandler } from "../../../src/commands/status.ts";
import { lookUpHistories } from "../../../src/commands/terminal/history-command.ts";
import type { CommandOutput, TerminalView } from "../../../src/commands/terminal/view.ts";
import { type LiveStatus, emptyLiveStatus } from "../../../src/core/history/queries/live-status.ts";
import type { RolloutHistory } from "../../../src/core/history/rollout-history.ts";
import type { Settings } from "../../../src/settings/settings.ts";

export interface Asked {
  /** An app, a GitRepo or a cluster. */
  readonly name?: string;
  readonly pullRequest?: number;
  /** The repository of the pull request. */
  readonly repository?: string;
  readonly cluster?: string;
  readonly at?: string;
  readonly present?: LiveStatus;
  readonly view?: Partial<TerminalView>;
}

/** The output of `status` or `history` for these histories, without a cluster to read them from. */
export function askHistory(subcommand: "status" | "history", all: readonly RolloutHistory[], asked: Asked = {}): CommandOutput {
  const { name = "", pullRequest: number, cluster = "", at = "", present = emptyLiveStatus } = asked;
  const now = Math.max(...all.map((it) => it.current.sinceMs)) + 3_600_000;
  const view = { now, offsetAt: () => 0, width: Infinity, showsNamespaces: false, ...asked.view };
  const queryPullRequest = number === undefined ? null : { number, repository: asked.repository ?? "" };
  const settings = { queryPullRequest, queryCommit: null, queryCluster: cluster, queryTime: at } as Settings;
  const question = { status: statusHandler, history: historyHandler }[subcommand](settings, view);
  const found = { ...lookUpHistories(all, { name, cluster, mayBeCluster: true }), present };
  const answer = typeof question === "function" ? question(found) : question.message;
  if (typeof answer === "string") throw new Error(answer);
  return answer;
}

/** These columns of each row of the output's table, joined by " | ". Empty cells and the notes below a row are omitted. */
export function columnsOf(answer: CommandOutput, ...titles: readonly string[]): readonly string[] {
  const [table = ""] = /^[A-Z ]+$(?:\n.+)*/m.exec(answer.text()) ?? [];
  const [head = "", ...rest] = table.split("\n");
  const starts = [...head.matchAll(/\S+/g)];
  const cellOf = (row: string, title: string) =>
    starts.flatMap((it, index) => (it[0] === title ? row.slice(it.index, starts[index + 1]?.index).trim() || [] : []));
  return rest.filter((it) => /^\S.* {2}/.test(it)).map((row) => titles.flatMap((it) => cellOf(row, it)).join(" | "));
}
