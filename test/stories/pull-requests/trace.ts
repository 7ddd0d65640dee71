import { isBroken } from "./files.ts";
import { countDoubts } from "./judge.ts";
import type { Played } from "./play.ts";
import type { GitRepoRecord, Said } from "./record.ts";
import { storyLines } from "./story.ts";

export interface Counts {
  readonly requests: number;
  readonly pullRequests: number;
  readonly doubts: number;
}

export function countsOf({ records, requests }: Played): Counts {
  return {
    requests: requests.reduce((sum, it) => sum + it, 0),
    pullRequests: records[0]?.merged.filter((it) => it.number !== 0).length ?? 0,
    doubts: records.reduce((sum, it) => sum + countDoubts(it), 0),
  };
}

export function countsText({ requests, pullRequests, doubts }: Counts): string {
  const each = pullRequests === 0 ? "" : `, ${(requests / pullRequests).toFixed(1)} for each`;
  return `${requests} requests to the host for ${pullRequests} merged pull requests${each}; not confirmed: ${doubts}`;
}

/** Lists for each round: each GitRepo's desired commit, its webhooks, and each pull request whose report has changed. */
export function traceLines({ story, records, requests }: Played): readonly string[] {
  return storyLines(story)
    .slice(1)
    .flatMap((acts, index) => [`${acts} [${requests[index]} requests]`, ...records.flatMap((it) => restLines(it, index + 1))]);
}

function restLines({ name, merged, rests }: GitRepoRecord, index: number): readonly string[] {
  const [before, now] = [rests[index - 1]!, rests[index]!];
  const webhooks = now.webhooks.map((it) => `${it.type} ${it.commit.slice(0, 7)} [${it.pullRequests.join(", ")}]`);
  const news = merged.flatMap((it) => {
    const text = saidText(now.said.get(it.name));
    return text === saidText(before.said.get(it.name)) ? [] : [`#${it.number} ${it.name}: ${text}`];
  });
  const heading = `  ${name} wants ${now.commit.slice(0, 7)}${isBroken(now.wanted.markers) ? ", which is broken" : ""}`;
  return [heading, ...[...webhooks, ...news].map((it) => `    ${it}`)];
}

function saidText({ rows, onHead, onCommit, exitCode }: Said = { rows: [] }): string {
  const parts = [
    rows.map((it) => it.words).join(" and ") || "no row",
    onHead && `head: ${onHead.state} "${onHead.description}"`,
    onCommit && `commit: ${onCommit.state} "${onCommit.description}"`,
    exitCode === undefined ? undefined : `wait: ${exitCode}`,
  ];
  return parts.filter((it) => it !== undefined).join(" · ");
}
