import { historyQuestion } from "../../../src/commands/history.ts";
import { statusQuestion } from "../../../src/commands/status.ts";
import { foundOf } from "../../../src/commands/terminal/answer-from-history.ts";
import type { Answer, View } from "../../../src/commands/terminal/view.ts";
import { type Present, nothingPresent } from "../../../src/core/history/questions/present.ts";
import type { RolloutHistory } from "../../../src/core/history/rollout-history.ts";
import type { Settings } from "../../../src/settings/settings.ts";

export interface Asked {
  /** An app, a GitRepo or a cluster. */
  readonly name?: string;
  readonly pullRequest?: number;
  /** That of the pull request. */
  readonly repository?: string;
  readonly cluster?: string;
  readonly at?: string;
  readonly present?: Present;
  readonly view?: Partial<View>;
}

/** The answer of `status` or `history` about these histories, without a cluster to read them from. */
export function askHistory(subcommand: "status" | "history", all: readonly RolloutHistory[], asked: Asked = {}): Answer {
  const { name = "", pullRequest: number, cluster = "", at = "", present = nothingPresent } = asked;
  const now = Math.max(...all.map((it) => it.current.sinceMs)) + 3_600_000;
  const view = { now, offsetAt: () => 0, width: Infinity, showsNamespaces: false, ...asked.view };
  const askedPullRequest = number === undefined ? null : { number, repository: asked.repository ?? "" };
  const settings = { askedPullRequest, askedCommit: null, askedCluster: cluster, askedTime: at } as Settings;
  const question = { status: statusQuestion, history: historyQuestion }[subcommand](settings, view);
  const found = { ...foundOf(all, { name, cluster, mayBeCluster: true }), present };
  const answer = typeof question === "function" ? question(found) : question.message;
  if (typeof answer === "string") throw new Error(answer);
  return answer;
}

/** These columns of each row of an answer's table, joined by " | ". Empty cells and the notes below a row are left out. */
export function columnsOf(answer: Answer, ...titles: readonly string[]): readonly string[] {
  const [table = ""] = /^[A-Z ]+$(?:\n.+)*/m.exec(answer.text()) ?? [];
  const [head = "", ...rest] = table.split("\n");
  const starts = [...head.matchAll(/\S+/g)];
  const cellOf = (row: string, title: string) =>
    starts.flatMap((it, index) => (it[0] === title ? row.slice(it.index, starts[index + 1]?.index).trim() || [] : []));
  return rest.filter((it) => /^\S.* {2}/.test(it)).map((row) => titles.flatMap((it) => cellOf(row, it)).join(" | "));
}
