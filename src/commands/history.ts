import { momentAnswer } from "./history/moment-answer.ts";
import { parseTime } from "./history/parse-time.ts";
import { rolloutsAnswer } from "./history/rollouts-answer.ts";
import { answerFromHistory } from "./terminal/answer-from-history.ts";

/** `history [NS/GITREPO]`: the rollouts, newest first. With `--at`: what ran at that time. */
export const history = answerFromHistory("history", ({ askedTime }, view) => {
  if (askedTime === "") return ({ all, named }) => rolloutsAnswer(named ?? all, view);
  const time = parseTime(askedTime, view);
  if ("problem" in time)
    return { code: "InvalidSetting", message: `--at ${JSON.stringify(askedTime.slice(0, 100))} ${time.problem}` };
  return ({ all, named }) => momentAnswer(named ?? all, time.ms, view);
});
