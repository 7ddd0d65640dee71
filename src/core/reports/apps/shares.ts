import { type AppOnSite, type Site, appOnSites, withPlaces } from "../../app/placed-apps.ts";
import { limits } from "../../limits.ts";
import type { Changes } from "../../verdict/bundles/bundle-changes.ts";
import type { NamedApps } from "../../verdict/bundles/named-apps.ts";
import { placesOfChange } from "../../verdict/bundles/places.ts";
import { namedAppsOf, placedAppsOf } from "../changes/name-apps.ts";
import { changesOn } from "../changes/on-cluster.ts";
import { type Concern, sitesOf } from "../changes/place-apps.ts";
import type { AppChange, AppPass } from "./app-pass.ts";
import { unnamedStage } from "../../verdict/blanks.ts";

/** What a message says of one stage: the bundles that have its news there, and what has happened to them. */
export interface Share {
  readonly pass: AppPass;
  /** The stage that the clusters, a name or a folder give; "" if none does. */
  readonly stage: string;
  readonly changes: readonly AppChange[];
  readonly bundles: readonly string[];
  readonly moved: Changes;
  readonly concern: Concern;
}

export function sharesOf(all: readonly AppChange[], whole: AppPass): readonly Share[] {
  const byStage = Map.groupBy(all, ({ after }) => JSON.stringify([after.clusterStage, after.identity.stage]));
  return [...byStage.values()].map((changes) => {
    const [{ after, pass = whole }] = changes as [AppChange];
    const bundles = changes.map((it) => it.after.identity.bundle);
    const before = changes.flatMap((it) => it.before?.record.ran ?? []);
    const moved = changesOn({ names: bundles, before }, sourcesOf(pass));
    return {
      pass,
      stage: after.clusterStage ?? after.identity.stage ?? "",
      changes,
      bundles,
      moved,
      concern: { ...concernOf(changes), added: moved.added },
    };
  });
}

function sourcesOf({ rollout, ledger, stream }: AppPass) {
  return { rollout, ledger: ledger(), journal: stream.journal };
}

/** Only the bundles' parts show which clusters of a stage a change has touched. */
function concernOf(changes: readonly AppChange[]): Concern {
  const [{ event }] = changes as [AppChange];
  if (event === "AppFailed") return { only: "failing" };
  if (event === "AppWarning" || event === "AppWaiting") return { only: "unready" };
  const placed = changes.flatMap(({ before, after: { identity }, pass }) => {
    const bundle = pass?.targetBundles.byName.get(identity.bundle);
    const places = bundle && placesOfChange(before?.record.ran, bundle);
    return places === undefined ? [] : [[identity.bundle, places] as const];
  });
  return placed.length === 0 ? {} : { places: Object.fromEntries(placed) };
}

/** Names each app once, with its stages and its version in each. `pass` is the one over all clusters. */
export function appsOfShares(shares: readonly Share[], { moved, pass }: { moved: Changes; pass: AppPass }): NamedApps {
  const [only] = shares.length === 1 && shares[0]?.pass.clusterStage === "" ? shares : [];
  if (only !== undefined) return placedAppsOf({ bundles: only.bundles, changes: moved, ...only.concern }, sourcesOf(only.pass));
  const found = shares.flatMap((share) => share.changes.map(({ after }) => ({ share, ...after.identity })));
  const byName = Map.groupBy(found, (it) => it.name);
  const sitesIn = ({ stage, concern, pass: { rollout } }: Share, bundles: readonly string[]): readonly Site[] => {
    const sites = bundles.flatMap((it) => sitesOf(it, concern, rollout));
    if (stage === unnamedStage) return sites;
    return sites.length === 0 ? [{ stage, clusters: [] }] : sites.map((it) => ({ ...it, stage }));
  };
  const listed = [...byName.values()].slice(0, limits.namesInDescriptionMax).map((same) =>
    [...Map.groupBy(same, (it) => it.share)].flatMap(([share, own]): readonly AppOnSite[] => {
      const bundles = own.map((it) => it.bundle);
      const named = placedAppsOf({ bundles, changes: share.moved, ...share.concern }, sourcesOf(share.pass));
      return named.listed.flatMap(({ stage: _stage, on: _on, ...app }) => sitesIn(share, bundles).map((it) => ({ ...it, app })));
    }),
  );
  const apps = new Map(listed.filter((it) => it.length > 0).map((it) => [appOnSites(it), it]));
  const whole = namedAppsOf({ bundles: [...new Set(found.map((it) => it.bundle))], changes: moved }, sourcesOf(pass));
  if (apps.size === 0) return whole;
  const named = {
    commit: whole.commit,
    listed: [...apps.keys()],
    ...(byName.size > apps.size && { more: byName.size - apps.size }),
  };
  return withPlaces(named, { sites: shares.flatMap((it) => sitesIn(it, it.bundles)), sitesOf: (app) => apps.get(app) ?? [] });
}
