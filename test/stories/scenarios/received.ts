import { tableRows } from "../../../simulator/world/comment-table.ts";
import { toldEvent, whoseStream } from "../../../simulator/checkers/told-event.ts";
import type { Entry, Hook, Status } from "../../../simulator/simulation/ledger.ts";
import { receivers } from "../../../simulator/simulation/simulated-notification.ts";
import { startMs } from "../../../simulator/simulation/simulated-world.ts";
import type { EventData } from "../../../src/core/event-schema/event-data.ts";
import type { Places } from "./places.ts";

/** The short names that a scenario uses for the objects in its world. */
export interface Naming {
  /** Replaces the SHAs in a text with their names in the scenario. */
  readonly nameOf: (text: string) => string;
  readonly places: Places;
}

/** Formats a ledger entry as one line; null if no receiver sees the entry. */
export function received(entry: Entry, { nameOf, places }: Naming): string | null {
  const text = textOf(entry, places);
  return text === null ? null : `${elapsed(entry.ms)} ${nameOf(text)}`;
}

/**
 * Groups the lines within one second by kind of receiver. No order is guaranteed between streams, and theirs would change with
 * every added request. The story's own events, such as a crash, keep their position.
 */
export function byReceiver(entries: readonly Entry[]): readonly Entry[] {
  const runs: Entry[][] = [];
  for (const entry of entries) {
    const [first] = runs.at(-1) ?? [];
    const isApart =
      first === undefined || entry.kind === "told" || first.kind === "told" || elapsed(first.ms) !== elapsed(entry.ms);
    if (isApart) runs.push([entry]);
    else runs.at(-1)?.push(entry);
  }
  return runs.flatMap((run) => run.toSorted((one, other) => receiverOf(one).localeCompare(receiverOf(other), "en")));
}

function receiverOf(entry: Entry): string {
  if (entry.kind === "status") return `1 ${markOf(entry)}`;
  return entry.kind === "hook" ? `3 ${entry.receiver}` : "2";
}

function textOf(entry: Entry, places: Places): string | null {
  switch (entry.kind) {
    case "status":
      return `${markOf(entry)} ${entry.sha} ${entry.context.split("/").at(-1)} ${entry.state} "${entry.description}"`;
    case "comment":
      if (entry.body.includes("%2Ffailure -->"))
        return `announcement ${entry.repository}#${entry.number}: ${entry.body.split("\n")[2]}`;
      return `${entry.body.includes("%2Fpreview -->") ? "preview" : "comment"} ${entry.repository}#${entry.number} ${entry.isNew ? "created" : "edited"}: ${rows(entry.body)}${notes(entry.body)}`;
    case "hook": {
      if (whoseStream(entry.stream).destination === "living") return livingText(entry);
      const { type, gitRepo, target, commit, relation, rolledBackFrom, rolledBackTo, pullRequests } = toldEvent(entry);
      const from = rolledBackFrom === "" || type === "GitRepoRolledBack" ? "" : ` rolledBackFrom ${rolledBackFrom}`;
      const to = rolledBackTo === "" ? "" : ` rolledBackTo ${rolledBackTo}`;
      const named = pullRequests.map((it) => ` #${it}`).join("");
      const fate = entry.isTaken ? "" : " (turned away)";
      return `${entry.receiver === receivers.workflows ? "dispatch" : `webhook ${entry.receiver.split(".")[0]}`} ${places.of(entry)} ${gitRepo}${target === "" ? "" : ` (${target})`} ${type} ${commit}${to}${from} ${relation}${named}${lagOf(type, entry.body)}${changesOf(entry)}${fate}`;
    }
    case "told":
      return entry.text.startsWith("killed") ? `process ${entry.text}` : null;
    case "save":
    case "look":
      return null;
  }
}

/** The id of a follow-up ends in its number. */
function livingText({ id, body, isTaken }: Hook): string {
  const { summary } = (JSON.parse(body) as { data: EventData }).data;
  return `chat ${id.endsWith("-1") ? "edited" : "posted"}: ${summary}${isTaken ? "" : " (turned away)"}`;
}

/** The details of an event about a branch, other than its commit. */
function lagOf(type: string, body: string): string {
  if (type !== "GitRepoBehind" && type !== "GitRepoCaughtUp") return "";
  const { summary, previousCommit, rollout, endsFailure } = (JSON.parse(body) as { data: EventData }).data;
  const since = elapsed(Date.parse(rollout.startedTime)).trim();
  return `${type === "GitRepoBehind" ? ` on ${previousCommit} since ${since}` : ` endsFailure ${endsFailure}`} "${summary}"`;
}

/** For the destination `changes`: ` since a: +added ~changed -removed`, each with its source labels. */
function changesOf({ stream, body }: Hook): string {
  if (whoseStream(stream).destination !== "changes") return "";
  const { lastDeployedCommit, rollout, summary } = (JSON.parse(body) as { data: EventData }).data;
  const { added, changed, removed } = rollout.changes ?? {};
  const names = Object.entries({ "+": added, "~": changed, "-": removed }).flatMap(([sign, list = []]) =>
    list.map(({ name, sources }) => sign + name + sources.map((it) => `(${it.name} ${it.before}>${it.after})`).join("")),
  );
  const told = rollout.changes === null ? "not known" : names.join(" ") || "nothing";
  return `${summary.includes("recovered") ? " recovered" : ""} since ${lastDeployedCommit || "none"}: ${told}`;
}

/** The kind of mark: status, check or deployment. */
function markOf({ context }: Status): string {
  const [, kind = "status"] = /^(check|deployment) /.exec(context) ?? [];
  return kind.padEnd(7);
}

/** GitRepo, state, commit and clusters of each row. */
function rows(body: string): string {
  return tableRows(body)
    .map(({ gitRepo, target, state, commit, clusters }) => [gitRepo, target, state, commit, clusters].filter(Boolean).join(" "))
    .join("; ");
}

/** What failed, what a row waits for, and what was not changed, each in parentheses. */
function notes(body: string): string {
  const found = body.matchAll(/^(?:\*\*Waiting.*\*\*)?\n> (.*)|^\*\*(.*)\*\*$|<summary>(.* not changed .*)<\/summary>/gm);
  return [...found].map(([, wait, failure, unchanged]) => ` (${wait ?? failure ?? unchanged})`).join("");
}

/**
 * The time since the world began, as `m:ss`. Milliseconds would change with every added request, and hide the lines that matter.
 */
function elapsed(ms: number): string {
  const seconds = Math.floor((ms - startMs) / 1_000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`.padStart(6);
}
