import type { Entry } from "../../../src/core/pull-requests/entry.ts";
import type { EntryState } from "../../../src/core/pull-requests/entry-state.ts";
import { buildEntryStatus } from "../../../src/core/message/status/own-status.ts";
import { serializeCloudEvent } from "../../../src/core/message/webhook/cloud-event.ts";
import { formatCommentBody } from "../../../src/core/message/comment/comment.ts";
import { buildCommentMarker } from "../../../src/core/message/comment/comment-marker.ts";
import { createSampleMessage } from "../../../src/core/message/sample-message.ts";
import { replayCommand } from "../../../src/commands/replay.ts";
import type { ReplayedRequest } from "../../../src/commands/replay/replay-recording.ts";
import { metricDefinitions, type MetricDefinition } from "../../../src/telemetry/metric-definitions.ts";
import { shownJson as pretty } from "../../../scripts/generate/shown-json.ts";
import { alertRules } from "../deploy/alert-rules.ts";
import { runCommand } from "./run-command.ts";
import { streamMemory } from "./stream-memory.ts";
import { terminalExamples } from "./terminal-examples.ts";
import { failedRow, stageRow } from "../../support/samples/comment-states.ts";

/** The format used in a Notification's messages: Notification/NAMESPACE/NAME/DESTINATION:GITREPO:TARGET. */
const stream = "Notification/fleet-default/deployments/chat:fleet-default/shop:";

/**
 * The generated parts of the documents, between `<!-- made: NAME -->` and `<!-- /made -->`. `node test/repository/docs/write-made.ts`
 * rewrites them.
 */
export const made: Readonly<Record<string, () => string | Promise<string>>> = {
  statuses: () => fenced("text", statuses()),
  comment: () => fenced("markdown", comment()),
  cloudEvent: () => fenced("json", cloudEventShown()),
  replay: async () => fenced("json", await replayed()),
  memory: () => table(["Event", "`acknowledged`", "`possible`", "`journal`: seen, shown"], streamMemory()),
  metrics: () => table(["Metric", "Type", "Labels", "Description"], metricRows()),
  alerts: () => table(["Alert", "For", "Summary", "Action"], alertRows()),
  ...Object.fromEntries(Object.entries(terminalExamples).map(([name, make]) => [name, () => fenced("text", make())])),
};

const marks = /<!-- made: (\w+) -->\n([\s\S]*?)\n?<!-- \/made -->/g;

export interface MadePart {
  readonly name: string;
  readonly text: string;
}

/** The parts of a document that are marked as generated. */
export function madeParts(document: string): readonly MadePart[] {
  return [...document.matchAll(marks)].map(([, name = "", text = ""]) => ({ name, text }));
}

/** The document with its generated parts updated. Throws for an unknown part name. */
export async function remade(document: string): Promise<string> {
  const texts = new Map<string, string>();
  for (const { name } of madeParts(document)) {
    const make = made[name];
    if (make === undefined) throw new Error(`nothing makes "${name}"; allowed are ${Object.keys(made).join(", ")}`);
    texts.set(name, await make());
  }
  return document.replaceAll(marks, (_, name: string) => `<!-- made: ${name} -->\n${texts.get(name)}\n<!-- /made -->`);
}

function statuses(): string {
  const [commit, running] = ["4f2a91c".padEnd(40, "0"), "1d0c3e2".padEnd(40, "0")];
  const of = (
    event: "GitRepoDeploying" | "GitRepoReady" | "GitRepoFailed",
    state: Pick<EntryState, "status"> & Partial<EntryState>,
  ) => {
    const entry: Entry = {
      number: 12,
      commit,
      introducedBy: commit,
      version: 1,
      hashes: "",
      content: "whole",
      location: "inside",
      bundles: ["shop-web"],
      details: { apps: { commit, listed: [{ name: "web", bundle: "shop-web", version: "2.4.1" }] } },
      state: { commit, ms: 0, ready: 40, total: 40, ...state },
    };
    return buildEntryStatus(entry, { verdict: createSampleMessage(event).rollout, isCurrent: true });
  };
  const states = [
    of("GitRepoDeploying", { status: "open" }),
    of("GitRepoReady", { status: "deployed" }),
    of("GitRepoFailed", { status: "failed" }),
    of("GitRepoReady", { status: "reverted", by: ["#14"] }),
    of("GitRepoReady", { status: "rolledBack", commit: running }),
  ];
  return states.map(({ state, description }) => `${state.padEnd(8)} ${description}`).join("\n");
}

function comment(): string {
  const marker = buildCommentMarker({
    instance: { name: "", cluster: "0b9c8f1e-8d0c-4d2a-9b1e-2f6f3c1a7d55", shard: "" },
    notification: { kind: "Notification", namespace: "fleet-default", name: "deployments" },
    destination: "pr",
  });
  return formatCommentBody({ marker, rows: [stageRow("dev"), failedRow("prod")] });
}

function cloudEventShown(): string {
  const event = JSON.parse(serializeCloudEvent(createSampleMessage("GitRepoReady"), stream)) as { data: unknown };
  return pretty({ ...event, data: { "…": "the event" } });
}

/** The failure of a recording, as `replay` prints it, without the request's headers. */
async function replayed(): Promise<string> {
  const args = ["test/recordings/0.16.1-04-job-fails-then-fix.jsonl.gz", "--notification", "deploy/example-notification.yaml"];
  const { stdout } = await runCommand(replayCommand, args);
  const lines = stdout
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as ReplayedRequest);
  const failed = lines.find((it) => it.event === "GitRepoFailed" && it.destination === "status");
  if (failed === undefined) throw new Error("the recording has no failure any more");
  const { method, url, body } = failed.request;
  return pretty({ ...failed, request: { method, url, body } });
}

function metricRows(): string[][] {
  return Object.entries<MetricDefinition>(metricDefinitions).map(([name, { type, labels, help }]) => {
    return [`\`${name}\``, type, labels.map((it) => `\`${it}\``).join(", "), help];
  });
}

function alertRows(): string[][] {
  return alertRules.map(({ alert, for: after = "", annotations }) => {
    return [`\`${alert}\``, after, annotations.summary, annotations.description];
  });
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const cell = (text: string) => (text === "" ? " " : ` ${text.replaceAll("|", "\\|")} `);
  const line = (cells: readonly string[]) => `|${cells.map(cell).join("|")}|`;
  return [line(head), `|${"---|".repeat(head.length)}`, ...rows.map(line)].join("\n");
}

/** Uses a fence that is longer than any fence in the text. */
function fenced(language: string, text: string): string {
  const longest = Math.max(2, ...[...text.matchAll(/`{3,}/g)].map(([it]) => it.length));
  const fence = "`".repeat(longest + 1);
  return `${fence}${language}\n${text}\n${fence}`;
}
