import { readFile } from "node:fs/promises";
import { promisify } from "node:util";
import { gunzip } from "node:zlib";
import { z } from "zod";
import { fillInHelmOpCharts } from "./helm-op-charts.ts";
import { type RecordedCommit, recordedCommitSchema } from "./recorded-commits.ts";

const metaSchema = z.looseObject({
  fleet: z.string().default(""),
  namespace: z.string().default(""),
  gitrepo: z.string().default(""),
  started: z.string().optional(),
  git: z.array(recordedCommitSchema).default([]),
});

/** One change of an object, as the API server's watch sent it. `ms` counts from the recording's start. */
export interface RecordedChange {
  readonly ms: number;
  readonly type: "ADDED" | "MODIFIED" | "DELETED";
  readonly object: unknown;
}

export interface Recording {
  readonly meta: z.infer<typeof metaSchema>;
  /** The start of the recording, in milliseconds since the epoch. `ms` is relative to it. */
  readonly startedMs: number;
  readonly changes: readonly RecordedChange[];
}

const gunzipAsync = promisify(gunzip);
const changeTypes = new Set(["ADDED", "MODIFIED", "DELETED"]);

/**
 * Reads a recording (src/commands/replay/README.md#the-format): gzipped or plain JSON lines, beginning with `{"meta": …}`. Skips lines that
 * are not changes, such as `act` and `truth` from tests.
 *
 * Throws an Error with the file and line if the first line has no `meta` or a line is not JSON.
 */
export async function readRecording(file: string): Promise<Recording> {
  const bytes = await readFile(file);
  const text = (bytes[0] === 0x1f && bytes[1] === 0x8b ? await gunzipAsync(bytes) : bytes).toString("utf8");
  const lines = parseLines(file, text);
  const first = metaSchema.safeParse(lines[0]?.value["meta"]);
  if (!first.success)
    throw new Error(
      `${file}:${lines[0]?.number ?? 1}: not a recording: the first line must be {"meta": {…}}. Create one with "signalman record".`,
    );
  const changes = lines.map(({ value }): Partial<RecordedChange> => value).filter(isChange);
  const startedMs = Date.parse(first.data.started ?? "");
  return { meta: first.data, startedMs: Number.isNaN(startedMs) ? 0 : startedMs, changes: fillInHelmOpCharts(changes) };
}

/** Reads `--commits FILE`: one commit in each line of JSON. */
export async function readCommits(file: string): Promise<readonly RecordedCommit[]> {
  return parseLines(file, await readFile(file, "utf8")).map(({ number, value }) => {
    const parsed = recordedCommitSchema.safeParse(value);
    if (parsed.success) return parsed.data;
    const field = parsed.error.issues[0]?.path.findLast((it) => typeof it === "string") ?? "sha";
    throw new Error(
      `${file}:${number}: not a commit: "${field}" is missing or invalid. Expected {"sha": "…", "parents": ["…"], "message": "…", "pullRequest": 12}, or with "pullRequest": {"number": 12, "title": "…", "files": ["…"]}`,
    );
  });
}

function isChange(value: Partial<RecordedChange>): value is RecordedChange {
  return typeof value.ms === "number" && changeTypes.has(value.type ?? "");
}

/** Parses the lines that are not blank. `number` counts the blank lines too, as an editor does. */
function parseLines(file: string, text: string): { number: number; value: Readonly<Record<string, unknown>> }[] {
  return text.split("\n").flatMap((line, index) => {
    const number = index + 1;
    if (line.trim() === "") return [];
    try {
      return [{ number, value: (JSON.parse(line.trim()) ?? {}) as Record<string, unknown> }];
    } catch {
      throw new Error(
        `${file}:${number}: not JSON: ${JSON.stringify(line.slice(0, 60))}. A recording has one JSON object per line.`,
      );
    }
  });
}
