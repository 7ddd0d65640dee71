import { tableRows } from "../../../simulator/world/comment-table.ts";
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { parse } from "yaml";
import { type Recording, readCommits, readRecording } from "../../../src/commands/replay/recording.ts";
import { type ReplayedRequest, replayRecording, type ReplayOptions } from "../../../src/commands/replay/replay-recording.ts";
import type { RolloutHistory } from "../../../src/core/history/rollout-history.ts";
import { recordingsFolder, runOnMs } from "./replayed.ts";
import { withFiles } from "./with-files.ts";

export interface BesideGitea {
  readonly requests: readonly ReplayedRequest[];
  /** By pull request: the table rows of each version of its comment, as "hook | ✅ Deployed | 7c68095 | 1/1". */
  readonly versions: Readonly<Record<number, readonly (readonly string[])[]>>;
  /** By pull request: the rows of its comment at the end. */
  readonly rows: Readonly<Record<number, readonly string[]>>;
  /** By pull request and context: the last status on its head, as "success: Deployed to 1/1 clusters". */
  readonly heads: Readonly<Record<number, Readonly<Record<string, string>>>>;
  /** The webhooks about commits, in order, as "GitRepoReady hook 7c68095 #1 #2". */
  readonly webhooks: readonly string[];
  /** The histories as they were at a second of the recording; by default at its end. */
  readonly historiesAt: (second?: number) => readonly RolloutHistory[];
}

const fileOf = (name: string) => resolve(recordingsFolder, "beside-gitea", name);
const slackRecipe = resolve(recordingsFolder, "../../docs/recipes/slack-one-message.yaml");
const notificationFile = (name: string) => (name === "slack" ? slackRecipe : fileOf(`notification-${name}.yaml`));

/** Replays a recording of test/recordings/beside-gitea with the Notification "deployments", and those in `also`. */
export async function besideGitea(
  played: string | ({ readonly name: string; readonly hasOrdinaryCharts?: true } & Pick<ReplayOptions, "workloads">),
  ...also: readonly (
    | "audit"
    | "history"
    | "targets"
    | "promotion"
    | "grace"
    | "stages"
    | "slack"
    | "divided"
    | "pager"
    | "brief"
  )[]
): Promise<BesideGitea> {
  const { name, workloads, hasOrdinaryCharts } = typeof played === "string" ? { name: played } : played;
  const read = await readRecording(fileOf(`${name}.jsonl.gz`));
  const recorded = hasOrdinaryCharts ? withoutSecretAccess(read) : read;
  const recording = name === "over" ? await withFiles(recorded, fileOf(`${name}.commits.jsonl`)) : recorded;
  const commits = await readCommits(fileOf(`${name}.commits.jsonl`));
  const texts = await Promise.all(["deployments", ...also].map((it) => readFile(notificationFile(it), "utf8")));
  const notifications = texts.map((it): unknown => parse(it));
  const requests: ReplayedRequest[] = [];
  await replayRecording({ recording, commits, notifications, workloads, runOnMs, gitHubConfirms: true }, (it) =>
    requests.push(it),
  );
  const versions = commentVersions(requests);
  const heads = commits.flatMap(({ parents, pullRequest = [] }) =>
    pullRequest.map(({ number, headSha }) => [number, lastStatuses(requests, headSha || (parents[1] ?? ""))] as const),
  );
  return {
    requests,
    versions,
    historiesAt: (second = Infinity) => historiesIn(requests.filter((it) => it.ms <= second * 1_000)),
    rows: Object.fromEntries(Object.entries(versions).map(([number, all]) => [number, all.at(-1) ?? []])),
    heads: Object.fromEntries(heads),
    webhooks: requests.filter((it) => it.destination === "audit" && it.commit !== "").map(webhookLine),
  };
}

/** Adds what `record` writes for a chart without `lookup`. The commits file shows whether that is true of a recording. */
function withoutSecretAccess(recording: Recording): Recording {
  const changes = recording.changes.map((change) => {
    const object = change.object as { kind: string; spec?: { resources?: object } };
    if (object.kind !== "Bundle" || object.spec === undefined) return change;
    const resources = { ...object.spec.resources, secretAccess: "none" };
    return { ...change, object: { ...object, spec: { ...object.spec, resources } } };
  });
  return { ...recording, changes };
}

function commentVersions(requests: readonly ReplayedRequest[]): BesideGitea["versions"] {
  const versions: Record<number, (readonly string[])[]> = {};
  // The mock Gitea numbers all POST requests from 1, and an edit contains only that id.
  const posted = requests.filter(({ request }) => request.url.includes("/api/v1/") && request.method === "POST");
  for (const { request } of requests) {
    const [, id] = /\/issues\/comments\/(\d+)$/.exec(request.url) ?? [];
    const created = id === undefined ? request : posted[Number(id) - 1]?.request;
    const [, number] = /\/issues\/(\d+)\/comments$/.exec(created?.url ?? "") ?? [];
    if (number !== undefined) (versions[Number(number)] ??= []).push(rowsOf((request.body as { body: string }).body));
  }
  return versions;
}

/** Omits the table header, links, markers, the namespace, empty cells and the time. */
function rowsOf(comment: string): readonly string[] {
  const plain = comment
    .replaceAll(/<!--.*?-->|`/gs, "")
    .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, "$1")
    .replaceAll(/\b([0-9a-f]{7})[0-9a-f]{33}\b/g, "$1");
  return tableRows(plain).map((it) =>
    [it.gitRepo.replace("fleet-default/", ""), it.target, it.state, it.commit, it.clusters].filter(Boolean).join(" | "),
  );
}

function lastStatuses(requests: readonly ReplayedRequest[], sha: string): Readonly<Record<string, string>> {
  const written = requests.filter(({ request }) => request.url.endsWith(`/statuses/${sha}`));
  const bodies = written.map(({ request }) => request.body as { context: string; state: string; description: string });
  return Object.fromEntries(bodies.map(({ context, state, description }) => [context, `${state}: ${description}`]));
}

function webhookLine({ event, gitRepo, commit, request }: ReplayedRequest): string {
  const { pullRequests = [] } = (request.body as { data: { pullRequests?: readonly { number: number }[] } }).data;
  return [event, gitRepo.split("/")[1], commit.slice(0, 7), ...pullRequests.map((it) => `#${it.number}`)].join(" ");
}

/** A replayed write shows only the newest rollouts. The older ones are taken from the previous write. */
function historiesIn(requests: readonly ReplayedRequest[]): readonly RolloutHistory[] {
  const withOlder = <History extends Pick<RolloutHistory, "rollouts">>(now: History, before?: History): History => {
    const older = before?.rollouts.filter((it) => it.startedMs < now.rollouts.at(-1)!.startedMs) ?? [];
    return { ...now, rollouts: [...now.rollouts, ...older] };
  };
  const histories = new Map<string, RolloutHistory>();
  for (const { request } of requests.filter((it) => it.destination === "history")) {
    const { metadata, spec } = request.body as { metadata: { name: string; namespace: string }; spec: RolloutHistory };
    const before = histories.get(metadata.name);
    const bundles = spec.bundles?.map((it) =>
      withOlder(
        it,
        before?.bundles?.find(({ bundle }) => bundle.name === it.bundle.name),
      ),
    );
    histories.set(metadata.name, { ...withOlder(spec, before), namespace: metadata.namespace, bundles });
  }
  return [...histories.values()];
}
