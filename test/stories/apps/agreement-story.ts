import { expect } from "vitest";
import { verdictOf } from "../../../simulator/world/comment-table.ts";
import type { EstateOptions } from "../bundles/estate.ts";
import { disagreements } from "./agreement.ts";
import { statusTable, versionText } from "./agreement-words.ts";
import { gather } from "./gather.ts";
import { copied, startOnCall } from "./on-call.ts";

/** Longer than a poll, the settle time and the wait for other apps together. */
export const deploysMs = 180_000;

/** An estate without targets, with statuses by app, a chat, and a pager that has this filter. */
export async function startStory(options: EstateOptions, filter = "true") {
  const pagerduty = copied("pagerduty", { when: `${filter} && (rollout.failure != null || endsFailure)` });
  const it = await startOnCall({ hasStages: false, logsApps: true, status: { scope: "apps" }, ...options }, { pagerduty });
  return {
    ...it,
    headline: (number: number) => verdictOf(it.comment(number)),
    /** A pull request's headline, and the statuses of its merge commit. */
    async toldTo(number: number) {
      const statuses = await it.host.statuses(it.merges[number - 1]!.sha);
      const texts = [...statuses].map(([context, { state, description }]) =>
        `${context.replace(/^\S+/, "")} ${state}: ${description}`.trim(),
      );
      return [verdictOf(it.comment(number)), ...texts.sort()].filter(Boolean);
    },
    /** Runs the agreement check without stopping the story, so that one run shows all findings. Returns the outputs. */
    async agreed() {
      const outputs = await gather(it);
      expect.soft(disagreements(outputs)).toEqual([]);
      const cells = outputs.board.flatMap(({ name, stages }) => stages.map((cell) => ({ ...cell, app: name })));
      const { rows } = statusTable(outputs.statusText);
      return {
        ...outputs,
        /** These cells of each row of `status`, sorted. */
        table: (...titles: readonly string[]) =>
          rows.map((row) => titles.flatMap((title) => row.cells[title] || []).join(" | ")).sort(),
        places: cells.map((cell) => `${cell.app} in ${cell.name}`).sort(),
        versions: Object.fromEntries(cells.map((cell) => [cell.app, versionText(cell.ownVersion)])),
        causeOf: (app: string) => cells.flatMap((cell) => (cell.app === app && cell.current.cause) || []).join("\n"),
      };
    },
  };
}
