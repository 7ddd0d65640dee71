import { expect, test } from "vitest";
import type { metricDefinitions } from "../../../src/telemetry/metric-definitions.ts";
import { alertRules } from "../deploy/alert-rules.ts";
import { promtool, type Series } from "./promtool.ts";

type Definitions = typeof metricDefinitions;

/** One hour of a replica's metrics, one value a minute. "_" is a missing value; "stale" ends a series. */
const standby = {
  leaseHeld: "0x60",
  streams: "_x60",
  failing: "_x60",
  unable: "_x60",
  invalid: "_x60",
  heard: "_x60",
  failedWrites: "_x60",
  abandoned: "0x60",
  fellOff: "0x60",
  defects: "0x60",
  expired: "0x60",
  forbidden: "0x60",
  offline: "_x60",
};
const holder: Says = { ...standby, leaseHeld: "1x60", streams: "9x60", failing: "0x60", unable: "0x60", heard: "0+60x60" };

function replica(pod: string, says: Says, shard = ""): readonly Series[] {
  /** Names and labels are checked by the compiler. */
  const series = <Name extends keyof Definitions>(
    name: Name,
    labels: Readonly<Record<Definitions[Name]["labels"][number], string>>,
    values: string,
  ): Series => {
    const all = Object.entries<string>({ namespace: "signalman", pod, ...labels }).filter(([, value]) => value !== "");
    return { series: `${name}{${all.map(([label, value]) => `${label}="${value}"`).join()}}`, values };
  };
  const message = { destination: "webhook", event: "GitRepoReady", outcome: "abandoned" };
  return [
    series("signalman_lease_held", { shard }, says.leaseHeld),
    series("signalman_streams", { state: "total" }, says.streams),
    series("signalman_streams", { state: "failing" }, says.failing),
    series("signalman_notifications_unable", { reason: "SecretMissing" }, says.unable),
    series("signalman_notifications_invalid", { in_effect: "lastValid" }, says.invalid),
    series("signalman_watch_last_heard_timestamp_seconds", { resource: "bundles" }, says.heard),
    series("signalman_delivery_writes_total", { outcome: "failed" }, says.failedWrites),
    series("signalman_messages_total", message, says.abandoned),
    series("signalman_messages_withheld_total", { reason: "fellOff" }, says.fellOff),
    series("signalman_defects_total", {}, says.defects),
    series("signalman_workload_read_failures_total", { reason: "credentials" }, says.expired),
    series("signalman_workload_read_failures_total", { reason: "forbidden" }, says.forbidden),
    series("signalman_workload_read_failures_total", { reason: "other" }, says.offline),
  ];
}

type Says = typeof standby;

function changed(says: Says, change: (values: string) => string): Says {
  return Object.fromEntries(Object.entries(says).map(([name, values]) => [name, change(values)])) as Says;
}

/** The replica stops in that minute. */
const until = (minute: number, says: Says) => changed(says, (values) => values.replace(/x60$/, `x${minute - 1} stale`));

/** The replica, or its term as the holder, begins in that minute. */
const from = (minute: number, says: Says): Says => ({
  ...changed(says, (values) => `_x${minute} ${values}`),
  heard: `_x${minute} ${minute * 60}+60x60`,
});

const others = replica("b", standby);

test.each<[string, readonly Series[]]>([
  ["one works, and one stands by", [...replica("a", holder), ...others]],
  ["two shards", [...replica("a", holder), ...others, ...replica("c", holder, "two"), ...replica("d", standby, "two")]],
  ["a Secret is made three minutes after its Notification", [...replica("a", { ...holder, unable: "0x20 1x3 0x36" }), ...others]],
  ["a replica dies, and another one takes over", [...replica("a", until(30, holder)), ...replica("b", from(31, holder))]],
  [
    "the holder loses the Lease, and stands by",
    [
      ...replica("a", { ...until(30, holder), leaseHeld: "1x29 0x30" }),
      ...replica("b", { ...from(30, holder), leaseHeld: "0x29 1x30" }),
    ],
  ],
  ["the first list takes some minutes", replica("a", { ...holder, heard: "_x30 0x2 1980+60x30" })],
  ["a process restarts long after a problem ended", replica("a", { ...holder, abandoned: "3x30 0x30", defects: "3x30 0x30" })],
  ["a receiver is down for 10 min", replica("a", { ...holder, failing: "0x9 3x9 0x40" })],
  ["the API server refuses a few writes", replica("a", { ...holder, failedWrites: "_x30 1 3 4x30" })],
  ["a downstream cluster is offline", replica("a", { ...holder, offline: "1+1x60" })],
])("no alert fires: %s", async (_, series) => {
  expect(await promtool({ series, at: "1h", fired: [] })).toBe("");
});

