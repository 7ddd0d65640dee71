import { expect, test } from "vitest";
import type { OnCall } from "./on-call.ts";
import { playAlerts } from "./play-alerts.ts";
import { playApps } from "./play-apps.ts";
import { differences } from "../stages/twins.ts";

const first = Number(process.env["PROPERTY_SEED"] ?? 1);
const seeds = Array.from({ length: 12 }, (_, index) => first + index);

test.each(seeds)(
  "story %i: no failure is unheard, none is told twice, no alert is left open, all outputs agree, and labels say what targets say",
  async (seed) => {
    const withTargets = await playApps(seed);
    const { story, findings, events } = withTargets;
    const told = events.map(({ timestamp, data }) => `${timestamp} ${data.summary.slice(20, 140)}`);
    expect(findings, [...story, ...told].join("\n")).toEqual([]);
    expect(differences(withTargets, await playApps(seed, undefined, { hasStages: false })), story.join("\n")).toEqual([]);
  },
);

const dropping = (pattern: RegExp) => (it: OnCall) => {
  const { receiver } = it.stage;
  it.stage.receiver = (request, take) =>
    pattern.test(request.body) ? { status: 204, headers: {}, body: "" } : receiver(request, take);
};

const altering = (pattern: RegExp, replacement: string) => (it: OnCall) => {
  const { receiver } = it.stage;
  it.stage.receiver = (request, take) => receiver({ ...request, body: request.body.replace(pattern, replacement) }, take);
};

function forgettingFailures(it: OnCall): void {
  const isOwn = (text: string) => !text.includes('"subject":"app/');
  it.stage.loaded = (documents) =>
    documents.map((one) => ({ ...one, spec: { ...one.spec, streams: one.spec.streams.filter(isOwn) } }));
}

test.each([
  ["a failure is not sent", dropping(/^\{"type":"AppFailed"/), /failure is unheard/],
  ["a success is not sent", dropping(/^\{"type":"AppDeployed"/), /change is unheard/],
  ["an alert is not resolved", dropping(/"event_action": "resolve"/), /alert is left open/],
  ["a restart forgets the open failures", forgettingFailures, /told twice/],
  ["an event has another stage than the board", altering(/"stage":"prod"/, '"stage":"live"'), /^stage: .* has the stage "live"/],
])("sabotage: it is found if %s", async (_, sabotage, finding) => {
  const findings: string[] = [];
  for (let seed = 1; seed <= 12 && !findings.some((it) => finding.test(it)); seed += 1)
    findings.push(...(await playApps(seed, sabotage)).findings);
  expect(findings).toContainEqual(expect.stringMatching(finding));
});

test.each(seeds)("night %i: at each rest, the open alerts and the gauge are those of the apps' true health", async (seed) => {
  const { story, findings, posts } = await playAlerts(seed);
  const pages = posts.flatMap(({ path, body }) =>
    "dedup_key" in body
      ? `${path} ${String(body["event_action"])} ${String(body["dedup_key"])} ${JSON.stringify(body["payload"]).slice(30, 170)}`
      : [],
  );
  expect(findings, [...story, ...pages].join("\n")).toEqual([]);
});

function withGauge(change: (series: readonly string[]) => string[]) {
  return (it: OnCall) => {
    const { gauge } = it;
    it.gauge = () => change(gauge());
  };
}

test.each([
  ["an outage is not paged", dropping(/"trigger".*no longer healthy/s), /^no alert: .* is down/],
  ["an alert is not resolved", dropping(/"event_action": "resolve"/), /^an alert is left open/],
  ["an outage goes under the key of an edit", altering(/\+down/, ""), /^copied: nobody was called/],
  ["a page counts too few clusters", altering(/\d\/4 clusters/, "1/4 clusters"), /^its growth is unheard/],
  ["the gauge lacks a series", withGauge((series) => series.slice(1)), /^a series is missing/],
  ["the gauge keeps a series", withGauge((series) => [...series, "prod wiki down"]), /^a series is left over/],
])("sabotage at night: it is found if %s", async (_, sabotage, finding) => {
  const findings: string[] = [];
  for (let seed = 1; seed <= 12 && !findings.some((it) => finding.test(it)); seed += 1)
    findings.push(...(await playAlerts(seed, sabotage)).findings);
  expect(findings).toContainEqual(expect.stringMatching(finding));
});
