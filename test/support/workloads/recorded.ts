import { readFileSync } from "node:fs";
import type { DownstreamObject } from "../../../simulator/world/downstream-objects.ts";
import type { cases } from "./cases.ts";

const lines = readFileSync(new URL("recorded.jsonl", import.meta.url), "utf8")
  .trimEnd()
  .split("\n");

/** The objects of a case, as the real node had them. `edit` changes the JSON of each. test/node/README.md says how to record them again. */
export function recordedObjects(name: keyof typeof cases, edit = (json: string) => json): readonly DownstreamObject[] {
  return lines.filter((it) => it.includes(`"namespace":"${name}"`)).map((it) => JSON.parse(edit(it)) as DownstreamObject);
}
