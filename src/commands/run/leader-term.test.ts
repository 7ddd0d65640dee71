import { expect, test } from "vitest";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { until, useSimulatedCluster, write, writeBundle } from "../../../test/support/kubernetes/simulated-cluster.ts";
import { noGitHubClients } from "../../hosts/github/no-clients.ts";
import { createHttpClient } from "../../http/client.ts";
import { HealthProbes } from "../../telemetry/health.ts";
import { createLog } from "../../telemetry/log.ts";
import { createMetrics } from "../../telemetry/metrics.ts";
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
