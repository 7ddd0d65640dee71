import { appsOf, gitRepoOf } from "../../core/history/questions/apps.ts";
import { bundleAppsOf, bundlesIn } from "../../core/history/questions/bundle-apps.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import type { Found } from "../terminal/answer-from-history.ts";
import type { Row } from "../terminal/table.ts";
import type { View } from "../terminal/view.ts";

/** The histories that `history` reads. */
export interface Listed {
  /** Those that were asked for: whole GitRepos, or the bundles of one app. */
  readonly histories: readonly RolloutHistory[];
  /** The bundles of those GitRepos. */
  readonly bundles: readonly RolloutHistory[];
  /** The name of a bundle's app; "" for a whole GitRepo. */
  readonly appOf: (history: RolloutHistory) => string;
  /** The name by which its own version is found. A whole GitRepo has one too. */
  readonly nameOf: (history: RolloutHistory) => string;
}

export function withBundles({ all, named }: Pick<Found, "all" | "named">): Listed {
  const apps = bundleAppsOf(appsOf(all));
  const names = new Map(apps.flatMap((app) => app.stages.map((it) => [it.history, app.name] as const)));
  const histories = named ?? all;
  return {
    histories,
    bundles: histories.flatMap(bundlesIn).filter((it) => names.has(it)),
    appOf: (it) => (it.whole === undefined ? "" : (names.get(it) ?? it.bundle?.shortName ?? "")),
    nameOf: (it) => names.get(it) ?? it.bundle?.shortName ?? it.gitRepo,
  };
}

/** The columns that tell these histories apart. */
export function placeCellsAmong({ histories, appOf }: Listed, view: View): (history: RolloutHistory) => Row["cells"] {
  const hasSeveral = new Set(histories.map(gitRepoOf)).size > 1;
  const showsNamespaces = view.showsNamespaces || new Set(histories.map((it) => it.namespace)).size > 1;
  // One GitRepo can have a folder for each stage of an app.
  const places = Map.groupBy(
    histories.flatMap((it) => [it, ...bundlesIn(it)]),
    (it) => `${gitRepoOf(it)} ${it.target} ${appOf(it)}`,
  );
  const alike = new Set([...places.values()].filter((it) => it.length > 1).flat());
  return (it) => ({
    NAMESPACE: showsNamespaces ? it.namespace : "",
    APP: alike.has(it) ? (it.bundle?.shortName ?? "") : appOf(it),
    GITREPO: hasSeveral ? it.gitRepo : "",
    STAGE: it.target,
  });
}
