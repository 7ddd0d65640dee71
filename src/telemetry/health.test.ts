import { expect, test } from "vitest";
import { HealthProbes } from "./health.ts";

test("a process is ready once its caches are filled and the lease state is known, until it stops", () => {
  const health = new HealthProbes();
  expect(health.getReadiness()).toEqual({ status: 503, body: "waiting for: cluster, caches, lease\n" });
  health.markReady("cluster");
  health.markReady("lease");
  expect(health.getReadiness()).toEqual({ status: 503, body: "waiting for: caches\n" });
  health.markReady("caches");
  expect(health.getReadiness()).toEqual({ status: 200, body: "ok\n" });
  health.stop();
  expect(health.getReadiness().status).toBe(503);
  expect(health.getLiveness().status).toBe(200);
});

test("a process without the watcher waits for nothing", () => {
  expect(new HealthProbes([]).getReadiness().status).toBe(200);
});
