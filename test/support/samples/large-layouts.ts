import type { BundleHistory, PastRollout, RolloutHistory, Version } from "../../../src/core/history/rollout-history.ts";
import { sampleCommit, sampleHistory, samplePastRollout } from "./rollout-history.ts";

const hourMs = 3_600_000;
const known = Object.entries({
  "kube-prometheus-stack": "66.0.1",
  "synthetic-endpoint-probe-exporter": "11.15.1",
  "home-assistant": "2024.10.3-alpine",
  "cert-manager": "v1.20.2",
  "rancher-monitoring": "109.3.1+up80.9.1",
  minio: "RELEASE.2024-10-13T13-34-11Z",
  pihole: "2.30.0",
  "external-secrets": "0.10.4",
  "ingress-nginx": "4.11.3",
  "network-tools": "",
});

/** The app's own version comes with those of its helpers, which no cell may show. */
function appAt(index: number): { name: string; versions: readonly Version[] | undefined } {
  const [first = "", version = ""] = known[index % known.length] ?? [];
  const name = index < known.length ? first : `${first}-${Math.floor(index / known.length) + 1}`;
  const helpers = ["busybox", "config-reloader", "curl", "kubectl", "redis"].map(
    (it) => ({ kind: "image", name: it, version: "1.36.1" }) as const,
  );
  return { name, versions: version === "" ? helpers : [{ kind: "chart", name, version }, ...(index % 2 === 0 ? helpers : [])] };
}

function bundleOf(index: number, rollouts: readonly PastRollout[]): BundleHistory {
  const { name, versions } = appAt(index);
  const { current, running, knownSinceMs } = sampleHistory({ rollouts });
  const own = { title: "", versions, lastChange: rollouts[0]?.lastChange };
  return {
    bundle: {
      name: `platform-apps-${name}`,
      shortName: name,
      releaseNamespace: /prometheus|monitoring|probe/.test(name) ? "monitoring" : "apps",
    },
    knownSinceMs,
    // Every bundle has its GitRepo's newest commit, whichever app that was about.
    current: { ...current, ...own, commit: sampleCommit(99) },
    running: running && { ...running, ...own, commit: current.state === "deployed" ? sampleCommit(99) : running.commit },
    rollouts,
  };
}

function gitRepoWith(bundles: readonly BundleHistory[], changes: Partial<RolloutHistory>): RolloutHistory {
  return sampleHistory({ gitRepo: "platform", paths: ["apps"], bundleCount: bundles.length, bundles, ...changes });
}

function changeAt(number: number, startedMs: number, title: string): PastRollout {
  const lastChange = { number, commit: sampleCommit(number), title, author: "renovate[bot]", url: "" };
  return samplePastRollout(number, { startedMs, lastChange });
}

/** 140 apps on one cluster, an hour after the install. Half of them name the install as their last change. */
export function oneCluster(now: number): readonly RolloutHistory[] {
  const install = changeAt(1, now - hourMs, "Install everything");
  const bundles = Array.from({ length: 140 }, (_, index) =>
    bundleOf(index, [index % 2 === 0 ? install : { ...install, lastChange: undefined, wasFound: true }]),
  );
  return [gitRepoWith(bundles, { namespace: "fleet-local", clusters: [{ name: "home-prod-1" }], rollouts: [install] })];
}

/** 40 apps in three stages. `pihole` fails in production because of commit 7, and two apps have changed today. */
export function threeStages(now: number): readonly RolloutHistory[] {
  const install = changeAt(1, now - 200 * hourMs, "Install everything");
  const changes: Readonly<Record<number, PastRollout>> = {
    1: changeAt(8, now - 5 * hourMs, "Probe the payment endpoints every minute"),
    3: changeAt(5, now - 70 * hourMs, "Update cert-manager to v1.20.2"),
    4: changeAt(9, now - 2 * hourMs, "Keep metrics for 30 days"),
    6: samplePastRollout(7, { startedMs: now - 6 * hourMs }),
  };
  const failed = samplePastRollout(7, { startedMs: now - 6 * hourMs, outcome: "failed" });
  return ["dev", "staging", "production"].map((target, targetIndex) => {
    const bundles = Array.from({ length: 40 }, (_, index) => {
      const change = index === 6 && target === "production" ? failed : changes[index];
      return { ...bundleOf(index, change ? [change, install] : [install]), hasOwnValues: true as const };
    });
    return gitRepoWith(bundles, { target, targetIndex, clusters: [{ name: `${target}-1` }], rollouts: [install] });
  });
}
