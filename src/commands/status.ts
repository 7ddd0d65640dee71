import { presentAppsOf } from "../core/rollout-history/questions/apps.ts";
import { clusterNamesOf, contentsOf } from "../core/rollout-history/questions/on-cluster.ts";
import { nearest } from "../core/template/suggest.ts";
import { appsAnswer, clusterAnswer } from "./status/apps-answer.ts";
import { changeAnswer } from "./status/change-answer.ts";
import { type Found, answerFromHistory } from "./terminal/answer-from-history.ts";

/**
 * `status [NS/GITREPO]`: what runs on each stage of each app. With `--cluster`: what runs there. With `--pull-request` or
 * `--commit`: where that change is.
 */
export const status = answerFromHistory("status", ({ askedPullRequest, askedCommit, askedCluster }, view) => {
  const flags = { "--pull-request": askedPullRequest, "--commit": askedCommit, "--cluster": askedCluster || null };
  const [one, other] = Object.entries(flags).flatMap(([flag, value]) => (value === null ? [] : flag));
  if (other !== undefined) return { code: "SettingConflict", message: `${one} and ${other} are both given. Keep one.` };
  const asked = askedPullRequest ?? askedCommit;
  return ({ all, named, cluster, present }: Found) => {
    const isNamed = new Set(named ?? all);
    const apps = presentAppsOf(all, present).filter(({ stages }) => stages.some((it) => isNamed.has(it.history)));
    if (asked !== null) return changeAnswer(apps, asked, view);
    if (cluster === "") return appsAnswer(apps, { showsLacking: named !== null }, view);
    const contents = contentsOf(apps, cluster, present);
    if (contents.apps.length > 0) return clusterAnswer(cluster, contents, view);
    const meant = nearest(cluster, clusterNamesOf(apps));
    const remedy =
      meant === null ? "Its GitRepos may be in another namespace (use -A), or have no history." : `Did you mean ${meant}?`;
    return `no history names the cluster ${cluster}. ${remedy}`;
  };
});
