import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { mock } from "node:test";
import { hasGateWorld, playWithGate } from "../../simulator/simulation/gate-world.ts";
import { play } from "../../simulator/simulation/play.ts";
import { noSeams, type Seams } from "../../simulator/simulation/seams.ts";
import type { SimulatedWorld } from "../../simulator/simulation/simulated-world.ts";
import { MemoryDeliveryStore } from "../../src/commands/replay/memory-delivery-store.ts";
import { restoreStream } from "../../src/core/delivery/storage/stored-stream.ts";
import type { StreamState } from "../../src/core/delivery/stream/stream.ts";
import { type StoredHistory, toHistoryName } from "../../src/core/history/stored-history.ts";
import { SlotMemories } from "../../src/engine/slot-memories.ts";
import { toHistoryObject } from "../../src/kubernetes/rollout-history-object.ts";
import type { HistoryStore } from "../../src/ports/ports.ts";
import { bundles, startEstate } from "../stories/bundles/estate.ts";
import { furtherStories, knownStories } from "../stories/pull-requests/known-stories.ts";
import { playVirtually, simulatedHosts } from "../stories/pull-requests/play-virtually.ts";
import { besideGitea } from "../stories/replay/beside-gitea.ts";
import { playAppStory } from "./app-stories.ts";

/**
 * Run `node test/upgrade/write-stored.ts VERSION` before a release. It saves what that version stores: one stream of each kind in
 * each of its states, and one RolloutHistory in each of its states. They are taken from random worlds, stories of pull requests
 * and of apps, and recordings. Files of earlier versions are never changed: the tests in this folder require each later version
 * to read them.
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
for (const story of Object.values({ ...knownStories, ...furtherStories })) await playVirtually(story, 1, simulatedHosts.github);
// Only recordings of a real Fleet have charts, images and values.
for (const name of ["shops", "keep"]) await besideGitea(name, "audit");
const withSlot = mock.method(SlotMemories.prototype, "withSlot");
for (const name of ["ren", "vers"]) await besideGitea(name, "audit", "history");
await besideGitea("tags", "targets");
await keepReplayedHistories();
await playManyBundles();
keepStreams(takeSaved());
await playAppStory(keepHistory);
keepStreams(takeSaved(), statesOfApps);

write(join("stored", `${version}.jsonl`), streams);
write(join("stored", "histories", `${version}.jsonl`), histories);

/** A list of more than four bundles is stored packed. One of these bundles is unhealthy, while another one changes. */
async function playManyBundles(): Promise<void> {
  const apps = ["cart", "disks", "mail", "pay", "radio", "wiki"];
  await using estate = await startEstate({
    files: bundles(Object.fromEntries(apps.map((it) => [`apps/${it}`, `acme/${it}:1`]))),
  });
  estate.stage.fleet.setWhole({ gitRepo: "house", path: "apps/disks", cluster: "c1" }, false);
  await estate.stage.checkIn();
  await estate.merge("Cart", bundles({ "apps/cart": "acme/cart:2" }));
}

/** A replay prints only the newest rollout of a history. The full history is in the memory of its slot. */
async function keepReplayedHistories(): Promise<void> {
  const slots = new Map(withSlot.mock.calls.map((it) => [it.arguments[0], it.this as SlotMemories]));
  for (const [slot, memories] of slots) {
    if (!slot.includes("/rollouthistories/")) continue;
    const kept = JSON.parse((await memories.withSlot(slot, async (known) => known.get()))!) as StoredHistory;
    histories.set(slot, JSON.stringify({ object: toHistoryObject(kept), kept }));
  }
}

function savedIn({ ledger }: SimulatedWorld): readonly string[] {
  return ledger.of("save").flatMap((it) => it.streams);
}

function takeSaved(): readonly string[] {
  const texts = save.mock.calls.flatMap(({ arguments: [document] }) => document.spec.streams);
  save.mock.resetCalls();
  return texts;
}

