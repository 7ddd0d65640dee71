import { buildPointInTimeOutput } from "./history/point-in-time.ts";
import { parsePastTime } from "./history/parse-time.ts";
import { buildRolloutsOutput } from "./history/rollout-list.ts";
import { selectHistories } from "./history/selection.ts";
import { type HistoryHandler, defineHistoryCommand } from "./terminal/history-command.ts";

/** `history [APP]`: the rollouts, newest first. With `--at`: what ran at that time. */
export const historyHandler: HistoryHandler = ({ queryTime }, view) => {
  if (queryTime === "") return (found) => buildRolloutsOutput(selectHistories(found), view);
  const time = parsePastTime(queryTime, view);
  if ("problem" in time)
    return { code: "InvalidSetting", message: `--at ${JSON.stringify(queryTime.slice(0, 100))} ${time.problem}` };
  return (found) => buildPointInTimeOutput(selectHistories(found), time.ms, view);
};

export const historyCommand = defineHistoryCommand("history", historyHandler);
