import { type App, appsOf, formerAmong, formerWholesOf, presentAppsOf } from "../core/history/questions/apps.ts";
import { bundleAppsOf } from "../core/history/questions/bundle-apps.ts";
import { clusterNamesOf, contentsOf } from "../core/history/questions/on-cluster.ts";
import type { RolloutHistory } from "../core/history/rollout-history.ts";
import { nearest } from "../core/text/suggest.ts";
import { appsAnswer, clusterAnswer } from "./status/apps-answer.ts";
import { changeAnswer } from "./status/change-answer.ts";
import { type Found, type Question, answerFromHistory } from "./terminal/answer-from-history.ts";
import { type AskedChange, findChanges } from "../core/history/questions/find-changes.ts";
import type { Apps } from "./status/apps-json.ts";

/**
 * `status [APP]`: what runs on each stage of each app. With `--cluster`: what runs there. With `--pull-request` or
 * `--commit`: where that change is.
 */
export const statusQuestion: Question = ({ askedPullRequest, askedCommit, askedCluster }, view) => {
  const flags = { "--pull-request": askedPullRequest, "--commit": askedCommit, "--cluster": askedCluster || null };
  const [one, other] = Object.entries(flags).flatMap(([flag, value]) => (value === null ? [] : flag));
  if (other !== undefined)
    return { code: "SettingConflict", message: `${one} and ${other} cannot be used together. Remove one of them.` };
  const asked = askedPullRequest ?? askedCommit;
  return ({ all, named, cluster, present }: Found) => {
    const gitRepoApps = presentAppsOf(all, present);
    const dividesLabelled = asked !== null || named?.some((it) => it.whole !== undefined) === true;
    const shown = appsWith(named ?? all, bundleAppsOf(gitRepoApps, { dividesLabelled }));
    const wholes = appsWith(
      (named ?? all).map((it) => it.whole ?? it),
      gitRepoApps,
    );
    if (asked !== null) return changeAnswer(appsKnowing(asked, { shown, wholes }, all), asked, view);
    if (cluster === "") return appsAnswer({ shown, wholes }, { showsLacking: named !== null }, view);
    const { apps, unlistedCount } = contentsOf(shown, cluster, present);
    if (apps.length > 0)
      return clusterAnswer({ shown: apps, wholes: contentsOf(wholes, cluster, present).apps }, { cluster, unlistedCount }, view);
    const meant = nearest(cluster, clusterNamesOf(shown));
    const remedy =
      meant === null ? "Its GitRepos may be in another namespace (use -A) or may have no history." : `Did you mean ${meant}?`;
    return `no history includes the cluster ${cluster}. ${remedy}`;
  };
};

export const status = answerFromHistory("status", statusQuestion);

/** Only a GitRepo's former history knows the changes from before its stages had histories of their own. */
function appsKnowing(asked: AskedChange, apps: Apps, all: readonly RolloutHistory[]): Apps {
  const histories = apps.wholes.flatMap(({ stages }) => stages.map((it) => it.history));
  const former = formerWholesOf(histories, formerAmong(all));
  if (former.length === 0 || findChanges(histories, asked).length > 0 || findChanges(former, asked).length === 0) return apps;
  const wholes = appsOf([...histories, ...former.map((it) => ({ ...it, isFormer: true }) as const)]);
  return { shown: wholes, wholes };
}

/** The apps that have one of these histories, or a bundle of one. */
function appsWith(histories: readonly RolloutHistory[], apps: readonly App[]): readonly App[] {
  const isNamed = new Set<RolloutHistory | undefined>(histories);
  return apps.filter(({ stages }) => stages.some(({ history }) => isNamed.has(history) || isNamed.has(history.whole)));
}
