import { getObjectName, parseSourceName } from "../../core/fleet/helm-op.ts";
import { type HistoryApp, getSourceKey, type HistoryStage } from "../../core/history/queries/apps.ts";
import { findClosestMatch } from "../../core/text/suggest.ts";
import type { BoardAddress } from "./address.ts";
import { getAppAddress } from "./stage-views.ts";
import type { EmptyView } from "./views.ts";

/** An app that matches an address, with those of its stages that match. */
export interface AddressedApp {
  readonly app: HistoryApp;
  readonly stages: readonly HistoryStage[];
}

const choicesMax = 50;

/** The apps that match an address. In `apps`, those of bundles come before whole GitRepos. */
export function findAppsByAddress(address: BoardAddress, apps: readonly HistoryApp[]): readonly AddressedApp[] {
  const filterApps = (predicate: (stage: HistoryStage, app: HistoryApp) => boolean) =>
    apps.map((app) => ({ app, stages: app.stages.filter((it) => predicate(it, app)) })).filter((it) => it.stages.length > 0);
  const { namespace, name } = parseSourceName(address.app ?? "") ?? {};
  const isOfGitRepo = ({ history }: HistoryStage) => getSourceKey(history) === `${namespace}/${name}`;
  const [exact] = [
    ...filterApps((it) => isOfGitRepo(it) && getAppAddress(it.history).bundle === address.bundle),
    // An alert always names its Bundle. That may be the GitRepo's only one, or have no history of its own.
    ...filterApps((it) => isOfGitRepo(it) && it.history.parent === undefined),
    ...filterApps((_, it) => address.commit === undefined && it.namespace === namespace && it.name === name),
  ];
  if (exact !== undefined) return [exact];
  const wanted = normalizeName(address.app ?? "");
  const found = filterApps(
    (stage, app) =>
      (address.bundle === undefined || address.bundle === stage.history.bundle?.name) &&
      [...listMatchableNames(stage, app), ...(address.bundle === undefined ? [] : [stage.history.gitRepo])].some((it) =>
        [normalizeName(it), normalizeName(`${stage.history.namespace}/${it}`)].includes(wanted),
      ),
  );
  // A GitRepo of one bundle is in `apps` twice, as a bundle and as a whole. Only the first match of each history is kept.
  const firstByHistory = new Map(found.toReversed().flatMap((it) => it.stages.map(({ history }) => [history, it] as const)));
  return found.filter((it) => it.stages.some(({ history }) => firstByHistory.get(history) === it));
}

function normalizeName(name: string): string {
  return name.toLowerCase().replaceAll("_", "-");
}

/** A GitRepo's name matches the GitRepo as a whole, and not each of its bundles. */
function listMatchableNames({ history: { gitRepo, bundle, parent } }: HistoryStage, app: HistoryApp): readonly string[] {
  const names = [app.name, bundle?.name, parent === undefined ? gitRepo : bundle?.shortName];
  return names.flatMap((it) => (it === undefined ? [] : [it, getObjectName(it)]));
}

export function buildChoiceView(found: readonly AddressedApp[], address: BoardAddress): EmptyView {
  const choices = found.slice(0, choicesMax).flatMap(({ app, stages }) =>
    stages.slice(0, 1).map(({ history }) => {
      const appAddress = getAppAddress(history);
      const text =
        appAddress.bundle === undefined ? appAddress.app : `${app.name} in ${appAddress.app} (bundle ${appAddress.bundle})`;
      return { text, address: { ...address, ...appAddress } };
    }),
  );
  const text =
    found.length > choicesMax
      ? `Showing the first ${choicesMax} of ${found.length} matches. Use NAMESPACE/NAME to narrow the search.`
      : "Several apps match this name.";
  return { kind: "nothing", title: `Which ${address.app} do you mean?`, text, choices };
}

export function buildAppNotFoundView(requested: string, apps: readonly HistoryApp[]): EmptyView {
  const names = apps.flatMap((app) => (requested.includes("/") ? app.stages.map((it) => getSourceKey(it.history)) : app.name));
  const suggestion = findClosestMatch(requested.slice(0, 400), names);
  return {
    kind: "nothing",
    title: `No history for ${requested}`,
    text: "No app or GitRepo with this name was found. Either it is in another namespace (start the board with -n or -A), or no Notification records its history.",
    link:
      suggestion === null
        ? { text: "All apps", address: {} }
        : { text: `Did you mean ${suggestion}?`, address: { app: suggestion } },
  };
}
