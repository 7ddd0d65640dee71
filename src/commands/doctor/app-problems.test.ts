import { globSync } from "node:fs";
import { expect, test } from "vitest";
import { projectObject } from "../../core/fleet/project.ts";
import { formatExplanation } from "../explain/explanation.ts";
import { computeLiveVerdicts } from "../explain/verdicts.ts";
import { LiveCluster } from "../live-cluster.ts";
import { readRecording } from "../replay/recording.ts";
import { type FleetSurvey, surveyFleet } from "./survey.ts";
import { listAppProblems } from "./app-problems.ts";

const looks = 20;

/** A recorded Fleet without Signalman, sampled at even intervals until the recording's end. */
async function surveysOf(file: string): Promise<readonly FleetSurvey[]> {
  const { meta, changes } = await readRecording(file);
  const endMs = changes.at(-1)?.ms ?? 0;
  return Array.from({ length: looks }, (_, index) => {
    const ms = (endMs * (index + 1)) / looks;
    const uidOf = (object: unknown) => (object as { metadata: { uid: string } }).metadata.uid;
    const last = new Map(changes.filter((it) => it.ms <= ms).map((it) => [uidOf(it.object), it]));
    const records = [...last.values()].flatMap(({ type, object }) => (type === "DELETED" ? [] : (projectObject(object) ?? [])));
    const fleet = { records, notifications: [], deliveries: [], forbiddenKinds: new Set([]), isNamespaceOnly: false };
    return surveyFleet(fleet, { install: null, namespace: "", now: Date.parse(meta.started ?? "") + ms });
  });
}

test.each([
  ["04-job-fails-then-fix", "blocked"],
  ["05-apply-fails-then-fix", "error"],
  ["12-drift", "edited"],
  ["16-deployment-flaps", "notReady"],
  ["22-restriction", "blocked"],
  ["23-git-server-down", "unreadable"],
])("%s shows as %s before the install, and as nothing after its repair", async (name, kind) => {
  const kinds = (await surveysOf(`test/recordings/0.16.1-${name}.jsonl.gz`)).map((it) =>
    listAppProblems(it).map((one) => one.kind),
  );
  expect(kinds.flat()).toContain(kind);
  expect(kinds.at(-1)).toEqual([]);
});

test("a rollout that is stuck without an error is not reported as healthy", async () => {
  const last = (await surveysOf("test/recordings/0.16.1-29-three-partitions-first-stuck.jsonl.gz")).at(-1);
  expect(last && listAppProblems(last)).toMatchObject([{ kind: "updating" }]);
});

test.each(globSync("test/recordings/*-02-second-commit.jsonl.gz"))("explain reports the end of %s as ready", async (file) => {
  const [{ state, gitRepos, now }] = (await surveysOf(file)).slice(-1) as [FleetSurvey];
  const cluster = new LiveCluster(state.inventory, []);
  const texts = gitRepos.flatMap(({ view }) =>
    computeLiveVerdicts([], { cluster, live: cluster.gitRepo(view.gitRepo, now), now }).map(({ rollout }) =>
      formatExplanation(rollout, { now, hasStoredMemory: false, hasRun: null }),
    ),
  );
  expect(texts).toEqual([expect.stringContaining("ready, but not confirmed by Signalman; 2 of 2 clusters ready")]);
});
