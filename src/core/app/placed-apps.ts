import { isSameValue } from "../fleet/same-record.ts";
import { byStageOrder } from "../fleet/stage-words.ts";
import { limits } from "../limits.ts";
import type { NamedApp, NamedApps, NamedPlaces, StageVersion } from "../verdict/bundles/named-apps.ts";

/** A stage, or else some clusters without a stage that run the same content. */
export interface Site {
  readonly stage: string;
  /** Empty if there is a `stage`. */
  readonly clusters: readonly string[];
}

/** One app as it is on one site. */
export interface AppOnSite extends Site {
  readonly app: NamedApp;
}

export function namedPlaces(sites: readonly Site[]): NamedPlaces {
  const stages = [...new Set(sites.map((it) => it.stage))].filter(Boolean).sort(byStageOrder);
  const clusters = [...new Set(sites.flatMap((it) => it.clusters))];
  return { stages, count: clusters.length, clusters: clusters.length > limits.namesInDescriptionMax ? [] : clusters.sort() };
}

/** Names an app once for all its sites, with the version that it has on them. `each` is never empty. */
export function appOnSites(each: readonly AppOnSite[]): NamedApp {
  const [{ app }] = each as [AppOnSite];
  const { version: _version, before: _before, of: _of, isSetInValues: _isSetInValues, ...bare } = app;
  const alike = Map.groupBy(each, (it) => JSON.stringify([it.app.version, it.app.of]));
  const versions = [...alike.values()]
    .map(versionOn)
    .sort((one, other) => byStageOrder(one.stages[0] ?? "", other.stages[0] ?? ""));
  const [only] = versions.length === 1 ? versions : [];
  if (only !== undefined) {
    const { stages: _stages, ...version } = only;
    return { ...bare, ...version };
  }
  const byStage = versions.filter((it) => it.version !== undefined);
  return byStage.length > 0 && each.every((it) => it.stage !== "") ? { ...bare, byStage } : bare;
}

/** The former version is named only if all sites had it. */
function versionOn(same: readonly AppOnSite[]): StageVersion {
  const [{ app }] = same as [AppOnSite];
  const { version, before, of } = app;
  return {
    stages: namedPlaces(same).stages,
    ...(version !== undefined && { version }),
    ...(before !== undefined && same.every((it) => it.app.before === before) && { before }),
    ...(of !== undefined && { of }),
    ...(same.some((it) => it.app.isSetInValues) && { isSetInValues: true }),
  };
}

/** Adds where the apps are. `sites` are those of all the message's apps, and `sitesOf` gives those of one. */
export function withPlaces(
  named: NamedApps,
  { sites, sitesOf }: { sites: readonly Site[]; sitesOf: (app: NamedApp) => readonly Site[] },
): NamedApps {
  if (sites.length === 0) return named;
  const on = namedPlaces(sites);
  const listed = named.listed.map((app) => {
    const own = sitesOf(app);
    return own.length === 0 || isSameValue(namedPlaces(own), on) ? app : { ...app, on: namedPlaces(own) };
  });
  return { ...named, listed, on };
}
