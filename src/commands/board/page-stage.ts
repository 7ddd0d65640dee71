import type { HistoryApp, HistoryStage } from "../../core/history/queries/apps.ts";

/** An app in one stage, under the name that it has on the front page. */
export interface AppInStage {
  readonly name: string;
  readonly stage: HistoryStage;
}

/** A stage that a page shows. The stage of a whole GitRepo may have many apps. Any other stage has exactly one. */
export interface PageStage extends AppInStage {
  readonly apps: readonly AppInStage[];
}

/** `shown` are the apps of the front page. */
export function toPageStage(appInStage: AppInStage, shown: readonly HistoryApp[]): PageStage {
  const { history } = appInStage.stage;
  const belongsToStage = (it: HistoryStage) => it.history === history || it.history.parent === history;
  const apps = shown.flatMap(({ name, stages }) => stages.filter(belongsToStage).map((stage) => ({ name, stage })));
  return { ...appInStage, apps: apps.length > 0 ? apps : [appInStage] };
}

/** True if the stage is that of a whole GitRepo whose apps have histories of their own. */
export function hasPerAppHistories({ stage, apps }: PageStage): boolean {
  return apps.some((it) => it.stage.history !== stage.history);
}
