import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { parse } from "yaml";
import { type Recording, readCommits, readRecording } from "../../../src/commands/replay/recording.ts";
import { type ReplayOptions, type ReplayedRequest, replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import { recipeSpec } from "../../support/samples/recipe.ts";
import { recordingsFolder, runOnMs } from "./replayed.ts";

export interface Heard {
  readonly second: number;
  /** "slack", "pagerduty", "comment #4", "mention #4", "status #4 (prod)" or "head #4 (prod)". A push has its short SHA. */
  readonly where: string;
  readonly text: string;
}

const fileOf = (name: string) => resolve(recordingsFolder, "beside-gitea", name);

const notification = (name: string, spec: object) => ({
  apiVersion: "signalman.dev/v1alpha1",
  kind: "Notification",
  metadata: { name, namespace: "fleet-default" },
  spec,
});

/** All notifications for a recording under `recommended=byApp`, with a chat, a pager and, by default, three targets. */
export async function heardIn(
  name: string,
  workloads?: ReplayOptions["workloads"],
  { hasTargets = true, edit = (it: Recording) => it, specOf = recipeSpec, agentCheckinIntervalMs = 900_000 } = {},
) {
  const [recording, commits] = [
    edit(await readRecording(fileOf(`${name}.jsonl.gz`))),
    await readCommits(fileOf(`${name}.commits.jsonl`)),
  ];
  const targets = ["dev", "test", "prod"].map((env) => ({ name: env, match: { clusterSelector: { matchLabels: { env } } } }));
  const notifications = [
    parse(await readFile(fileOf("notification-recommended.yaml"), "utf8")) as unknown,
    ...(hasTargets ? [notification("deployments", { targets })] : []),
    ...["slack", "pagerduty"].map((it) => notification(it, { ...specOf(it), ...(hasTargets && { targetsFrom: "deployments" }) })),
  ];
  const requests: ReplayedRequest[] = [];
  const settings = { gheHost: "", gitHubApiUrl: "", agentCheckinIntervalMs };
  await replayRecording({ recording, commits, notifications, workloads, settings, runOnMs, gitHubConfirms: true }, (it) =>
    requests.push(it),
  );
  const marked = new Map(
    commits.flatMap(({ sha, parents, pullRequest = [] }) =>
      pullRequest.flatMap((it) => [
        [it.headSha || parents[1], `head #${it.number}`] as const,
        [sha, `status #${it.number}`] as const,
      ]),
    ),
  );
  // The mock Gitea numbers all POST requests from 1, and an edit contains only that id.
  const posted = requests.filter(({ request }) => request.url.includes("/api/v1/") && request.method === "POST");
  const all = requests.flatMap(({ ms, destination, target, request }): Heard | [] => {
    const { state, description, body = "", text, event_action: action, dedup_key: key } = request.body as Record<string, string>;
    const [second, id] = [Math.round(ms / 1_000), request.url.split("/").at(-1)!];
    if (destination === "history") return [];
    if (destination === "status")
      return { second, where: `${marked.get(id) ?? `status ${id.slice(0, 7)}`} (${target})`, text: `${state}: ${description}` };
    if (destination !== "pr") return { second, where: destination, text: text ?? `${action} ${key}` };
    const number = (id === "comments" ? request : posted[Number(id) - 1]!.request).url.split("/").at(-2);
    return { second, where: `${body.includes("\n### ") ? "comment" : "mention"} #${number}`, text: plainText(body) };
  });
  return { requests, all, texts: (where: string) => all.filter((it) => it.where === where).map((it) => it.text) };
}

/** The text of a comment that is visible without expanding anything, on one line. */
function plainText(markdown: string): string {
  const open = markdown.replaceAll(/<!--.*?-->|<details>[^]*?<\/details>|<sub>.*<\/sub>|^\|:.*|^#+ |[\\\u200b\u2060]/gm, "");
  return open.trim().replaceAll(/\s*\n\s*/g, " ⏎ ");
}
