import { momentAnswer } from "./history/moment-answer.ts";
import { parseTime } from "./history/parse-time.ts";
import { rolloutsAnswer } from "./history/rollouts-answer.ts";
import { withBundles } from "./history/with-bundles.ts";
import { type Question, answerFromHistory } from "./terminal/answer-from-history.ts";

/** `history [APP]`: the rollouts, newest first. With `--at`: what ran at that time. */
export const historyQuestion: Question = ({ askedTime }, view) => {
  if (askedTime === "") return (found) => rolloutsAnswer(withBundles(found), view);
  const time = parseTime(askedTime, view);
  if ("problem" in time)
    return { code: "InvalidSetting", message: `--at ${JSON.stringify(askedTime.slice(0, 100))} ${time.problem}` };
  return (found) => momentAnswer(withBundles(found), time.ms, view);
};

export const history = answerFromHistory("history", historyQuestion);
