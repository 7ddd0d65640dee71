import { describe, expect, onTestFinished, test, vi } from "vitest";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { writeFleetInterval } from "../../../test/support/kubernetes/fleet-config.ts";
import { until, useSimulatedCluster, write, writeBundle } from "../../../test/support/kubernetes/simulated-cluster.ts";
import { noGitHubClients } from "../../hosts/github/no-clients.ts";
import { createHttpClient } from "../../http/client.ts";
import { checkinAnnotation, fleetCheckinAnnotation } from "../../kubernetes/lease-object.ts";
import { HealthProbes } from "../../telemetry/health.ts";
import { createLog } from "../../telemetry/log.ts";
import { createMetrics } from "../../telemetry/metrics.ts";
import { fleetConfigPollMs } from "./checkin-interval-poller.ts";
import { LeaderTerm } from "./leader-term.ts";

const cluster = useSimulatedCluster();

/** A term whose start depends only on its cluster. */
async function startTerm() {
  const { client: kubernetes, clock } = cluster();
  const metrics = await createMetrics();
  const health = new HealthProbes(["caches"]);
  const http = createHttpClient({ egress: { strict: false, allow: [] } });
  const held = new AbortController();
  const term = new LeaderTerm(
    {
      clock,
      log: createLog({ level: "silent" }),
      metrics,
      health,
      kubernetes,
      github: { clients: noGitHubClients, isOwnHost: () => false, connect: async () => noGitHubClients },
      http,
      instance: { name: "", cluster: "c", shard: "" },
      settings: {
        repositoryPolicy: [],
        appMetrics: false,
        agentCheckinIntervalMs: 900_000,
        boardUrl: "",
        workloadWorkspaces: [],
        rancherUrl: "",
        rancherTokenFile: "",
        workloadKubeconfig: "",
        gheHost: "",
        gitHubApiUrl: "",
      },
      identity: "one",
      lease: "signalman/signalman",
    },
    held.signal,
  );
  const end = async () => {
    held.abort();
    await term.drain();
    await http.close();
  };
  return { term, metrics, health, held, end };
}

test("a finished term removes its gauges, because its watches stopped on purpose", async () => {
  writeBundle(cluster().objects, "a");
  const { metrics, health, held, end } = await startTerm();
  try {
    await until(() => health.getReadiness().status === 200);
    const { body } = await metrics.scrape();
    expect(body).toContain('signalman_watch_last_heard_timestamp_seconds{resource="bundles"}');
    expect(body).toContain('signalman_streams{state="total"} 0');
    expect(body).toContain('signalman_streams_held_back{cause="history"} 0');
    expect(body).toContain('signalman_notifications_invalid{in_effect="lastValid"} 0');
    held.abort();
    const { body: after } = await metrics.scrape();
    expect(after).not.toMatch(/^signalman_(watch_last_heard_timestamp_seconds|watch_objects|streams)\{/m);
    expect(after).toContain('signalman_watch_lists_total{resource="bundles"} 1');
  } finally {
    await end();
  }
});

test("a term that cannot read the Deliveries exports no stream metric, which an alert detects", async () => {
  const { api } = cluster();
  let refusals = 0;
  api.faults.add({
    fault: { kind: "status", code: 403, reason: "Forbidden", message: "no" },
    when: ({ kind }) => {
      if (kind?.plural !== "deliveries") return false;
      refusals += 1;
      return true;
    },
  });
  const { metrics, end } = await startTerm();
  try {
    await until(() => refusals > 0);
    expect((await metrics.scrape()).body).not.toContain("signalman_streams{");
  } finally {
    await end();
  }
});

test("a term writes the statuses that are not due yet before it ends", async () => {
  const { objects } = cluster();
  const identity = { namespace: "default", name: "pager" };
  const destinations = [{ name: "history", history: {} }];
  write(objects, kinds.notification, { metadata: identity, spec: { destinations } });
  const status = () => objects.find(kinds.notification, identity)?.["status"];
  const { term, end } = await startTerm();
  try {
    await until(() => status() !== undefined);
    // The clock is stopped, so the report of this edit never becomes due.
    const edited = objects.patch(kinds.notification, { ...identity, patch: { spec: { suspend: true } } }, { nowMs: 0 });
    term.engine.feed({ kind: "notification", change: { kind: "put", object: edited } });
    await term.drain();
    expect(status()).toMatchObject({ lastValid: { generation: 2 } });
  } finally {
    await end();
  }
});

describe("the check-in interval", () => {
  /** Starts a term with one Cluster. `intervals` are those that the core has received for it, in minutes. */
  async function startWithCluster() {
    write(cluster().objects, kinds.cluster, { metadata: { namespace: "default", name: "oslo" }, spec: {} });
    const { term, health, end } = await startTerm();
    onTestFinished(end);
    const feed = vi.spyOn(term.engine, "feed");
    await until(() => health.getReadiness().status === 200);
    const intervals = () =>
      feed.mock.calls
        .flatMap(([it]) => (it.kind === "fleet" && it.change.kind === "put" ? it.change.record : []))
        .flatMap((it) => (it.kind === "Cluster" ? it.checkinIntervalMs / 60_000 : []));
    return { term, intervals };
  }

  test.each([
    ["1h", "cattle-fleet-system", 60],
    ["1h30m0s", "fleet-system", 90],
    ["1m", "cattle-fleet-system", 15],
    ["soon", "cattle-fleet-system", 15],
  ])("%s in %s gives %i minutes from the first record on", async (interval, namespace, minutes) => {
    writeFleetInterval(cluster().objects, interval, namespace);
    const { term, intervals } = await startWithCluster();
    expect([intervals(), term.leaseAnnotations[checkinAnnotation]]).toEqual([[minutes], String(minutes * 60_000)]);
  });

  test("a ConfigMap that appears later is noticed", async () => {
    const { intervals } = await startWithCluster();
    writeFleetInterval(cluster().objects, "1h");
    const { clock } = cluster();
    const dueMs = clock.now() + fleetConfigPollMs;
    while (clock.moveTo(dueMs));
    await until(() => intervals().length === 2);
    expect(intervals()).toEqual([15, 60]);
  });

  test("if the ConfigMap cannot be read, the term begins with the previous holder's interval", async () => {
    const { objects, api } = cluster();
    const fault = { kind: "status", code: 403, reason: "Forbidden", message: "no" } as const;
    api.faults.add({ fault, when: ({ kind }) => kind?.plural === "configmaps" });
    write(objects, kinds.namespace, { metadata: { name: "signalman" } });
    const annotations = { [fleetCheckinAnnotation]: "3600000" };
    write(objects, kinds.lease, { metadata: { namespace: "signalman", name: "signalman", annotations }, spec: {} });
    const { term, intervals } = await startWithCluster();
    expect([intervals(), term.leaseAnnotations]).toEqual([[60], expect.objectContaining(annotations)]);
  });
});
