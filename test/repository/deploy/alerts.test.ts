import { expect, test } from "vitest";
import { createSampleMessage } from "../../../src/core/message/sample-message.ts";
import type { DeliveryNote } from "../../../src/core/delivery/stream/effect.ts";
import type { Engine } from "../../../src/engine/engine.ts";
import { createNoteHandler } from "../../../src/engine/notes.ts";
import type { WorkloadReadFailure } from "../../../src/kubernetes/workloads/read-failure.ts";
import { createLog } from "../../../src/telemetry/log.ts";
import { createMetrics } from "../../../src/telemetry/metrics.ts";
import { sampleRule } from "../../support/samples/rollout.ts";
import { alertRules } from "./alert-rules.ts";
import { unknownIn } from "./asked-series.ts";
import { preflightCodes } from "../../../src/core/active-rules/preflight/preflight.ts";

/** This file checks that the alerts query exported metrics. test/repository/alerts, which needs promtool, checks that they fire. */

/** The lines of `/metrics` after every problem that has an alert has occurred. */
async function troubledLines(): Promise<readonly string[]> {
  const metrics = await createMetrics();
  const ignore = () => {};
  const note = createNoteHandler({ log: createLog({ level: "silent" }), metrics, now: () => 0, report: ignore, warn: ignore });
  const told = { stream: "s", message: createSampleMessage("GitRepoReady"), rule: sampleRule("webhook"), reason: "" };
  const notes: readonly DeliveryNote[] = [
    { kind: "abandoned", ...told },
    { kind: "fellOff", stream: "s", count: 1 },
    { kind: "saveFailed", delivery: "d", reason: "", failures: 1 },
    { kind: "defect", gitRepo: "g", reason: "" },
  ];
  for (const one of notes) note({ kind: "note", note: one });
  const streams: ReturnType<Engine["countStreams"]> = { total: 1, pending: 1, failing: 1 };
  for (const [state, count] of Object.entries(streams)) metrics.set("signalman_streams", { state }, count);
  for (const reason of preflightCodes) metrics.set("signalman_notifications_unable", { reason }, 1);
  metrics.set("signalman_notifications_invalid", { in_effect: "lastValid" }, 1);
  metrics.set("signalman_lease_held", { shard: "two" }, 1);
  metrics.set("signalman_watch_last_heard_timestamp_seconds", { resource: "jobs" }, 1);
  for (const reason of ["credentials", "forbidden"] satisfies WorkloadReadFailure[])
    metrics.count("signalman_workload_read_failures_total", { reason });
  const { body } = await metrics.scrape();
  return body.split("\n").filter((line) => !line.endsWith(" 0"));
}

const troubled = await troubledLines();

test.each(alertRules)("$alert queries series that Signalman exports", ({ expr }) => {
  const asked = [...expr.matchAll(/(signalman_\w+)(?:\{(.*?)\})?/g)];
  expect(asked).not.toEqual([]);
  for (const [selector, name = "", matchers = ""] of asked) {
    const found = troubled.filter(
      (line) => line.split(/[{ ]/)[0] === name && matchers.split(",").every((it) => line.includes(it)),
    );
    expect(found, selector).not.toEqual([]);
  }
});

test.each(alertRules)("$alert uses only existing metrics and labels", ({ expr }) => {
  expect(unknownIn(expr)).toEqual([]);
});
