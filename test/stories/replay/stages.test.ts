import { existsSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { readCommits, readRecording } from "../../../src/commands/replay/recording.ts";
import { type ReplayedRequest, replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import { recordingsFolder } from "./replayed.ts";

const folder = `${recordingsFolder}/stages`;

interface Options {
  readonly spec?: object;
  /** Changes the JSON text of each recorded object. */
  readonly edit?: (text: string) => string;
}

async function replay(name: string, { spec = {}, edit = (it) => it }: Options = {}) {
  const read = await readRecording(`${folder}/${name}.jsonl.gz`);
  const changes = read.changes.map((it) => ({ ...it, object: JSON.parse(edit(JSON.stringify(it.object))) as typeof it.object }));
  const commitsFile = `${folder}/${name}.commits.jsonl`;
  const commits = existsSync(commitsFile) ? await readCommits(commitsFile) : read.meta.git;
  const written = parse(readFileSync(`${folder}/${/canary|promote/.test(name) ? "stages" : "plain"}.yaml`, "utf8")) as {
    spec: object;
  };
  const metadata = { name: "deployments", namespace: read.meta.namespace };
  const notifications = [{ ...written, metadata, spec: { ...written.spec, ...spec } }];
  const requests: ReplayedRequest[] = [];
  await replayRecording({ recording: { ...read, changes }, commits, notifications, gitHubConfirms: true }, (it) =>
    requests.push(it),
  );
  const statuses = (commit: string, target = "") =>
    requests.flatMap(({ ms, request }) => {
      const { state, description, context = "" } = request.body as Record<string, string | undefined>;
      return request.url.includes(`/statuses/${commit}`) && context.endsWith(target)
        ? [{ ms, text: `${state}: ${description}` }]
        : [];
    });
  const chat = requests.filter((it) => it.destination === "chat").map((it) => `${it.event} ${JSON.stringify(it.request.body)}`);
  return { requests, statuses, chat, texts: (commit: string, target = "") => statuses(commit, target).map((it) => it.text) };
}

describe("production behind a failed staging", () => {
  const variants: readonly [string, Options["edit"] & {}, string][] = [
    ["named partitions", (it) => it, "held back"],
    ["automatic partitions", (it) => it.replaceAll(/"name":"\w+","summary"/g, '"name":"Partition 0 - 2","summary"'), "held back"],
    ["more clusters than Fleet names", (it) => it.replaceAll("nonReadyResources", "unread"), "may be held back"],
    [
      "a Fleet before 0.16",
      (it) => it.replaceAll(/nonReadyResources|waitApplied|targetCustomizationMode/g, "unread"),
      "may be held back",
    ],
  ];

  test.each(variants)("new values alone, %s: no success until the fix runs there", async (_, edit, words) => {
    const { texts, chat } = await replay("canaryval", { edit });
    const prod = texts("a77a26c", "(prod)");
    expect(prod).toContain(`pending: 0/2 clusters ready, 2 updating: prod1, prod2: ${words} because staging failed`);
    expect(prod.filter((it) => !it.startsWith("pending"))).toEqual(["success: Deployed with 6705eb8 to 2/2 clusters"]);
    expect(chat.filter((it) => it.includes("(prod): a77a26c"))).toEqual([]);
  });

  test("a Bundle status that is stuck at the halted rollout does not block the fix's success", async () => {
    let stale: unknown;
    const edit = (text: string) => {
      const object = JSON.parse(text) as { kind: string; status?: { observedGeneration?: number } };
      if (object.kind !== "Bundle" || object.status?.observedGeneration !== 3) return text;
      return JSON.stringify({ ...object, status: (stale ??= object.status) });
    };
    const { texts } = await replay("canaryval", { edit });
    expect(stale).toMatchObject({ unavailablePartitions: 1 });
    for (const it of ["(staging)", "(prod)"]) expect(texts("6705eb8", it).at(-1)).toBe("success: Deployed to 2/2 clusters");
  });

  test("new content: production names staging, and does not fail", async () => {
    const prod = (await replay("canaryraw")).texts("3838987", "(prod)").join("\n");
    expect(prod).toContain("held back because staging failed");
    expect(prod).not.toContain("failure");
  });
});

test.each([
  ["promote", "91cebd9", "(prod)"],
  ["promote", "f3b7441", "(staging)"],
  ["rawpromote", "8aaccff", "(prod)"],
  ["sched", "0eb85d0", ""],
  ["window", "2332376", ""],
])("%s: %s changes nothing %s", async (name, commit, target) => {
  expect((await replay(name)).texts(commit, target)).toEqual(["success: No changes; 2/2 clusters ready"]);
});

test("a commit for one stage creates a deployment only in that stage", async () => {
  const { requests } = await replay("promote", { spec: { destinations: [{ name: "environment", github: { deployment: {} } }] } });
  const made = requests.filter(({ request }) => request.method === "POST" && request.url.endsWith("/deployments"));
  const bodies = made.map((it) => it.request.body as { ref: string; environment: string });
  expect(bodies.slice(2).map((it) => `${it.ref.slice(0, 7)} ${/prod|staging/.exec(it.environment)?.[0]}`)).toEqual([
    "91cebd9 staging",
    "f3b7441 prod",
  ]);
});

// The seconds: when Fleet showed the mistake, and how much later the status may come.
test.each([
  [
    "invalid",
    "65ddb0b",
    284.5,
    20,
    /^failure: .*invalid-app: .*requests: "2Gi": must be less than or equal to memory limit of 1Gi$/,
  ],
  ["allbad", "628a773", 1228.9, 20, /^failure: 4\/4 .*allbad-app: .*80800: must be between 1 and 65535/],
  ["badtag", "c4b8659", 265.7, 60, /^pending: .*badtag-app: Deployment badtag-stg\/web: new Pods are not ready$/],
  ["deadline", "d62e327", 1850.5, 20, /^failure: .*web: .*Progress deadline exceeded$/],
  ["depmiss", "30eeff8", 384.8, 60, /^pending: .*bundle databse does not exist/],
  ["partraw", "a3f6fa1", 361.5, 60, /^pending: .*held back by the rolloutStrategy/],
  ["nopath", "0e224ae", 1723.5, 20, /^failure: Fleet uninstalled nopath-app, .*no resource found/],
  ["hpa", "a3c6261", 1625.4, 605, /^failure: .*see fleet-agent's log.*bundle hpa-app, cluster stg/],
  ["ttl", "1ba9000", 1269.4, 180, /^failure: .*drop its ttlSecondsAfterFinished, or make it a Helm hook$/],
  ["branch-and-revision", "979cc63", 1, 60, /^pending: The GitRepo sets both branch and revision/],
])("%s: the status of %s says what to fix, in time", async (...[name, commit, shownSeconds, withinSeconds, words]) => {
  const { statuses, requests } = await replay(name);
  expect(statuses(commit).find((it) => words.test(it.text))?.ms).toBeLessThanOrEqual((shownSeconds + withinSeconds) * 1_000);
  expect(JSON.stringify(requests)).not.toContain("Pending termination");
});

test("a chosen errorGrace covers an invalid manifest too, and the error is in the pending text meanwhile", async () => {
  const statuses = (await replay("invalid", { spec: { timing: { errorGrace: "3m" } } })).statuses("65ddb0b");
  const told = statuses.filter((it) => it.text.endsWith("memory limit of 1Gi"));
  expect(told.map((it) => `${it.text.slice(0, 7)} ${Math.round(it.ms / 1_000 - 284.5)}`)).toEqual(["pending 60", "failure 180"]);
});

test("the one webhook about a total outage counts all clusters", async () => {
  const { chat } = await replay("allbad");
  expect(chat.filter((it) => it.startsWith("GitRepoFailed"))).toEqual([expect.stringContaining("4/4 clusters failed")]);
});

test("a mistyped revision leaves the running commit green, and the repository is reported as unreadable", async () => {
  expect((await replay("rev")).texts("7dd4bcf").filter((it) => !it.startsWith("pending"))).toEqual([
    "success: Deployed to 1/1 clusters",
    "failure: Rolled back to 7910098 on 1/1 clusters",
  ]);
  const events = ["GitRepoUnreadable", "GitRepoFailed", "GitRepoDegraded"];
  const { chat } = await replay("rev", {
    spec: { destinations: [{ name: "chat", events, webhook: { url: "https://hooks.example.com" } }] },
  });
  expect(chat).toEqual([expect.stringMatching(/^GitRepoUnreadable .*commit not found for revision/)]);
});

test("a joining cluster that breaks targeting degrades the GitRepo, and the healthy cluster is not blamed", async () => {
  const { chat, texts } = await replay("joiner");
  expect(chat[1]).toMatch(/^GitRepoDegraded .*targeting error: cluster prod1: map has no entry for key/);
  expect(texts("0da9361").at(-1)).toContain("no entry for key");
  expect(texts("0da9361").join()).not.toContain("prod2");
});
