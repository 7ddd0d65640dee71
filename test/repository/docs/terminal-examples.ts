import type { CommandOutput } from "../../../src/commands/terminal/view.ts";
import { type Asked, askHistory } from "../../support/samples/ask-history.ts";
import { busyWeeks, sampleFleetCounts } from "../../support/samples/busy-weeks.ts";
import { stagedHistories, stagedNowMs } from "../../support/samples/staged-histories.ts";

const view = { now: stagedNowMs, offsetAt: () => 0, width: 100, showsNamespaces: false };
const weeks = busyWeeks(stagedNowMs);
const present = { counts: sampleFleetCounts(weeks), stoppedWriters: [] };
const status = (asked: Asked) => askHistory("status", weeks, { ...asked, present, view });
const shown = (call: string, answer: CommandOutput) => `$ signalman ${call}\n${answer.text()}`.trimEnd();

/** Calls of `status` and `history`, each with what it prints for the sample histories. */
export const terminalExamples = {
  whatRunsWhere: () => shown("status --pull-request 59", status({ pullRequest: 59 })),
  lackingChanges: () => shown("status website", status({ name: "website" })),
  rollouts: () => shown("history shop.staging", askHistory("history", stagedHistories, { name: "shop.staging", view })),
};