const nobody = '{alertname="SignalmanNobodyWorks"}';

const troubles: readonly (readonly [string, readonly Series[], string])[] = [
  ["no replica was ever scraped", [], nobody],
  ["all replicas are gone", replica("a", until(30, holder)), nobody],
  ["nobody gets the Lease", [...replica("a", standby), ...others], nobody],
  [
    "nobody gets the Lease of one shard",
    [...replica("a", holder), ...replica("c", standby, "two")],
    '{alertname="SignalmanNobodyWorks", shard="two"}',
  ],
  [
    "the replicas of one shard are gone",
    [...replica("a", holder), ...replica("c", until(30, holder), "two")],
    '{alertname="SignalmanNobodyWorks", shard="two"}',
  ],
  [
    "the holder cannot read the Deliveries",
    [...replica("a", { ...standby, leaseHeld: "1x60" }), ...others],
    '{alertname="SignalmanNotLoaded"}',
  ],
  ["no Delivery can be written", replica("a", { ...holder, failedWrites: "_x20 1+2x40" }), '{alertname="SignalmanNotStored"}'],
  ["a watch is dead", replica("a", { ...holder, heard: "0+60x20 1200x40" }), '{alertname="SignalmanWatchDead"}'],
  ["a watch was refused from the start", replica("a", { ...holder, heard: "0x60" }), '{alertname="SignalmanWatchDead"}'],
  ["a receiver is down", replica("a", { ...holder, failing: "0x20 1x40" }), '{alertname="SignalmanStreamsFailing"}'],
  ["a pager lacks its Secret", replica("a", { ...holder, unable: "0x20 1x40" }), '{alertname="SignalmanCannotSend"}'],
  ["a pager has a typo", replica("a", { ...holder, invalid: "0x20 1x40" }), '{alertname="SignalmanNotificationInvalid"}'],
  ["the first message is given up", replica("a", { ...holder, abandoned: "0x20 1x40" }), '{alertname="SignalmanMessagesLost"}'],
  [
    "a queue is full for the first time",
    replica("a", { ...holder, fellOff: "0x20 1x40" }),
    '{alertname="SignalmanMessagesLost"}',
  ],
  ["a token for Pods expires", replica("a", { ...holder, expired: "0x20 1x40" }), '{alertname="SignalmanWorkloadAccessLost"}'],
  [
    "a role for Pods is removed",
    replica("a", { ...holder, forbidden: "0x20 1x40" }),
    '{alertname="SignalmanWorkloadAccessLost"}',
  ],
  ["a GitRepo cannot be judged", replica("a", { ...holder, defects: "0x20 1x40" }), '{alertname="SignalmanDefect"}'],
  // It is retried every 5 min.
  [
    "a defect occurred before the first scrape",
    replica("a", { ...holder, defects: "1x4 2x4 3x50" }),
    '{alertname="SignalmanDefect"}',
  ],
];

test.each(troubles)("one alert fires, and no other: %s", async (_, series, alert) => {
  expect(await promtool({ series, at: "1h", fired: [alert] })).toBe("");
});

test("the cases cover every alert", () => {
  const seen = troubles.map(([, , labels]) => /alertname="(\w+)"/.exec(labels)?.[1]);
  expect(new Set(seen)).toEqual(new Set(alertRules.map(({ alert }) => alert)));
});

test("the alert of a removed shard is resolved after a day", async () => {
  const works = changed(holder, (values) => values.replace(/x60$/, "x1560"));
  const series = [...replica("a", works), ...replica("c", until(10, holder), "two")];
  expect(await promtool({ series, at: "26h", fired: [] })).toBe("");
});