function keepStreams(texts: readonly string[], statesOf = statesOfStream): void {
  for (const text of new Set(texts)) for (const state of statesOf(text)) keep(streams, { state, text, shortLength: 3_000 });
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

function statesOfStream(text: string): readonly string[] {
  const stream = JSON.parse(text) as Partial<StreamState> & Pick<StreamState, "identity" | "queue"> & { history: object };
  const { destinationType, queue, orphanedFor, identity, gate, thread, row } = stream;
  const states = [[identity.subject === "" ? "" : "news", queue[0]?.event, orphanedFor, gate !== undefined].join(" ")];
  if (thread) states.push(`thread ${thread.per} ${thread.commit === ""} ${queue.length > 0}`);
  if (row) {
    states.push(`row ${row.state}`, ...Object.keys(row).map((name) => `row with ${name}`));
  }
  const { ledger, journal } = restoreStream(text)!;
  states.push(...ledger.entries.map((it) => `entry ${it.state.status}`), ...Object.keys(stream).map((name) => `with ${name}`));
  if (ledger.entries.some((it) => it.carrier?.isCopy)) states.push("with a cherry-pick");
  // Every type of destination stores these parts in the same way, so one stream for each of their fields is enough.
  const parts = { ledger, lastRun: journal.lastRun, journal: stream.history };
  return [...states.map((it) => `${destinationType} ${it}`), ...fieldsIn(parts)];
}

/**
 * The states of a stream in the story of apps. They are kept separately, because a status by app is stored under the same type as
 * any other status.
 */
function statesOfApps(text: string): readonly string[] {
  const { destinationType, identity, apps, queue, ledger } = restoreStream(text)!;
  const records = [...(apps?.records.values() ?? [])];
  const kind = identity.subject === "" ? destinationType : `${identity.notification.name} holds apps`;
  const ofRecords = records.map(
    (it) => `${queue[0]?.event} fails ${it.failure !== undefined} under way ${it.underWay !== undefined}`,
  );
  const messages = queue.map((it) => ({ apps: it.apps, appNews: it.appUpdate, failing: it.failing }));
  const states = [`${queue[0]?.event}`, ...(identity.subject === "" ? [] : ofRecords)].map((it) => `${kind} ${it}`);
  const fields = fieldsIn({ records, messages, ledger: ledger.entries.map((it) => it.details.apps) });
  return [...states, ...fields, ...fieldsIn({ ledger }).filter((it) => it.includes("cause"))].map((it) => `by app: ${it}`);
}

/** The paths of all fields that have a value, such as "ledger.entries.state.by". */
function fieldsIn(value: unknown): readonly string[] {
  if (Array.isArray(value)) return [...new Set(value.flatMap(fieldsIn))];
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([name, field]) =>
    field === undefined ? [] : [name, ...fieldsIn(field).map((it) => `${name}.${it}`)],
  );
}

/** Each line has the object, and the history that it was made from. */
function keepHistory(kept: StoredHistory): void {
  const { current, rollouts, gate } = kept.history;
  const [newest] = rollouts;
  const fields = Object.entries(newest ?? {}).flatMap(([name, value]) => (value === undefined ? [] : [`with ${name}`]));
  const takenAway = (newest?.takenAway ?? []).map((it) => `taken away by ${it.by}`);
  const outcomes = rollouts.slice(0, 2).map((it) => `after ${it.outcome}`);
  const ofBundles = (kept.history.bundles ?? []).flatMap((it) => [
    `bundle ${it.current.state} ${it.rollouts[0]?.outcome}`,
    ...Object.entries(it).flatMap(([name, value]) => (value === undefined ? [] : [`bundle with ${name}`])),
  ]);
  const text = JSON.stringify({ object: toHistoryObject(kept), kept });
  const states = [`${current.state} ${newest?.outcome}`, `gate ${gate?.state}`, ...fields, ...takenAway, ...outcomes];
  for (const state of [...states, ...ofBundles]) keep(histories, { state, text, shortLength: 7_000 });
}

/** The worlds have no destination that keeps a history or stores values, so these seams add them. */
function withHistoryAndThreads(): Seams {
  const stored = new Map<string, StoredHistory>();
  const store: HistoryStore = {
    update: async (place, change) => {
      const kept = change(stored.get(toHistoryName(place)) ?? null);
      if (kept === null) return;
      stored.set(toHistoryName(place), kept);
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
