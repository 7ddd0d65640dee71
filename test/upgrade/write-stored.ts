import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { hasGateWorld, playWithGate } from "../../simulator/simulation/gate-world.ts";
import { play } from "../../simulator/simulation/play.ts";
import type { StreamState } from "../../src/core/delivery/stream/stream.ts";

/**
 * `node test/upgrade/write-stored.ts VERSION`, before a release: keeps what that version stores, one stream of each kind in each of its states, taken from random
 * worlds. Files of earlier versions are never changed: stored-streams.test.ts asks that each later version reads them.
 */
const [version = ""] = process.argv.slice(2);
if (!/^\d+\.\d+\.\d+(-[0-9a-f]{7})?$/.test(version)) throw new Error("usage: node test/upgrade/write-stored.ts 1.2.3[-COMMIT]");

const worlds = 400;
const kept = new Map<string, string>();
for (let seed = 1; seed <= worlds; seed += 1) {
  const played = [await play({ seed }), ...(hasGateWorld(seed) ? [await playWithGate({ seed })] : [])];
  for (const text of played.flatMap(({ ledger }) => ledger.of("save")).flatMap(({ streams }) => streams)) {
    const state = stateOf(JSON.parse(text) as StreamState);
    const known = kept.get(state);
    // Prefer the most detailed stream that is still short.
    if (known === undefined || (text.length > known.length && text.length < 2_000)) kept.set(state, text);
  }
}
const texts = [...kept].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, text]) => text);
writeFileSync(join(import.meta.dirname, "stored", `${version}.jsonl`), `${texts.join("\n")}\n`);

function stateOf({ destinationType, queue, orphanedFor, identity: { subject }, gate, reverts }: StreamState): string {
  const extras = [gate !== undefined, reverts !== undefined];
  return [destinationType, subject === "" ? "" : "news", queue[0]?.event, orphanedFor, ...extras].join(" ");
}
