import { type CoreState, newCoreState } from "../../core/state/core-state.ts";
import { allowAnyRepository } from "../../core/notification/resolving/repository-policy.ts";
import type { Send } from "../../core/delivery/stream/effect.ts";
import { readBundleContent } from "../../kubernetes/versions/bundle-versions.ts";
import { projectObject } from "../../core/fleet/project.ts";
import { toRecordKind } from "../../core/fleet/helm-op.ts";
import type { FleetChange, FleetObjectKind } from "../../core/fleet/record.ts";
import { toEventRelation } from "../../core/message/event-document.ts";
import { Actor } from "../../engine/actor.ts";
import { Engine } from "../../engine/engine.ts";
import { SlotMemories } from "../../engine/slot-memories.ts";
import { VirtualClock } from "../../clock/virtual-clock.ts";
import type { WorkloadConnection } from "../../kubernetes/workloads/connect-workloads.ts";
import type { HistoryStore } from "../../ports/ports.ts";
import { createDryRunIo, type ShownRequest } from "../dry-run-io.ts";
import { guessGitHubUrls } from "../assumed-urls.ts";
import { continueCheckins } from "./continue-checkins.ts";
import { type RepositoryBranch, findPolledHead } from "./polled-head.ts";
import { MemoryDeliveryStore } from "./memory-delivery-store.ts";
import { type RecordedCommit, RecordedCommits } from "./recorded-commits.ts";
import { createRecordedReader } from "./recorded-hosts.ts";
import type { RecordedChange, Recording } from "./recording.ts";
import { listUnsentReasons } from "./unsent-reasons.ts";
import { DryRunHosts } from "../../hosts/dry-run-hosts.ts";
import { getOwnGitHubUrls, type GitHubUrlSettings } from "../../core/destination/hosts/github-urls.ts";

/** One request that would have been sent. */
export interface ReplayedRequest {
  readonly ms: number;
  readonly gitRepo: string;
  readonly destination: string;
  readonly target: string;
  readonly cluster: string;
  readonly event: string;
  readonly commit: string;
  readonly relation: string;
  readonly request: Omit<ShownRequest, "body"> & { readonly body: unknown };
}

/** The initial objects of a recording arrive within this time, over several watches. Until then the state is incomplete. */
const initialMs = 100;
/** The clock runs on for this long after the last line. */
const longestRunOnMs = 86_400_000;

export interface ReplayOptions {
  readonly recording: Recording;
  readonly commits: readonly RecordedCommit[];
  /** The raw objects, as a cluster would hold them. */
  readonly notifications: readonly unknown[];
  /** True if the simulated GitHub responds to queries for a branch's head. */
  readonly gitHubConfirms?: boolean;
  readonly settings?: GitHubUrlSettings & { readonly agentCheckinIntervalMs?: number };
  /** `SIGNALMAN_NAME`. */
  readonly name?: string;
  /** A recording has no workloads. A caller that has them can supply them for its clusters. */
  readonly workloads?: Omit<WorkloadConnection, "close"> | undefined;
  /** A caller that reads the histories can keep them itself. Their writes are then not among the requests. */
  readonly histories?: HistoryStore | undefined;
  /**
   * A chat destination queries each head every five minutes, even after the last line. A caller with short deadlines can end
   * sooner.
   */
  readonly runOnMs?: number;
}

/**
 * Plays a recording through the engine of `run` under a virtual clock, and passes each request to `onRequest` in order. GitHub's
 * responses are simulated, and every webhook succeeds. `onBlocked` receives the reason when a message is not sent.
 */
