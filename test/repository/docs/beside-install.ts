import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseAllDocuments } from "yaml";
import { type Recording, readRecording } from "../../../src/commands/replay/recording.ts";
import { recordedCommitSchema } from "../../../src/commands/replay/recorded-commits.ts";
import { type ReplayedRequest, replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import { apiVersion } from "../../../src/core/notification/schema/schema.ts";
import { relabelled } from "../../stories/replay/relabelled.ts";
import { readmeInstall } from "../../support/samples/readme-install.ts";
import { readDocuments, root, withDefault } from "./markdown.ts";

export const textOf = (file: string) => readFileSync(join(root, file), "utf8");

/** Every Notification that a reader can copy: from the pages, the recipes and deploy/. */
export const examples = [
  ...readDocuments()
    .flatMap((it) => it.blocks)
    .filter(({ info, text }) => info.startsWith("yaml") && text.startsWith(`apiVersion: ${apiVersion}`))
    .map((it, _, all) => withDefault(it, all)),
  ...globSync(["docs/recipes/*.yaml", "deploy/example-notification.yaml"], { cwd: root }).map((file) => ({
    file,
    line: 1,
    text: textOf(file),
  })),
];

const stories = {
  failure: "0.16.1-04-job-fails-then-fix",
  rollback: "0.16.1-07-revision-older-then-back",
  unchanged: "0.16.1-03-readme-only",
} as const;

export interface Played {
  /** The recording's commits, the oldest first. */
  readonly commits: readonly string[];
  readonly requests: readonly ReplayedRequest[];
  /** The problems that the conditions of the Notifications would report. */
  readonly problems: readonly string[];
}

/** Replays a recording with the README's install and an example that is applied after it. Each commit is a pull request. */
export async function playBesideInstall(example: string, story: keyof typeof stories): Promise<Played> {
  const path = join(root, `test/recordings/${stories[story]}.jsonl.gz`);
  const recording = fitted(slowed(await readRecording(path)), example);
  const commits = recording.meta.git.map((it, index) => recordedCommitSchema.parse({ ...it, pullRequest: index + 1 }));
  const objects = [installed(), ...parseAllDocuments(example).map((it) => it.toJS() as { metadata: object })];
  const notifications = objects.map((it, index) => {
    const creationTimestamp = new Date(Date.UTC(2026, 0, index + 1)).toISOString();
    return { ...it, metadata: { ...it.metadata, uid: `n-${index}`, creationTimestamp } };
  });
  const requests: ReplayedRequest[] = [];
  const problems = new Set<string>();
  await replayRecording(
    { recording, commits, notifications },
    (it) => requests.push(it),
    (it) => problems.add(it),
  );
  return { commits: commits.map((it) => it.sha), requests, problems: [...problems] };
}

/** The ClusterNotification of the README's `helm` command. */
function installed() {
  const { name, spec } = readmeInstall();
  const destinations = spec.destinations.filter((it) => it.history === undefined);
  return { apiVersion, kind: "ClusterNotification", metadata: { name }, spec: { destinations } };
}

/** Recorded commits follow each other within seconds. Slowed down, each has its outcome with the default timing. */
function slowed(recording: Recording): Recording {
  return { ...recording, changes: recording.changes.map((it) => ({ ...it, ms: it.ms * 20 })) };
}

/**
 * Adapts the recording to the names in the docs: the GitRepo that the example selects, on its GitHub host, with a staging and a
 * prod cluster.
 */
function fitted(recording: Recording, example: string): Recording {
  const [, pattern = "shop"] = /\bnames: \["?([\w*-]+)/.exec(example) ?? [];
  const [, host = "github.com"] = /apiUrl: https:\/\/([\w.]+)/.exec(example) ?? [];
  const staged = relabelled(recording, [
    { ms: 0, cluster: "d1", stage: "staging" },
    { ms: 0, cluster: "d2", stage: "prod" },
  ]);
  const text = JSON.stringify(staged)
    .replaceAll(recording.meta.gitrepo, pattern.replace("*", "web"))
    .replaceAll("//github.com/", `//${host}/`)
    .replaceAll('"kind":"GitRepo","metadata":{', '$&"labels":{"team":"shop"},')
    .replaceAll('"stage":', '"env":')
    .replaceAll('"d1"', '"staging"');
  return JSON.parse(text) as Recording;
}
