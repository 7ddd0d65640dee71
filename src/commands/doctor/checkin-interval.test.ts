import { expect, test } from "vitest";
import { useDoctorStage, withInstall } from "../../../test/support/samples/doctor-stage.ts";
import type { FleetRecord } from "../../core/fleet/record.ts";
import { compareCheckins, checkCheckinInterval } from "./checkin-interval.ts";
import type { FleetObjects } from "./read-fleet.ts";
import { RemedyBuilder } from "./remedies.ts";

const start = useDoctorStage();
const restart = "kubectl rollout restart deployment/fleet-controller --namespace cattle-fleet-system";

test.each<[own: number | null, fleet: number | null, ages: number[], advice: string, expected: number]>([
  [15, 1, [0, 1, 0], "Set", 15],
  [15, 1, [0, 1, 200], "Set", 15],
  [15, 1, [0, 1, 8], "restart", 15],
  [1, 1, [3, 8, 13], "restart", 1],
  [1, 1, [0, 1, 8], "", 1],
  [1, 15, [3, 8, 13], "Set", 1],
  [30, 15, [3, 25], "restart", 30],
  [null, 1, [3, 8, 0], "restart", 15],
  [null, 1, [0, 0, 8], "restart", 1],
  [null, 1, [0, 0, 0], "", 1],
  [null, null, [3, 8, 13], "", 15],
])("in minutes: Signalman has %s, Fleet %s, and the check-ins are %j old", (own, fleet, ages, advice, expected) => {
  const now = Date.UTC(2027, 0, 4);
  const records = ages.map((age) => ({ kind: "Cluster", displayName: `c${age}`, lastSeenMs: now - age * 60_000 }) as FleetRecord);
  const intervals = { ownMs: own && own * 60_000, fleetMs: fleet && fleet * 60_000 };
  const checkins = compareCheckins({ records } as unknown as FleetObjects, intervals, now);
  const remedies = new RemedyBuilder({ kubeconfig: "", kubeContext: "" }, {});
  const findings = checkCheckinInterval(checkins, { install: null, remedies, fleetNamespace: "fleet-system" });
  expect(findings.map((it) => /Set|restart/.exec(it.message)?.[0]).join()).toBe(advice);
  expect(checkins.expectedMs).toBe(expected * 60_000);
});

test.each([false, true])(
  "agents that keep the previous interval need a restart of Fleet (installed: %s)",
  async (isInstalled) => {
    const stage = isInstalled ? await withInstall(await start()) : await start("signalman.dev");
    stage.fleetConfig("v0.16.1", "1m");
    for (const name of ["east", "west"]) stage.cluster(name, { env: "prod" }, new Date(Date.now() - 360_000).toISOString());
    const { stdout } = await stage.doctor();
    expect(stdout).toContain(restart);
    expect(stdout).not.toMatch(/AGENT_CHECKIN_INTERVAL|^Clusters /m);
  },
);

test.each([false, true])("a longer interval of Fleet needs no setting (installed: %s)", async (isInstalled) => {
  const stage = isInstalled ? await withInstall(await start()) : await start("signalman.dev");
  stage.fleetConfig("v0.16.1", "1h");
  stage.cluster("east", { env: "prod" }, new Date(Date.now() - 3_500_000).toISOString());
  expect((await stage.doctor()).stdout).not.toMatch(/CheckinInterval|AGENT_CHECKIN_INTERVAL|^Clusters /m);
});

test("a longer interval needs the setting if Signalman may not read Fleet's ConfigMap", async () => {
  const stage = await withInstall(await start());
  stage.fleetConfig("v0.16.1", "1h");
  const rules = [{ apiGroups: ["fleet.cattle.io"], resources: ["*"], verbs: ["*"] }];
  stage.put({ kind: "ClusterRole", metadata: { name: "signalman" }, rules });
  expect((await stage.doctor()).stdout).toContain("--set env.AGENT_CHECKIN_INTERVAL=1h");
});

test("a cluster whose redeployed agent never started is offline", async () => {
  const stage = await start("signalman.dev");
  const conditions = [{ type: "Imported", status: "True", lastUpdateTime: "2026-01-04T13:00:56Z" }];
  const put = (name: string, summary: object) =>
    stage.put({ kind: "Cluster", metadata: { namespace: "fleet-default", name }, status: { conditions, summary } });
  put("east", { desiredReady: 2, ready: 2 });
  put("new", { desiredReady: 1, waitApplied: 1 });
  expect((await stage.doctor()).stdout).toMatch(/^Clusters offline since 13:00 UTC on 04 Jan: east$/m);
});
