import { createHash } from "node:crypto";
import { readdirSync } from "node:fs";
import { resolve } from "node:path";
import { describe, expect, test } from "vitest";
import { readRecording } from "../../../src/commands/replay/recording.ts";
import { type ReplayedRequest, replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import { seededRandom } from "../../../simulator/world/seeded-random.ts";
import { RecordedTruth } from "./recorded-truth.ts";
import { type Relabelling, relabelled, stageAt } from "./relabelled.ts";
import { withDiffs } from "./with-diffs.ts";

const folder = resolve(import.meta.dirname, "../../recordings");
const files = readdirSync(folder).filter((it) => it.endsWith(".jsonl.gz"));

const notification = (namespace: string) => ({
  apiVersion: "signalman.dev/v1alpha1",
  kind: "Notification",
  metadata: { name: "deployments", namespace, uid: "n-1" },
  spec: {
    destinations: [
      { name: "status", github: { commitStatus: { scope: "gitRepo" } } },
      { name: "hook", webhook: { url: "https://hooks.example.com/x" } },
    ],
    targets: [
      { name: "prod", match: { clusterGroup: "prod" } },
      { name: "dev", match: { clusterSelector: { matchLabels: { stage: "dev" } } } },
    ],
  },
});

interface TargetRequest extends ReplayedRequest {
  readonly sha: string;
  readonly state: string;
  readonly description: string;
  readonly context: string;
}

async function replayed(file: string, relabellings: readonly Relabelling[]): Promise<TargetRequest[]> {
  const recording = await readRecording(resolve(folder, file));
  const told: TargetRequest[] = [];
  const notifications = [notification(recording.meta.namespace)];
  const input = { recording: relabelled(recording, relabellings), commits: withDiffs(recording.meta.git), notifications };
  await replayRecording(input, (it) => {
    const { state = "", description = "", context = "" } = it.request.body as Partial<Record<string, string>>;
    told.push({
      ...it,
      sha: it.destination === "status" ? (it.request.url.split("/").at(-1) ?? "") : it.commit,
      state,
      description,
      context,
    });
  });
  return told;
}

/** Clusters get a stage at the start, and some of them another one later on, at any time. */
async function randomRelabellings(file: string): Promise<Relabelling[]> {
  const random = seededRandom(createHash("sha256").update(file).digest().readUInt32BE(0));
  const { changes } = await readRecording(resolve(folder, file));
  const endMs = changes.at(-1)?.ms ?? 0;
  const clusters = [
    ...new Set(
      changes
        .map((it) => it.object as { kind: string; metadata: { name: string } })
        .filter((it) => it.kind === "Cluster")
        .map((it) => it.metadata.name),
    ),
  ];
  const stages = ["prod", "dev", null];
  const anyStage = () => stages[Math.floor(random() * stages.length)] ?? null;
  const start = clusters.map((cluster) => ({ ms: 0, cluster, stage: anyStage() }));
  const later = Array.from({ length: 6 }, () => {
    return {
      ms: Math.floor(random() * (endMs + 30_000)),
      cluster: clusters[Math.floor(random() * clusters.length)] ?? "",
      stage: anyStage(),
    };
  });
  return [...start, ...later];
}

const targetOf = (stage: string | null) => stage ?? "";

/** Recordings at whose end the ready rule is not met (replay.test.ts says why). */
const unsettled = /05b-fix-while|29-three-partitions|37-broken-commit|13\.15-64|14\.10-64|25-revert-of-partly/;

describe.each(files)("%s, its clusters relabelled at random", (file) => {
  test("each target's reports match its clusters, and nothing is left pending", async () => {
    const relabellings = await randomRelabellings(file);
    const told = await replayed(file, relabellings);
    const truth = new RecordedTruth(resolve(folder, file));
    const isTrue = ({ sha, ms, target }: TargetRequest) => {
      const isAsked = (cluster: string) => targetOf(stageAt(relabellings, { cluster, ms })) === target;
      return truth.isDeployed(sha, ms, isAsked);
    };
    const successes = told.filter((it) => it.state === "success" || (it.destination === "hook" && it.event === "GitRepoReady"));
    expect(
      successes.filter((it) => !isTrue(it)).map(({ ms, target, sha, description }) => ({ ms, target, sha, description })),
    ).toEqual([]);
    const last = new Map(told.filter((it) => it.destination === "status").map((it) => [`${it.context} ${it.sha}`, it]));
    const pending = [...last.values()].filter((it) => it.state === "pending");
    if (!unsettled.test(file))
      expect(pending.map(({ ms, context, sha, description }) => ({ ms, context, sha, description }))).toEqual([]);
  });
});

describe("two bundles, one of which fails on d2 (recording 14), with d1 in dev and d2 in prod", () => {
  const file = "0.16.1-14-two-bundles-one-fails-on-one-cluster.jsonl.gz";
  const stages: Relabelling[] = [
    { ms: 0, cluster: "d1", stage: "dev" },
    { ms: 0, cluster: "d2", stage: "prod" },
  ];

  test("dev is deployed while prod waits; each has its own context and description", async () => {
    const told = (await replayed(file, stages)).filter((it) => it.destination === "status" && it.state !== "pending");
    expect(told.map((it) => `${it.context}: ${it.sha.slice(0, 7)} ${it.state} ${it.description}`)).toMatchInlineSnapshot(`
      [
        "fleet/fleet-default/s14 (dev): 646406e success Deployed to 1/1 clusters",
        "fleet/fleet-default/s14 (dev): 80397a5 success Deployed with 646406e to 1/1 clusters",
        "fleet/fleet-default/s14 (prod): ae29b96 success Deployed to 1/1 clusters",
        "fleet/fleet-default/s14 (dev): ae29b96 success Deployed to 1/1 clusters",
        "fleet/fleet-default/s14 (prod): 80397a5 failure Failed, then superseded by 646406e",
        "fleet/fleet-default/s14 (prod): 646406e failure Failed, then superseded by ae29b96",
      ]
    `);
    const early = told.find((it) => it.target === "dev");
    const truth = new RecordedTruth(resolve(folder, file));
    const isRunning = (cluster: string) => truth.isDeployed(early?.sha ?? "", early?.ms ?? 0, (it) => it === cluster);
    expect([isRunning("d1"), isRunning("d2")]).toEqual([true, false]);
  });

  test("a waiting cluster moves from prod to dev and back within the settle time: neither shows as deployed meanwhile", async () => {
    const told = await replayed(file, [
      ...stages,
      { ms: 20_000, cluster: "d2", stage: "dev" },
      { ms: 24_000, cluster: "d2", stage: "prod" },
    ]);
    const successes = told.filter((it) => it.state === "success" && it.ms < 30_000);
    expect(successes.map((it) => `${it.target} ${it.sha.slice(0, 7)}`)).toEqual([]);
  });

  test("a target whose last cluster leaves is closed, and resumes from its position when a cluster returns", async () => {
    const told = await replayed(file, [
      ...stages,
      { ms: 20_000, cluster: "d2", stage: "dev" },
      { ms: 60_000, cluster: "d2", stage: "prod" },
    ]);
    const prod = told.filter((it) => it.target === "prod" && it.destination === "status");
    expect(prod.map((it) => `${it.sha.slice(0, 7)} ${it.state} ${it.description}`)).toMatchInlineSnapshot(`
      [
        "80397a5 pending 0/1 clusters ready, 1 updating: display-d2",
        "646406e pending 0/1 clusters ready, 1 updating: display-d2",
        "80397a5 pending Replaced by 646406e; waiting for its outcome",
        "80397a5 error No longer reported",
        "646406e error No longer reported",
        "ae29b96 pending 1/1 clusters ready, verifying",
        "ae29b96 success Deployed to 1/1 clusters",
        "80397a5 failure Failed, then superseded by 646406e",
        "646406e failure Failed, then superseded by ae29b96",
      ]
    `);
  });
});
