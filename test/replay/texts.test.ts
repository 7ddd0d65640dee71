import { existsSync, readdirSync } from "node:fs";
import { resolve } from "node:path";
import { expect, test } from "vitest";
import { type Recording, readCommits, readRecording } from "../../src/commands/replay/recording.ts";
import { type ReplayedRequest, replayRecording } from "../../src/commands/replay/replay-recording.ts";
import { recipeSpec } from "../samples/recipe.ts";
import { recordingsFolder } from "./replayed.ts";

// Any change of wording shows in the diff of texts.txt. `npx vitest run --project histories test/replay/texts --update` writes it.

const files = readdirSync(recordingsFolder, { recursive: true, encoding: "utf8" }).filter((it) => /(?<!made-.*)\.gz$/.test(it));
const gitea = { apiUrl: "https://gitea.example.com", auth: { tokenSecretRef: { name: "gitea", key: "token" } } };

/** These were fed, which their recordings do not show. */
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

/** The statuses, comments and chat messages of a recording. Each text stands once, where it first came. */
async function textsOf(file: string, as = (it: Recording) => it): Promise<readonly string[]> {
  const path = resolve(recordingsFolder, file);
  const [recording, commitsPath] = [as(await readRecording(path)), path.replace(".jsonl.gz", ".commits.jsonl")];
  const isBesideGitea = file.startsWith("beside-gitea/");
  const onHost = (kind: object) => (isBesideGitea ? { gitea: { ...gitea, ...kind } } : { github: kind });
  const destinations = [
    { name: "status", unchanged: "skip", ...onHost({ commitStatus: {} }) },
    { name: "comment", unchanged: "skip", ...onHost({ pullRequestComment: {} }) },
  ];
  const notifications = Object.entries({ deployments: { destinations }, slack: recipeSpec("slack") }).map(([name, spec]) => ({
    apiVersion: "signalman.dev/v1alpha1",
    kind: "Notification",
    metadata: { name, namespace: recording.meta.namespace },
    spec: { helmOps: {}, ...spec },
  }));
  const commits = existsSync(commitsPath) ? await readCommits(commitsPath) : recording.meta.git;
  const lines = new Set<string>();
  await replayRecording({ recording, commits, notifications, gitHubConfirms: true }, (it) => lines.add(lineOf(it)));
  return [...lines];
}

function lineOf({ destination, request }: ReplayedRequest): string {
  const { state, description, body, text } = request.body as Record<string, string>;
  const plain = (body ?? text ?? `${state}: ${description}`)
    .replaceAll(/<!--.*?-->|<sub>.*<\/sub>|<\/?(?:details|summary)>|^\|:.*|^#+ |[\\\u200b\u2060]/gm, "")
    .replaceAll(/\b[0-9a-f]{7}(?:[0-9a-f]{33})?\b/g, "SHA");
  return `  ${destination.padEnd(7)} ${plain.trim().replaceAll(/\s*\n\s*/g, " ⏎ ")}`;
}

test("each real recording has the texts of texts.txt", async () => {
  const lines: string[] = [];
  for (const file of files.toSorted()) {
    const plain = fedUnseen.test(file) ? [] : await textsOf(file);
    // Only what goes wrong on a cluster reads differently if a Secret feeds the bundle.
    const hasErrors = fedUnseen.test(file) || (file.includes("/") && plain.some((it) => /not ready|clusters failed/.test(it)));
    const ofFed = hasErrors ? (await textsOf(file, fed)).filter((it) => !plain.includes(it)) : [];
    lines.push(file, ...plain, ...(ofFed.length > 0 ? ["  if a Secret feeds the bundles:", ...ofFed] : []), "");
  }
  await expect(lines.join("\n")).toMatchFileSnapshot("texts.txt");
});