export async function replayRecording(
  {
    recording,
    commits,
    notifications,
    workloads,
    histories,
    name = "",
    runOnMs = longestRunOnMs,
    gitHubConfirms = false,
    settings = { gheHost: "", gitHubApiUrl: "" },
  }: ReplayOptions,
  onRequest: (request: ReplayedRequest) => void,
  onBlocked: (reason: string) => void = () => {},
): Promise<{ readonly assumptions: readonly string[] }> {
  const clock = new VirtualClock(recording.startedMs);
  const abort = new AbortController();
  const slots = new SlotMemories();
  const hosts = new DryRunHosts();
  const defects: string[] = [];
  const recorded = { recording, commits: new RecordedCommits(commits) };
  const getHead = (branch: RepositoryBranch) => (gitHubConfirms ? findPolledHead(recorded, branch, clock.now()) : null);
  const actor = new Actor({
    clock,
    store: new MemoryDeliveryStore(),
    host: createRecordedReader({ commits: recorded.commits, settings, clock, getHead }),
    io: (send) => {
      const show = (request: ShownRequest) => onRequest(toReplayedRequest(send, request, clock.now() - recording.startedMs));
      return {
        ...createDryRunIo({ settings, account: send.rule.account, slots, hosts, onRequest: show }),
        ...(histories && { histories }),
      };
    },
    workloads: workloads?.reader,
    slots,
    instance: { name, cluster: "replay", shard: "" },
    note: (effect) => {
      if (effect.kind === "note" && effect.note.kind === "defect") defects.push(effect.note.reason);
      for (const reason of listUnsentReasons(effect)) onBlocked(reason);
    },
    signal: abort.signal,
  });
  const isOwnHost = (host: string) => guessGitHubUrls(settings, host).hosts.has(host);
  const state = newCoreState({
    shard: "",
    installation: name,
    repositoryPolicy: allowAnyRepository,
    isOwnHost,
    workloadAccess: workloads?.access,
    ownHostUrls: getOwnGitHubUrls(settings),
  });
  const engine = new Engine({ state, clock, actor });
  engine.feed({ kind: "loaded", documents: [] });
  for (const object of notifications) engine.feed({ kind: "notification", change: { kind: "put", object } });
  await play({ state, engine, clock, recording, runOnMs, checkinIntervalMs: settings.agentCheckinIntervalMs });
  engine.stop();
  abort.abort();
  if (defects.length > 0) throw new Error(`This is a bug in Signalman, please report it: ${defects[0]}`);
  return { assumptions: hosts.listAssumptions() };
}

interface PlayOptions {
  readonly state: CoreState;
  readonly engine: Engine;
  readonly clock: VirtualClock;
  readonly recording: Recording;
  readonly runOnMs: number;
  readonly checkinIntervalMs: number | undefined;
}

async function play({ state, engine, clock, recording, runOnMs, checkinIntervalMs }: PlayOptions): Promise<void> {
  const firstMs = recording.changes[0]?.ms ?? 0;
  let isSynced = false;
  const moveTo = async (ms: number) => {
    while (clock.nextMs() < ms) {
      clock.moveTo(clock.nextMs());
      await engine.idle();
    }
    clock.moveTo(ms);
  };
  const sync = async (ms: number) => {
    isSynced = true;
    await moveTo(recording.startedMs + ms);
    engine.feed({ kind: "synced" });
    engine.feed({ kind: "watched", span: { fromMs: recording.startedMs + ms, untilMs: Infinity } });
    await engine.idle();
  };
  for (const change of recording.changes) {
    if (!isSynced && change.ms > firstMs + initialMs) await sync(firstMs + initialMs);
    await moveTo(recording.startedMs + change.ms);
    for (const fleetChange of toFleetChanges(change, checkinIntervalMs)) engine.feed({ kind: "fleet", change: fleetChange });
    await engine.idle();
  }
  if (!isSynced) await sync(firstMs + initialMs);
  continueCheckins(state, engine, clock);
  const endMs = clock.now() + runOnMs;
  while (clock.nextMs() <= endMs) {
    clock.moveTo(clock.nextMs());
    await engine.idle();
  }
}

/** Skips objects that do not belong to Fleet. Of a DELETED object, only the kind and uid matter. */
function toFleetChanges(change: RecordedChange, checkinIntervalMs: number | undefined): FleetChange[] {
  const record = projectObject(change.object, { checkinIntervalMs, readContent: readBundleContent });
  if (change.type !== "DELETED") return record === null ? [] : [{ kind: "put", record }];
  const { kind, metadata } = (change.object ?? {}) as { kind?: FleetObjectKind; metadata?: { uid?: string } };
  return kind === undefined || metadata?.uid === undefined
    ? []
    : [{ kind: "remove", recordKind: toRecordKind(kind), uid: metadata.uid }];
}

function toReplayedRequest({ message, rule }: Send, { body, ...request }: ShownRequest, ms: number): ReplayedRequest {
  return {
    ms,
    gitRepo: `${message.gitRepo.namespace}/${message.gitRepo.name}`,
    destination: rule.destination,
    target: message.target,
    cluster: message.cluster?.name ?? "",
    event: message.event,
    commit: message.commit,
    relation: toEventRelation(message),
    request: { ...request, body: parseBody(body) },
  };
}

/** A JSON body is shown as JSON, any other as text. */
function parseBody(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    return body;
  }
}
