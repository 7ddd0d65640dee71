import { readFile } from "node:fs/promises";
import { parse } from "yaml";
import type { Recording } from "../../../src/commands/replay/recording.ts";
import { toObject } from "../../../src/core/fleet/raw-value.ts";

type Files = ReadonlyMap<string, string>;

/** Restores the files and target options of the recorded Bundle of the folder `app`, from the diffs of the commits. */
export async function withFiles(recording: Recording, commitsFile: string): Promise<Recording> {
  const lines = (await readFile(commitsFile, "utf8")).trim().split("\n");
  const commits = lines.map((it) => JSON.parse(it) as { sha: string; parents: string[]; diff: string });
  const filesAt = (sha: unknown): Files => {
    const commit = commits.find((it) => it.sha === sha);
    return commit === undefined ? new Map() : patched(filesAt(commit.parents[0]), commit.diff);
  };
  const changes = recording.changes.map((change) => {
    const object = toObject(change.object);
    if (object["kind"] !== "Bundle") return change;
    const files = filesAt(toObject(toObject(object["metadata"])["labels"])["fleet.cattle.io/commit"]);
    const { targetCustomizations: targets } = toObject(parse(files.get("app/fleet.yaml") ?? ""));
    const resources = [...files].flatMap(([path, content]) =>
      /^app\/(?!fleet\.yaml)/.test(path) ? { name: path.slice("app/".length), content } : [],
    );
    return { ...change, object: { ...object, spec: { ...toObject(object["spec"]), resources, targets } } };
  });
  return { ...recording, changes };
}

function patched(before: Files, diff: string): Files {
  const files = new Map(before);
  for (const section of diff.split(/^diff --git .* b\//m).slice(1)) {
    const [path = ""] = section.split("\n");
    const lines = files.get(path)?.split("\n") ?? [""];
    for (const [head = "", ...body] of section
      .split(/^@@ /m)
      .slice(1)
      .map((it) => it.split("\n"))) {
      const side = (sign: string) => body.filter((it) => it[0] === " " || it[0] === sign).map((it) => it.slice(1));
      lines.splice(Number(/\+(\d+)/.exec(head)![1]) - 1, side("-").length, ...side("+"));
    }
    files.set(path, lines.join("\n"));
  }
  return files;
}
