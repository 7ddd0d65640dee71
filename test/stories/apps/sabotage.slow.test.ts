import { test } from "vitest";
import type { OnCall } from "./on-call.ts";
import { playAlerts } from "./play-alerts.ts";
import { playApps } from "./play-apps.ts";
import { undividedAndAlone } from "../random/fleet.ts";
import { altering, expectFound } from "../random/sabotage.ts";

const dropping = (pattern: RegExp) => (it: OnCall) => {
  const { receiver } = it.stage;
  it.stage.receiver = (request, take) =>
    pattern.test(request.body) ? { status: 204, headers: {}, body: "" } : receiver(request, take);
};

function forgettingFailures(it: OnCall): void {
  const isOwn = (text: string) => !text.includes('"subject":"app/');
  it.stage.loaded = (documents) =>
    documents.map((one) => ({ ...one, spec: { ...one.spec, streams: one.spec.streams.filter(isOwn) } }));
}

test.each([
  ["a failure is not sent", dropping(/^\{"type":"AppFailed"/), /failure is unheard/],
  ["a success is not sent", dropping(/^\{"type":"AppDeployed"/), /change is unheard/],
  ["an alert is not resolved", dropping(/"event_action": "resolve"/), /alert is left open/, 2],
  ["a restart forgets the open failures", forgettingFailures, /told twice/],
  ["an event has another stage than the board", altering(/"stage":"prod"/, '"stage":"live"'), /^stage: .* has the stage "live"/],
])("sabotage: it is detected if %s", async (_, sabotage, finding, first?: number) => {
  await expectFound(finding, (seed) => playApps(seed, { sabotage }), first);
});

function withGauge(change: (series: readonly string[]) => string[]) {
  return (it: OnCall) => {
    const { gauge } = it;
    it.gauge = () => change(gauge());
  };
}

test.each([
  ["an outage is not paged", dropping(/"trigger".*(?:is|are) degraded/s), /^no alert: .* is down/],
  ["an alert is not resolved", dropping(/"event_action": "resolve"/), /^an alert is left open/, 5],
  ["an outage goes under the key of an edit", altering(/\+down/, ""), /^copied: nobody was called/],
  [
    "a page counts too few clusters",
    altering(/\((?:\d of 4 clusters: |on c\d, )[^()]*\)/, "(1 of 4 clusters: c2)"),
    /^its growth is unheard/,
  ],
  ["the gauge lacks a series", withGauge((series) => series.slice(1)), /^a series is missing/],
  ["the gauge keeps a series", withGauge((series) => [...series, "prod wiki down"]), /^a series is left over/],
])("sabotage at night: it is detected if %s", async (_, sabotage, finding, first?: number) => {
  // A failure grows only in a GitRepo with many clusters.
  const fleet = { ...undividedAndAlone, stages: { c1: "staging", c2: "prod", c3: "prod", c4: "prod", c5: "prod" } };
  await expectFound(finding, (seed) => playAlerts(seed, { fleet, sabotage }), first);
});
