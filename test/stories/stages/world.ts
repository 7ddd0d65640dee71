import { verdictOf } from "../../../simulator/world/comment-table.ts";
import type { Files } from "../../../simulator/world/git-repository.ts";
import { getFailingApps } from "../../../src/core/reconcile/failing-apps.ts";
import { plain, shipped, startOnCall } from "../apps/on-call.ts";
import type { EstateOptions } from "../bundles/estate.ts";
import { columnsOf } from "../../support/samples/ask-history.ts";
import { readmeInstall } from "../../support/samples/readme-install.ts";

export const threeStages = { c1: "dev", c2: "prod", c3: "test" };
/** Longer than a poll, the settle time and the wait for other stages together. */
export const deploysMs = 180_000;

/** The Helm values that set an app's tag in some stages. A tag that ends in `.l` cannot be pulled. */
export function tags(app: string, byStage: Readonly<Record<string, string>>): Files {
  const files = Object.entries(byStage).map(([stage, tag]) => [
    `apps/${app}/helm/values-${stage}.yaml`,
    `image:\n  repository: acme/${app}\n  tag: ${tag}\n`,
  ]);
  return Object.fromEntries(files) as Files;
}

/** An app whose version is only in the values of each stage. */
export function chart(app: string, byStage: Readonly<Record<string, string>>): Files {
  return { [`apps/${app}/fleet.yaml`]: "{}\n", [`apps/${app}/settings.yaml`]: "kind: ConfigMap\n", ...tags(app, byStage) };
}

export interface WorldOptions extends EstateOptions {
  /** The pager's filter. */
  readonly when?: string;
}

export type World = Awaited<ReturnType<typeof startWorld>>;

/** The README's install and Slack, the pager's preset and the gauge. The clusters have labels, and nothing has `targets`. */
export async function startWorld({ when, ...options }: WorldOptions) {
  const notifications = {
    slack: plain(shipped("slack")),
    pagerduty: plain(shipped("pagerduty", when === undefined ? {} : { when })),
  };
  const defaults = { hasStages: false, hasLabels: true, stages: threeStages, isSilent: true, exportsApps: true };
  const it = await startOnCall({ ...defaults, ...options }, notifications);
  await it.stage.notify("deployments", readmeInstall().spec);
  return {
    ...it,
    /** The first line of a pull request's comment, and the status of its merge commit. */
    toldTo: async (number: number) => [verdictOf(it.comment(number)), await it.stateOn(it.merges[number - 1]!.sha)],
    /** The first lines of the chat's new messages, in their order. */
    headlines: (path = "/slack") => it.newPosts(path).map((post) => String(post["text"]).split(" · ")[0]!),
    table: (app: string, ...titles: readonly string[]) => columnsOf(it.status({ name: app, view: { width: 200 } }), ...titles),
    /** The series of the gauge, as "pay prod true down". */
    series: () =>
      getFailingApps(it.stage.state)
        .apps.map((one) => `${one.name} ${one.stage} ${one.isProduction} ${one.harm}`)
        .sort(),
    seriesInFull: () =>
      getFailingApps(it.stage.state).apps.map(({ gitRepo: _gitRepo, clusters: _clusters, ...labels }) => labels),
  };
}
