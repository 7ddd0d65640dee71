import { playAlerts } from "../apps/play-alerts.ts";
import { playApps } from "../apps/play-apps.ts";
import { playSiblings } from "../apps/play-siblings.ts";
import { playBundles } from "../bundles/play-bundles.ts";
import { playEdits, shrinkEdits } from "../edits/play-edits.ts";
import { playMishaps } from "../mishaps/play-mishaps.ts";
import { playPromotions } from "../stages/play-promotions.ts";
import { differences } from "../stages/twins.ts";
import { undividedAndAlone } from "./fleet.ts";
import { fleetDifferences } from "./fleet-twins.ts";
import { playClusters } from "../apps/play-clusters.ts";

export interface Judged {
  /** One line for each act. */
  readonly story: readonly string[];
  readonly findings: readonly string[];
  /** The acts and the requests that followed, with their times. */
  readonly trace?: readonly string[];
}

/** A twin doubles the time, so only every fifth story has one. */
async function playAppsAndTwin(seed: number): Promise<Judged> {
  const withTargets = await playApps(seed);
  if (withTargets.findings.length > 0 || seed % 5 !== 3) return withTargets;
  return { ...withTargets, findings: differences(withTargets, await playApps(seed, { hasStages: false })) };
}

/** Most twins use the simplest fleet. The others use the same fleet, with targets. */
async function playPromotionsAndTwin(seed: number): Promise<Judged> {
  const drawn = await playPromotions(seed);
  const isPlain = drawn.fleet.division === undividedAndAlone.division && !drawn.fleet.hasNeighbour;
  const found =
    isPlain || seed % 4 === 0
      ? differences(await playPromotions(seed, { hasStages: true }), drawn)
      : fleetDifferences(drawn, await playPromotions(seed, { fleet: undividedAndAlone }));
  return { ...drawn, findings: [...drawn.findings, ...found] };
}

/** The random stories of a repository with several apps, by their names in `npm run judge -- --kind`. */
export const kinds = {
  alerts: playAlerts,
  apps: playAppsAndTwin,
  bundles: playBundles,
  clusters: playClusters,
  edits: playEdits,
  mishaps: playMishaps,
  promotions: playPromotionsAndTwin,
  siblings: playSiblings,
} satisfies Record<string, (seed: number) => Promise<Judged>>;

export type Kind = keyof typeof kinds;

/** The kinds whose stories can be reduced to the acts that a finding needs. */
export const shrinkers: Partial<Record<Kind, (seed: number) => Promise<Judged>>> = { edits: shrinkEdits };
