import { resolve } from "node:path";
import { describe, expect, test } from "vitest";
import { type Recording, readRecording } from "../../../src/commands/replay/recording.ts";
import { replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import { recordingsFolder } from "./replayed.ts";

const outcomes = ["GitRepoReady", "GitRepoFailed", "GitRepoDegraded", "GitRepoUnreadable", "GitRepoReadable"];
const targets = [
  { name: "staging", match: { clusterSelector: { matchLabels: { env: "staging" } } } },
  { name: "prod", match: { clusterGroup: "prod" } },
];

const read = (name: string) => readRecording(resolve(recordingsFolder, `helmops/${name}.jsonl.gz`));

async function chat(recording: Recording, { events = outcomes, ...more }: { events?: string[]; targets?: object[] } = {}) {
  const spec = {
    helmOps: {},
    destinations: [{ name: "chat", events, webhook: { url: "https://hooks.example.com/x" } }],
    ...more,
  };
  const metadata = { name: "charts", namespace: "fleet-default" };
  const notifications = [{ apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata, spec }];
  const lines: string[] = [];
  await replayRecording({ recording, commits: [], notifications }, ({ request }) => {
    lines.push((request.body as { data: { summary: string } }).data.summary.replace("fleet-default/helmop/", ""));
  });
  return lines;
}

/** Changes the BundleDeployment of production. */
function onProd(recording: Recording, change: (json: string) => string): Recording {
  const changes = recording.changes.map((it) => {
    const json = JSON.stringify(it.object);
    return json.includes('"fleet.cattle.io/cluster":"prod1"') ? { ...it, object: JSON.parse(change(json)) as unknown } : it;
  });
  return { ...recording, changes };
}

describe("production stays on 1.0.0 while the HelmOp moves to 1.1.0, and is promoted later", async () => {
  const pinned = await read("0.16.1-pinned-target");
  const promotedMs = 375_000;
  const beforePromotion = { ...pinned, changes: pinned.changes.filter((it) => it.ms < promotedMs) };
  const ofProd = async (recording: Recording) => (await chat(recording, { targets })).filter((it) => it.includes("(prod)"));

  test("a target reports its own version, and also its promotion", async () => {
    const first = "hpin (prod): 1.0.0 deployed to 1/1 clusters";
    expect(await ofProd(beforePromotion)).toEqual([first]);
    expect(await ofProd(pinned)).toEqual([first, "hpin (prod): 1.1.0 deployed to 1/1 clusters"]);
  });

  test("without targets, a success names every version that runs", async () => {
    expect(await chat(pinned)).toEqual(["1.0.0", "1.0.0, 1.1.0", "1.1.0"].map((it) => `hpin: ${it} deployed to 2/2 clusters`));
  });

  test("a range that only the cluster's agent resolves is reported as written", async () => {
    const ranged = onProd(beforePromotion, (json) => json.replace('"version":"1.0.0"', '"version":">=1.0.0 <2.0.0"'));
    expect(await ofProd(ranged)).toEqual(["hpin (prod): >=1.0.0 <2.0.0 deployed to 1/1 clusters"]);
  });

  test("a failure names the version that fails", async () => {
    const ill = onProd(beforePromotion, (json) =>
      json.replace('"True","type":"Installed"', '"False","type":"Installed"').replace('"version":"1.0.0"', '"version":"0.9.0"'),
    );
    expect(await chat(ill)).toEqual([expect.stringMatching(/^hpin: 0\.9\.0 failed: .*prod1/)]);
  });

  test("a bundle's event names its cluster's version", async () => {
    const older = onProd(beforePromotion, (json) => json.replace('"version":"1.0.0"', '"version":"0.9.0"'));
    const lines = await chat(older, { events: ["BundleDeployed"] });
    expect(lines.filter((it) => it.includes("prod1"))).toEqual(["hpin: bundle hpin on prod1 runs 0.9.0"]);
  });
});

describe("a healthy chart raises no alarm", () => {
  const deployed = (version: string) => `shop: ${version} deployed to 1/1 clusters`;

  test.each([
    ["range-label-edit", [deployed("1.2.3")]],
    ["range-values-edit", [deployed("1.2.3")]],
    [
      "polled-stays-false",
      [
        deployed("1.2.3"),
        expect.stringContaining("cannot read the repository"),
        "shop: Fleet can read the repository again",
        deployed("1.3.0"),
      ],
    ],
    ["repo-to-tarball", [deployed("1.2.3"), deployed("1.3.0")]],
    ["shard", []],
  ])("%s", async (name, expected) => {
    expect(await chat(await read(`made-${name}`))).toEqual(expected);
  });
});
