import type { BundleHistory, RolloutHistory, Version } from "../../../src/core/history/rollout-history.ts";
import { busyWeeks, type Plan } from "./busy-weeks.ts";

const newestChanges: Readonly<Record<string, string>> = {
  accounts: "Allow passkeys",
  basket: "Keep a guest's basket for a week",
  catalog: "Sort sizes from small to large",
  "cert-manager": "Update the chart",
  checkout: "Check the postcode while typing",
  gateway: "Limit requests for each client",
  invoices: "Round the tax on each line",
  mailer: "Send receipts in Portuguese",
  postgres: "Keep backups for 30 days",
  reviews: "Let buyers add photos",
  search: "Forgive one wrong letter",
  website: "Announce the winter sale",
};
const names = [
  ...Object.keys(newestChanges),
  ..."admin audit billing coupons delivery exports feeds inventory ledger media orders pricing recommendations".split(" "),
];
const charts = new Set(["cert-manager", "postgres"]);
const configurations = ["cert-manager-crds", "namespaces", "network-policies"];
const stages = ["dev", "staging", "production"];
const unsettled = {
  shop: { dev: "..x..-...r.....", staging: "..x.. ...r....", production: ". .. .  x.  x" },
  payments: { dev: "........", staging: ".......>", production: ". . ..." },
};

/** One GitRepo with a folder for each app, and a target for each stage. Unless it `isCalm`, one more app fails and one deploys. */
export function commonLayout(now: number, { healthyCount = 25, isCalm = false } = {}): readonly RolloutHistory[] {
  const healthy = Array.from({ length: healthyCount }, (_, index) => names[index] ?? `service-${index}`);
  const calm = [...healthy, ...configurations].map((app, index) => {
    const all = ".".repeat(3 + ((index * 5) % 9));
    const own = { dev: all, staging: all, production: index % 5 === 1 ? all.slice(1 + (index % 2)) : all };
    return bundleOf(
      { app, from: 380 - ((index * 37) % 300), major: 1 + (index % 4), stages: own },
      now - ((index * 37) % 300) * 2e6,
    );
  });
  const others = Object.entries(isCalm ? {} : unsettled).map(([app, own], index) =>
    bundleOf({ app, from: 400 + 16 * index, major: 2 + index, stages: own }, now + index * 1_200_000),
  );
  return stages.map((target) => {
    const bundles = [...others, ...calm].flat().filter((it) => it.target === target);
    const worst = bundles.find((it) => it.current.state !== "deployed") ?? bundles[0]!;
    const place = { gitRepo: "platform", repo: "https://github.com/acme/platform", paths: ["apps"] };
    return { ...worst, ...place, gate: undefined, bundle: undefined, bundleCount: bundles.length, bundles };
  });
}

function bundleOf(plan: Omit<Plan, "layout">, now: number): readonly (RolloutHistory & BundleHistory)[] {
  const { app } = plan;
  const isConfiguration = configurations.includes(app) || undefined;
  const own = <Commit extends { readonly versions?: readonly Version[] | undefined }>(commit: Commit): Commit => ({
    ...commit,
    versions: isConfiguration ? undefined : commit.versions?.map((it) => (charts.has(app) ? { ...it, kind: "chart" } : it)),
  });
  return busyWeeks(now, [{ ...plan, layout: "targets", newest: newestChanges[app] }]).map((it) => ({
    ...it,
    bundle: { name: `platform-apps-${app}`, shortName: app, isConfiguration },
    current: own(it.current),
    running: it.running && own(it.running),
    rollouts: it.rollouts.map(own),
  }));
}
