import { objectNameOf, parseSourceName } from "../../core/fleet/helm-op.ts";
import { type App, gitRepoOf, type Stage } from "../../core/history/questions/apps.ts";
import { nearest } from "../../core/text/suggest.ts";
import type { Address } from "./address.ts";
import { appAddressOf } from "./stages-now.ts";
import type { NothingView } from "./views.ts";

/** An app that an address names, and those of its stages that have the name. */
export interface AddressedApp {
  readonly app: App;
  readonly stages: readonly Stage[];
}

const choicesMax = 50;

/** The apps that an address can mean. In `apps`, those of bundles come before whole GitRepos. */
export function appsAt(address: Address, apps: readonly App[]): readonly AddressedApp[] {
  const having = (fits: (stage: Stage, app: App) => boolean) =>
    apps.map((app) => ({ app, stages: app.stages.filter((it) => fits(it, app)) })).filter((it) => it.stages.length > 0);
  const { namespace, name } = parseSourceName(address.app ?? "") ?? {};
  const isOfGitRepo = ({ history }: Stage) => gitRepoOf(history) === `${namespace}/${name}`;
  const [exact] = [
    ...having((it) => isOfGitRepo(it) && appAddressOf(it.history).bundle === address.bundle),
    // An alert always names its Bundle. That may be the GitRepo's only one, or have no history of its own.
    ...having((it) => isOfGitRepo(it) && it.history.whole === undefined),
    ...having((_, it) => address.commit === undefined && it.namespace === namespace && it.name === name),
  ];
  if (exact !== undefined) return [exact];
  const wanted = plain(address.app ?? "");
  const found = having(
    (stage, app) =>
      (address.bundle === undefined || address.bundle === stage.history.bundle?.name) &&
      [...namesOf(stage, app), ...(address.bundle === undefined ? [] : [stage.history.gitRepo])].some((it) =>
        [plain(it), plain(`${stage.history.namespace}/${it}`)].includes(wanted),
      ),
  );
  // A GitRepo of one bundle is in the list twice.
  const firstWith = new Map(found.toReversed().flatMap((it) => it.stages.map(({ history }) => [history, it] as const)));
  return found.filter((it) => it.stages.some(({ history }) => firstWith.get(history) === it));
}

function plain(name: string): string {
  return name.toLowerCase().replaceAll("_", "-");
}

/** A GitRepo's name stands for the whole of it, and not for each of its bundles. */
function namesOf({ history: { gitRepo, bundle, whole } }: Stage, app: App): readonly string[] {
  const names = [app.name, bundle?.name, whole === undefined ? gitRepo : bundle?.shortName];
  return names.flatMap((it) => (it === undefined ? [] : [it, objectNameOf(it)]));
}

export function choiceAmong(found: readonly AddressedApp[], address: Address): NothingView {
  const choices = found.slice(0, choicesMax).flatMap(({ app, stages }) =>
    stages.slice(0, 1).map(({ history }) => {
      const own = appAddressOf(history);
      const text = own.bundle === undefined ? own.app : `${app.name} in ${own.app} (bundle ${own.bundle})`;
      return { text, address: { ...address, ...own } };
    }),
  );
  const text =
    found.length > choicesMax
      ? `Showing the first ${choicesMax} of ${found.length} matches. Use NAMESPACE/NAME to narrow the search.`
      : "Several apps match this name.";
  return { kind: "nothing", title: `Which ${address.app} do you mean?`, text, choices };
}

export function noApp(asked: string, apps: readonly App[]): NothingView {
  const known = apps.flatMap((app) => (asked.includes("/") ? app.stages.map((it) => gitRepoOf(it.history)) : app.name));
  const meant = nearest(asked.slice(0, 400), known);
  return {
    kind: "nothing",
    title: `No history for ${asked}`,
    text: "No app or GitRepo with this name was found. Either it is in another namespace (start the board with -n or -A), or no Notification records its history.",
    link: meant === null ? { text: "All apps", address: {} } : { text: `Did you mean ${meant}?`, address: { app: meant } },
  };
}
