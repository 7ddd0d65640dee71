import { presentAppsOf } from "../core/rollout-history/questions/apps.ts";
import type { Invocation } from "./invocation.ts";
import { appsAnswer } from "./status/apps-answer.ts";
import { changeAnswer } from "./status/change-answer.ts";
import { answerFromHistory } from "./terminal/answer-from-history.ts";

/** `status [NS/GITREPO]`: what runs on each stage of each app. With `--pull-request` or `--commit`: where that change is. */
export function status(invocation: Invocation): Promise<number> {
  return answerFromHistory("status", invocation, ({ askedPullRequest, askedCommit }, view) => {
    if (askedPullRequest !== null && askedCommit !== null)
      return { code: "SettingConflict", message: "--pull-request and --commit are both given. Keep one." };
    const asked = askedPullRequest ?? askedCommit;
    return ({ all, named }) => {
      const apps = presentAppsOf(all).filter(({ stages }) => named === null || stages.some((it) => named.includes(it.history)));
      return asked === null ? appsAnswer(apps, { showsLacking: named !== null }, view) : changeAnswer(apps, asked, view);
    };
  });
}
