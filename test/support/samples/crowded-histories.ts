import { bundledHistory } from "./bundled-histories.ts";
import { busyWeeks } from "./busy-weeks.ts";
import { stagedNowMs } from "./staged-histories.ts";

const teams = ["media", "monitoring-kube-prometheus", "network", "home-automation", "db", "security-external-secrets", "ci"];
const parts = ["operator", "exporter", "web", "gateway", "synthetic-endpoint-probe"];
const tags = ["1.18.0", "v2.30.11", "2026.10.3", "66.0.1", "4.0.15.2941-ls291", "0.9.1"];
const titles = [
  "Renew sooner",
  "chore(deps): update the Helm release to v1.20.2 (minor)",
  "配送日をカートに表示する（第２版）🚀👩‍👩‍👧 を追加",
];
const nameOf = (index: number) => `${teams[index % 7]}-${Math.floor(index / 35) + 1}-${parts[index % 5]}`;

/** 140 healthy apps of one GitRepo on one cluster. One has a tag with a whole commit in it. */
export const crowdedApps = Array.from({ length: 140 }, (_, index) => ({
  name: nameOf(index),
  version: index === 6 ? "main-3f786850e387550fdab836ed7e6dc881de23001b" : tags[index % 6]!,
}));

export const oneCluster = [
  bundledHistory(
    "home",
    crowdedApps.map(({ name, version }, index) => ({
      folder: `apps/${name}`,
      last: [1 + (index % 12), titles[index % 3]!, version],
    })),
    { paths: ["apps"] },
  ),
];

/** 40 apps in three stages, of which some fail and some are deploying. */
export const threeStages = busyWeeks(
  stagedNowMs,
  Array.from({ length: 40 }, (_, index) => ({
    app: nameOf(index),
    layout: index % 2 === 0 ? "targets" : "branches",
    from: 100 + 10 * index,
    major: 1 + index,
    newest: titles[index % 3],
    stages: { dev: "....", staging: index % 11 === 1 ? "...>" : "....", prod: index % 9 === 0 ? ". .x" : ". ." },
  })),
);
