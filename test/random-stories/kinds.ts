import { playAlerts } from "../apps/play-alerts.ts";
import { playApps } from "../apps/play-apps.ts";
import { playBundles } from "../bundles/play-bundles.ts";
import { playMishaps } from "../mishaps/play-mishaps.ts";
import { playPromotions } from "../stages/play-promotions.ts";
import { differences } from "../stages/twins.ts";

export interface Judged {
  /** One line for each act. */
  readonly story: readonly string[];
  readonly findings: readonly string[];
}

/** A twin doubles the time, so only each third story has one. */
async function playAppsAndTwin(seed: number): Promise<Judged> {
  const withTargets = await playApps(seed);
  if (withTargets.findings.length > 0 || seed % 3 !== 0) return withTargets;
  return { ...withTargets, findings: differences(withTargets, await playApps(seed, undefined, { hasStages: false })) };
}

async function playPromotionsAndTwin(seed: number): Promise<Judged> {
  const [withTargets, withLabels] = [await playPromotions(seed, { hasStages: true }), await playPromotions(seed)];
  return { ...withLabels, findings: [...withLabels.findings, ...differences(withTargets, withLabels)] };
}

/** The random stories of one GitRepo with several apps, by their names in `npm run judge -- --kind`. */
export const kinds = {
  alerts: playAlerts,
  apps: playAppsAndTwin,
  bundles: playBundles,
  mishaps: playMishaps,
  promotions: playPromotionsAndTwin,
} satisfies Record<string, (seed: number) => Promise<Judged>>;

export type Kind = keyof typeof kinds;
