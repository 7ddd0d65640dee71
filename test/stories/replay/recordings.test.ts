import { existsSync, readdirSync } from "node:fs";
import { resolve } from "node:path";
import { expect, test } from "vitest";
import { type Recording, readCommits, readRecording } from "../../../src/commands/replay/recording.ts";
import { type ReplayedRequest, replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import { readmeInstall } from "../../support/samples/readme-install.ts";
import { recipeSpec } from "../../support/samples/recipe.ts";
import { recordingsFolder, runOnMs } from "./replayed.ts";
import { StatusTables } from "./status-tables.ts";
import { RecordedTruth } from "./recorded-truth.ts";
import { howToAccept } from "../../modules/wording/accept.ts";

// Each recording is replayed once here. Its successes are compared with what ran, and its texts with texts.txt. "status" is a
// commit status for the whole GitRepo. "by-app" is a status of the README's install, if the whole GitRepo has no such text.
// "table" is what `signalman status` prints at the end, and "failing" is a row that it had when something began to fail.

const files = readdirSync(recordingsFolder, { recursive: true, encoding: "utf8" })
  .filter((it) => /(?<!made-.*)\.gz$/.test(it))
  .toSorted();
const gitea = { apiUrl: "https://gitea.example.com", auth: { tokenSecretRef: { name: "gitea", key: "token" } } };

/** These bundles had values from a Secret, which their recordings do not show. */
const fedUnseen = /\/(?:tv|secret)\./;

function fed(recording: Recording): Recording {
  const helm = { valuesFrom: [{ secretKeyRef: { name: "values" } }] };
  const changes = recording.changes.map((it) => {
    const object = it.object as { kind?: string; spec?: { options?: object } };
    const spec = { ...object.spec, options: { ...object.spec?.options, helm } };
    return object.kind === "BundleDeployment" ? { ...it, object: { ...object, spec } } : it;
  });
  return { ...recording, changes };
}

const { commitStatus: byApp } = readmeInstall().spec.destinations[0]!.github!;
const appEvents = ["Deployed", "RolledBack", "Failed", "Recovered", "Removed"].map((it) => `App${it}`);

/**
 * The destinations of the README's install, other than a status for the whole GitRepo and a comment, plus a receiver of App
 * events.
 */
function destinationsByApp(onHost: (kind: object) => object): readonly object[] {
  return [
    { name: "by-app", unchanged: "skip", ...onHost({ commitStatus: { ...byApp, context: "apps/{{gitRepo.name}}" } }) },
    { name: "event", events: appEvents, webhook: { url: "https://hooks.example.com" } },
    { name: "history", history: {} },
  ];
}

/**
 * The requests of a recording, and the texts of those requests and of its tables. Each text is listed once, at its first
 * occurrence.
 */
async function replay(file: string, { as = (it: Recording) => it, isByApp = true } = {}) {
  const path = resolve(recordingsFolder, file);
  const [recording, commitsPath] = [as(await readRecording(path)), path.replace(".jsonl.gz", ".commits.jsonl")];
  const isBesideGitea = file.startsWith("beside-gitea/");
  const onHost = (kind: object) => (isBesideGitea ? { gitea: { ...gitea, ...kind } } : { github: kind });
  const destinations = [
    { name: "status", unchanged: "skip", ...onHost({ commitStatus: { scope: "gitRepo" } }) },
    { name: "comment", unchanged: "skip", ...onHost({ pullRequestComment: { announceFailures: false } }) },
    ...(isByApp ? destinationsByApp(onHost) : []),
  ];
  const notifications = Object.entries({ deployments: { destinations }, slack: recipeSpec("slack") }).map(([name, spec]) => ({
    apiVersion: "signalman.dev/v1alpha1",
    kind: "Notification",
    metadata: { name, namespace: recording.meta.namespace },
    spec: { helmOps: {}, ...spec },
  }));
  const commits = existsSync(commitsPath) ? await readCommits(commitsPath) : recording.meta.git;
  const [requests, tables] = [[] as ReplayedRequest[], new StatusTables()];
  await replayRecording({ recording, commits, notifications, runOnMs, gitHubConfirms: true, histories: tables.store }, (it) =>
    requests.push(it),
  );
  const lines = new Set(requests.map(lineOf));
  const repeatsStatus = (line: string) => line.startsWith("  by-app ") && lines.has(line.replace("by-app", "status"));
  const texts = [
    ...[...lines].filter((it) => !repeatsStatus(it)),
    ...tables.rowsAtFailures().map((it) => labelled("failing", it)),
    ...tables.table().map((it) => labelled("table", it)),
  ];
  return { requests, texts };
}

function lineOf({ destination, request }: ReplayedRequest): string {
  const { state, description, body, text } = request.body as Record<string, string>;
  if (destination === "event") return labelled(destination, eventText(request.body));
  const plain = (body ?? text ?? `${state}: ${description}`).replaceAll(
    /<!--.*?-->|<sub>.*<\/sub>|<\/?(?:details|summary)>|^\|:.*|^#+ |[\\\u200b\u2060]/gm,
    "",
  );
  return labelled(destination, plain.trim().replaceAll(/\s*\n\s*/g, " ⏎ "));
}

interface Named {
  readonly name: string;
}

/** The fields of an app event that a filter reads. */
function eventText(body: unknown): string {
  const { type, data } = body as { type: string; data: { app: Named; apps: Named[]; stage?: string } };
  const names = data.apps.length > 1 ? ` apps=${data.apps.map((it) => it.name).join()}` : "";
  return `${type} app.name=${data.app.name}${data.stage ? ` stage=${data.stage}` : ""}${names}`;
}

function labelled(label: string, text: string): string {
  // A SHA in a table keeps its width, so that the columns stay aligned.
  const sha = label === "table" ? "SHA____" : "SHA";
  return `  ${label.padEnd(7)} ${text.replaceAll(/\b[0-9a-f]{7}(?:[0-9a-f]{33})?\b/g, sha)}`.trimEnd();
}

/** A recording's part of texts.txt, and the requests of its replay. */
async function toldOf(file: string) {
  const { requests, texts: plain } = fedUnseen.test(file) ? { requests: [], texts: [] } : await replay(file);
  // Only problems on a cluster have a different text if the bundle has values from a Secret.
  const hasErrors =
    fedUnseen.test(file) ||
    (file.includes("/") && plain.some((it) => /^ {2}(?:status|comment|slack).*(?:not ready|clusters failed)/.test(it)));
  // That replay skips the destinations by app, which double its time and withhold the same text.
  const again = hasErrors ? (await replay(file, { as: fed, isByApp: fedUnseen.test(file) })).texts : [];
  const ofFed = again.filter((it) => !plain.includes(it));
  return { requests, lines: [file, ...plain, ...(ofFed.length > 0 ? ["  if a Secret feeds the bundles:", ...ofFed] : []), ""] };
}

const linesByFile = new Map<string, readonly string[]>();

// Only the recordings in the top folder have a record of what ran.
test.each(files.filter((it) => !it.includes("/")))("%s: each success is true", async (file) => {
  const { requests, lines } = await toldOf(file);
  linesByFile.set(file, lines);
  const truth = new RecordedTruth(resolve(recordingsFolder, file));
  const statuses = requests.filter((it) => it.destination === "status");
  const successes = statuses.filter((it) => (it.request.body as { state: string }).state === "success");
  expect(statuses).not.toEqual([]);
  expect(successes.filter(({ request, ms }) => !truth.isDeployed(request.url.split("/").at(-1)!, ms))).toEqual([]);
});

// One test for all these would come near the time limit of a test.
test.each(files.filter((it) => it.includes("/")))("%s is replayed, and has texts", async (file) => {
  const { lines } = await toldOf(file);
  linesByFile.set(file, lines);
  expect(lines.slice(1, -1)).not.toEqual([]);
});

test("each real recording has the texts of texts.txt", async () => {
  const lines: string[] = [];
  for (const file of files) lines.push(...(linesByFile.get(file) ?? (await toldOf(file)).lines));
  await expect(lines.join("\n"), howToAccept("test/stories/replay")).toMatchFileSnapshot("texts.txt");
});
