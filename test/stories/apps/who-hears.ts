import { production, type TroubledFleet } from "./troubled-fleet.ts";

/** What happens next, the first lines that the chat then gets, and the number of additional pages. */
export type Step = readonly [act: (it: TroubledFleet) => Promise<unknown>, chat: readonly (string | RegExp)[], calls: number];

const doing =
  (act: (it: TroubledFleet) => unknown, minutes: number) =>
  async (it: TroubledFleet): Promise<void> => {
    await act(it);
    await it.minutes(minutes);
  };
const waiting = (minutes: number) => doing(() => {}, minutes);
const pods = (clusters: readonly string[], available: string, minutes: number) =>
  doing((it) => it.setPods("pay", clusters, available), minutes);

function rounds(count: number, ...acts: readonly Step[0][]): Step[0] {
  return async (it) => {
    for (let round = 0; round < count; round += 1) for (const act of acts) await act(it);
  };
}

async function failJobs(it: TroubledFleet, fault: "serverDown" | null): Promise<void> {
  for (const app of ["cart", "pay"]) {
    it.fleet.mishaps.setChartFault(`apps/${app}`, fault);
    it.fleet.mishaps.renewSecret(app);
  }
}

function join(it: TroubledFleet): Promise<void> {
  it.fleet.addCluster({ name: "c5", labels: { stage: "prod" } });
  return it.pass(10_000).then(() => it.setPods("pay", ["c5"], "0/2", { isError: true }));
}

const unhealthy = "❌ pay 1 is degraded in prod";
const recovered = "✅ pay 1 has recovered in prod";

/**
 * The rows of the guide's table "Who is notified". Each ends with a healthy fleet. who-hears.test.ts runs them for the presets,
 * and test/e2e/who-is-paged.test.ts for Prometheus and Alertmanager.
 */
export const rows: Readonly<Record<string, readonly Step[]>> = {
  "clusters stop checking in": [
    [doing((it) => it.setOnline(["c2", "c3"], false), 25), [], 0],
    [waiting(25), ["❌ Clusters c2 and c3 (prod) are offline"], 1],
    [doing((it) => it.setOnline(["c4"], false), 50), ["❌ Cluster c4 (prod) is offline"], 1],
    [doing((it) => it.setOnline(["c2", "c3"], true), 3), ["▶️ Clusters c2 and c3 (prod) are back online"], 0],
    [doing((it) => it.setOnline(["c4"], true), 3), ["▶️ Cluster c4 (prod) is back online"], 0],
  ],
  "a cluster of dev is switched off": [
    [doing((it) => it.setOnline(["c1"], false), 50), ["❌ Cluster c1 (dev) is offline"], 0],
    [doing((it) => it.setOnline(["c1"], true), 3), ["▶️ Cluster c1 (dev) is back online"], 0],
  ],
  "a cluster reboots": [
    [pods(["c2"], "0/2", 1), [], 0],
    [doing((it) => it.setOnline(["c2"], false), 4), [], 0],
    [doing((it) => (it.setPods("pay", ["c2"], "all"), it.setOnline(["c2"], true)), 50), [], 0],
  ],
  "a cluster reports an outage, and goes silent": [
    [pods(["c2"], "0/2", 2), [], 0],
    [doing((it) => it.setOnline(["c2"], false), 9), [unhealthy], 1],
    [doing((it) => (it.setPods("pay", ["c2"], "all"), it.setOnline(["c2"], true)), 3), [recovered], 0],
  ],
  "a cluster with apps leaves": [
    [doing((it) => it.fleet.removeCluster("c4"), 50), ["🗑️ Cluster c4 (prod) was removed from fleet-default"], 0],
  ],
  "Fleet cannot read the repository": [
    [
      doing((it) => it.fleet.mishaps.setTokenExpired(true), 30),
      [/^❌ Fleet cannot read \S+\/house and will not detect new commits$/],
      0,
    ],
    [doing((it) => it.fleet.mishaps.setTokenExpired(false), 3), [/^▶️ Fleet can read \S+\/house again$/], 0],
  ],
  "Fleet has not picked up the head": [
    [
      doing((it) => (it.gitRepos.forEach(({ name }) => it.fleet.stopPolling(name)), it.raise("pay", 0)), 20),
      [/^❌ Fleet has not picked up \w{7}, the head of main in \S+\/house$/],
      0,
    ],
    [
      doing((it) => it.gitRepos.forEach(({ name }) => it.fleet.changeGitRepo(name, {})), 7),
      [/^▶️ Fleet has caught up with main in \S+ at/, "✅ pay 1 → 2 is deployed to dev and prod"],
      0,
    ],
  ],
  "Fleet's Job fails": [
    [
      doing((it) => failJobs(it, "serverDown"), 5),
      ["❌ Deployments of 2 GitRepos are blocked by errors from charts.example.com"],
      1,
    ],
    [doing((it) => failJobs(it, null), 3), ["▶️ Deployments of cart and pay are no longer blocked in dev and prod"], 0],
  ],
  "Fleet's controller is down": [
    [
      doing((it) => (it.fleet.mishaps.setControllerDown(true), it.raise("pay", 0)), 15),
      ["❌ Deployments of cart and pay are blocked in dev and prod"],
      1,
    ],
    [doing((it) => it.raise("cart", 0), 15), [], 0],
    [
      doing((it) => it.fleet.mishaps.setControllerDown(false), 4),
      [/^▶️ Deployments of cart and pay are no longer blocked/, /^✅ pay 1 → 2 is deployed/, /^✅ cart 1 → 3 is deployed/],
      0,
    ],
  ],
  "nodes reboot in turn": [[rounds(8, pods(["c2"], "7/8", 3), pods(["c2"], "all", 1)), [], 0]],
  "an app keeps half of its Pods": [
    [doing((it) => it.setPods("pay", ["c2"], "1/2", { isError: true }), 9), [], 0],
    [waiting(40), ["⚠️ pay 1 has unavailable Pods in prod"], 0],
    [pods(["c2"], "all", 12), ["✅ pay has all Pods available again in prod"], 0],
  ],
  "fewer serve, and that spreads behind an open alert": [
    [pods(["c2"], "7/8", 20), ["⚠️ pay 1 has unavailable Pods in prod"], 0],
    [pods(["c2"], "3/8", 9), [], 0],
    [waiting(3), [unhealthy], 1],
    [doing((it) => it.setOnline(["c2"], false), 50), ["❌ Cluster c2 (prod) is offline"], 1],
    [pods(["c3"], "0/8", 12), [unhealthy], 1],
    [pods(["c4"], "0/8", 12), [unhealthy], 1],
    [
      doing((it) => (it.setPods("pay", production, "all"), it.setOnline(["c2"], true)), 3),
      ["▶️ Cluster c2 (prod) is back online", recovered],
      0,
    ],
  ],
  "an app keeps going down for minutes": [
    [rounds(3, pods(production, "0/2", 5), pods(production, "all", 6)), [unhealthy], 1],
    [rounds(4, pods(production, "0/2", 5), pods(production, "all", 6)), [], 0],
    [waiting(6), [recovered], 0],
  ],
  "an app restarts twice an hour": [[rounds(4, pods(production, "0/2", 5), pods(production, "all", 25)), [], 0]],
  "apps are still starting on a new cluster": [
    [doing(join, 28), [], 0],
    [waiting(4), [unhealthy], 1],
    [pods(["c5"], "all", 3), [recovered], 0],
  ],
};
