import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { mock } from "node:test";
import { hasGateWorld, playWithGate } from "../../simulator/simulation/gate-world.ts";
import { play } from "../../simulator/simulation/play.ts";
import { noSeams, type Seams } from "../../simulator/simulation/seams.ts";
import type { SimulatedWorld } from "../../simulator/simulation/simulated-world.ts";
import { MemoryDeliveryStore } from "../../src/commands/replay/memory-delivery-store.ts";
import type { StreamState } from "../../src/core/delivery/stream/stream.ts";
import { type KeptHistory, historyName } from "../../src/core/rollout-history/kept-history.ts";
import { toHistoryObject } from "../../src/kubernetes/rollout-history-object.ts";
import type { HistoryStore } from "../../src/ports/ports.ts";
import { knownStories } from "../pull-requests/known-stories.ts";
import { playVirtually, simulatedHosts } from "../pull-requests/play-virtually.ts";

/**
 * `node test/upgrade/write-stored.ts VERSION`, before a release: keeps what that version stores, one stream of each kind in each of
 * its states and one RolloutHistory in each of its states. They are taken from random worlds and from the stories of pull requests.
 * Files of earlier versions are never changed: the tests beside this file ask that each later version reads them.
 */
const [version = ""] = process.argv.slice(2);
if (!/^\d+\.\d+\.\d+(-[0-9a-f]{7})?$/.test(version)) throw new Error("usage: node test/upgrade/write-stored.ts 1.2.3[-COMMIT]");

const worlds = 200;
const streams = new Map<string, string>();
const histories = new Map<string, string>();

for (let seed = 1; seed <= worlds; seed += 1) {
  keepStreams(savedIn(await play({ seed, seams: seed % 4 === 0 ? withHistoryAndThreads() : noSeams })));
  if (hasGateWorld(seed)) keepStreams(savedIn(await playWithGate({ seed, seams: withHistoryAndThreads() })));
}
const save = mock.method(MemoryDeliveryStore.prototype, "save");
for (const story of Object.values(knownStories)) await playVirtually(story, 1, simulatedHosts.github);
keepStreams(save.mock.calls.flatMap(({ arguments: [document] }) => document.spec.streams));

write(join("stored", `${version}.jsonl`), streams);
write(join("stored", "histories", `${version}.jsonl`), histories);

function savedIn({ ledger }: SimulatedWorld): readonly string[] {
  return ledger.of("save").flatMap((it) => it.streams);
}

function keepStreams(texts: readonly string[]): void {
  for (const text of new Set(texts))
    for (const state of statesOfStream(JSON.parse(text) as StreamState)) keep(streams, { state, text, shortLength: 3_000 });
}

/** Prefers the most detailed text that is still short. */
function keep(
  kept: Map<string, string>,
  { state, text, shortLength }: { state: string; text: string; shortLength: number },
): void {
  const known = kept.get(state);
  const isBetter = (than: string) => (text.length < shortLength ? text.length > than.length : text.length < than.length);
  if (known === undefined || isBetter(known)) kept.set(state, text);
}

function statesOfStream(stream: Partial<StreamState> & Pick<StreamState, "identity" | "queue">): readonly string[] {
  const { destinationType, queue, orphanedFor, identity, gate, thread, row } = stream;
  const states = [[identity.subject === "" ? "" : "news", queue[0]?.event, orphanedFor, gate !== undefined].join(" ")];
  if (thread) states.push(`thread ${thread.per} ${thread.commit === ""} ${queue.length > 0}`);
  if (row) {
    states.push(`row ${row.state}`, ...Object.keys(row).map((name) => `row with ${name}`));
  }
  // A stored entry is a list. Its word comes third, and its unusual fields last.
  for (const entry of (stream.ledger?.entries ?? []) as unknown as readonly [number, string, string, ...object[]][])
    states.push(`entry ${entry[2]}`, ...Object.keys(entry.at(-1) ?? {}).map((name) => `entry with ${name}`));
  states.push(...Object.keys(stream).map((name) => `with ${name}`));
  return states.map((it) => `${destinationType} ${it}`);
}

/** Each line has the object, and the history that it was made from. */
function keepHistory(kept: KeptHistory): void {
  const { current, rollouts, gate } = kept.history;
  const [newest] = rollouts;
  const fields = Object.entries(newest ?? {}).flatMap(([name, value]) => (value === undefined ? [] : [`with ${name}`]));
  const takenAway = (newest?.takenAway ?? []).map((it) => `taken away by ${it.by}`);
  const outcomes = rollouts.slice(0, 2).map((it) => `after ${it.outcome}`);
  const text = JSON.stringify({ object: toHistoryObject(kept), kept });
  for (const state of [`${current.state} ${newest?.outcome}`, `gate ${gate?.state}`, ...fields, ...takenAway, ...outcomes])
    keep(histories, { state, text, shortLength: 7_000 });
}

/** The worlds have no destination that keeps a history or remembers values, so these seams add them. */
function withHistoryAndThreads(): Seams {
  const stored = new Map<string, KeptHistory>();
  const store: HistoryStore = {
    update: async (place, change) => {
      const kept = change(stored.get(historyName(place)) ?? null);
      if (kept === null) return;
      stored.set(historyName(place), kept);
      keepHistory(kept);
    },
  };
  const threads = ["commit", "failure"].map((per) => ({
    name: `thread-per-${per}`,
    events: ["GitRepoDeploying", "GitRepoReady", "GitRepoFailed"],
    webhook: {
      url: "https://latest.example.com/posts",
      remember: { id: "answer.id", channel: "answer.channel" },
      followUp: { per, requests: [{ method: "PATCH", path: "{{remembered.id}}" }] },
    },
  }));
  let posts = 0;
  return {
    ...noSeams,
    io: (io) => ({ ...io, histories: store }),
    receiver: () => ({ status: 200, headers: {}, body: JSON.stringify({ id: (posts += 1), channel: "C0DEPLOYS" }) }),
    notification: (object) => {
      const { spec, ...rest } = object as { spec: { destinations: readonly object[] } };
      return { ...rest, spec: { ...spec, destinations: [...spec.destinations, { name: "history", history: {} }, ...threads] } };
    },
  };
}

function write(path: string, kept: ReadonlyMap<string, string>): void {
  const texts = new Set([...kept].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, text]) => text));
  const file = join(import.meta.dirname, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `${[...texts].join("\n")}\n`);
}
