import { momentAnswer } from "../../src/commands/history/moment-answer.ts";
import { parseTime } from "../../src/commands/history/parse-time.ts";
import { rolloutsAnswer } from "../../src/commands/history/rollouts-answer.ts";
import { appsAnswer, clusterAnswer } from "../../src/commands/status/apps-answer.ts";
import { changeAnswer } from "../../src/commands/status/change-answer.ts";
import type { Answer } from "../../src/commands/terminal/view.ts";
import { appsOf } from "../../src/core/rollout-history/questions/apps.ts";
import { contentsOf } from "../../src/core/rollout-history/questions/on-cluster.ts";
import { busyWeeks, sampleFleetCounts } from "../samples/busy-weeks.ts";
import { stagedHistories, stagedNowMs } from "../samples/staged-histories.ts";

const view = { now: stagedNowMs, offsetAt: () => 0, width: 120, showsNamespaces: false };
const shop = stagedHistories.filter((it) => it.gitRepo === "shop");
const weeks = busyWeeks(stagedNowMs);
const present = { counts: sampleFleetCounts(weeks), silent: [] };
const apps = appsOf(weeks, present);
const called = (name: string) => apps.filter((it) => it.name === name);
const shown = (call: string, answer: Answer) => `$ bin/signalman ${call}\n${answer.text()}`.trimEnd();

/** Calls of `status` and `history`, each with what it prints for the sample histories. */
export const terminalExamples = {
  whatRunsWhere: () => shown("status --pull-request 59", changeAnswer(apps, { number: 59, repository: "" }, view)),
  appsAndStages: () => shown("status", appsAnswer(apps, { showsLacking: false }, view)),
  lackingChanges: () => shown("status website", appsAnswer(called("website"), { showsLacking: true }, view)),
  lackingVersions: () => shown("status search", appsAnswer(called("search"), { showsLacking: true }, view)),
  onCluster: () => shown("status --cluster berlin", clusterAnswer("berlin", contentsOf(apps, "berlin", present), view)),
  rollouts: () => shown("history shop.staging", rolloutsAnswer(shop.slice(0, 1), view)),
  ranAt: () => {
    const time = parseTime("10:30", view);
    if ("problem" in time) throw new Error(time.problem);
    return shown("history --at 10:30", momentAnswer(stagedHistories, time.ms, view));
  },
};
