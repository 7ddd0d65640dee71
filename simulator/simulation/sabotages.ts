import type { CoreState } from "../../src/core/state/core-state.ts";
import type { BundleDeploymentRecord, FleetChange, FleetRecord, GitRepoRecord } from "../../src/core/fleet/record.ts";
import type { Send } from "../../src/core/delivery/stream/effect.ts";
import { isOfGroup } from "../../src/core/group/repository-group.ts";
import type { EventType } from "../../src/core/notification/rule.ts";
import { isSha } from "../../src/core/rollout/is-confirmed.ts";
import { HttpError } from "../../src/http/http-error.ts";
import { everySabotages } from "./every-sabotages.ts";
import { gitHubSabotages } from "./git-hub-sabotages.ts";
import { historySabotages } from "./history-sabotages.ts";
import { leaseSabotages } from "./lease-sabotages.ts";
import { receiverSabotages } from "./receiver-sabotages.ts";
import { shardSabotages } from "./shard-sabotages.ts";
import { storeSabotages } from "./store-sabotages.ts";
import { eachTurn, type Sabotage, sabotage, withTiming } from "./sabotage.ts";
import type { Seams } from "./seams.ts";

/** By the name that `npm run simulate -- --sabotage NAME` takes. */
export const sabotages: Readonly<Record<string, Sabotage>> = {
  ...storeSabotages,
  "acknowledged-alone": sabotage("a commit is compared with the acknowledged cursor alone", {
    clock: (clock, state) => eachTurn(clock, state, forgetPossible),
  }),
  "streams-never-forgotten": sabotage("what was told of a GitRepo that is gone is remembered for ever", {
    clock: (clock, state) => eachTurn(clock, state, keepRemoved),
  }),
  "each-cluster-told": sabotage("a pending status follows each cluster at once", {
    clock: (clock, state) => eachTurn(clock, state, forgetLastSent),
  }),
  "waiting-forgotten": sabotage(
    "what waits under `every` is said to go on from what had arrived, not from the message before it",
    {
      clock: (clock, state) => eachTurn(clock, state, forgetWaiting),
    },
  ),
  "refusals-tried-again": sabotage("what was refused for good is tried again after a minute", {
    clock: (clock, state) => eachTurn(clock, state, (damaged) => unparkSoon(damaged, clock.now() + 60_000)),
  }),
  "core-throws": sabotage("the judgement throws at a GitRepo that has a commit", {
    fleet: onRecords((it) => (it.kind === "GitRepo" && it.commit !== "" ? unjudgeable(it) : it)),
  }),
  "targets-exchanged": sabotage("the clusters of one target are taken for those of another one", {
    fleet: onRecords((it) => {
      const { stage = "" } = it.kind === "Cluster" ? it.labels : {};
      return it.kind === "Cluster" && stage !== "" ? { ...it, labels: { stage: stage === "prod" ? "dev" : "prod" } } : it;
    }),
  }),
  "failed-polls-believed": sabotage("a poll that failed is taken for one that has seen the commit", {
    fleet: onRecords((it) => (it.kind === "GitRepo" ? { ...it, gitPolling: null } : it)),
  }),
  "settle-ignored": sabotage("a success is said at once", { notification: withTiming({ settle: "0s" }) }),
  "suspension-ignored": sabotage("a Notification that is suspended is taken for one in force", { notification: inForce }),
  "annotation-ignored": sabotage("a GitRepo that is muted is taken for one that is to be heard", {
    fleet: onRecords((it) => (it.kind === "GitRepo" ? { ...it, suspended: false } : it)),
  }),
  "selection-ignored": sabotage("a Notification is taken for one about every GitRepo", { notification: aboutAll }),
  "former-context-forgotten": sabotage(
    "where a status stands is forgotten: what is pending there is left when its context changes",
    {
      clock: (clock, state) => eachTurn(clock, state, forgetMarkNames),
    },
  ),
  "removal-ignored": sabotage("a destination that is taken out of its Notification is taken for one that is there", {
    notification: withAll(),
  }),
  "cluster-applied-ignored": sabotage("what a cluster is to apply is taken for applied (rule C)", {
    fleet: onDeployments((it) => ({
      ...it,
      appliedDeploymentId: it.deploymentId,
      isReady: true,
      nonModified: true,
      ready: null,
    })),
  }),
  "cluster-commit-ignored": sabotage("a BundleDeployment of any commit counts for the current one (rule C)", {
    fleet: labelled(),
  }),
  // Either of the two rules alone denies it: both have to be broken.
  "health-ignored": sabotage("what is not ready counts as ready, on each cluster and in the Bundle's sums (rules B and C)", {
    fleet: onRecords((it) => {
      if (it.kind === "Bundle") return { ...it, unavailablePartitions: 0, partitionsUnavailable: 0 };
      if (it.kind !== "BundleDeployment") return it;
      return { ...it, isReady: true, resourceMessage: "", ready: it.ready && { ...it.ready, status: "True" } };
    }),
  }),
  "drift-ignored": sabotage("live resources that differ count as those of the commit (rule C)", {
    fleet: onDeployments((it) => ({ ...it, nonModified: true, ready: it.ready && { ...it.ready, status: "True" } })),
  }),
  "job-ignored": sabotage("a Job counts as complete, whatever became of it (rule A)", {
    fleet: onRecords((it) => {
      if (it.kind === "GitRepo") return { ...it, gitJobStatus: "Current", stalled: null };
      return it.kind === "Job" ? { ...it, outcome: "complete" } : it;
    }),
  }),
  "new-id-on-retry": sabotage("every attempt of a webhook has an id of its own", {
    io: (io) => ({ ...io, http: renaming(io.http) }),
  }),
  "stale-retry": sabotage("a message that failed is tried again after a later one was taken", {
    io: (io, send) => ({ ...io, http: keepingStale(io.http, send) }),
  }),
  "lost-answer-believed": sabotage("a webhook that could not be connected is taken for delivered", {
    io: (io) => ({ ...io, http: trusting(io.http) }),
  }),
  "bundle-failure-swallowed": sabotage("that a bundle failed on a cluster is said to be told, and is not", {
    io: (io) => ({ ...io, http: onType("BundleFailed", io.http, () => null) }),
  }),
  "bundle-failure-reversed": sabotage("of a bundle that failed on a cluster it is told that it was deployed", {
    io: (io) => ({ ...io, http: onType("BundleFailed", io.http, (body) => body.replaceAll("BundleFailed", "BundleDeployed")) }),
  }),
  "offline-ignored": sabotage("a cluster's agent is taken for one that has just checked in", {
    fleet: onRecords((it) => (it.kind === "Cluster" ? { ...it, lastSeenMs: Infinity } : it)),
  }),
  "offline-too-early": sabotage("a cluster is taken for offline ten minutes too early", {
    fleet: onRecords((it) => (it.kind === "Cluster" ? { ...it, lastSeenMs: it.lastSeenMs - 600_000 } : it)),
  }),
  "online-swallowed": sabotage("that a cluster came back is said to be told, and is not", {
    io: (io) => ({ ...io, http: onType("ClusterOnline", io.http, () => null) }),
  }),
  "tag-answered-once": sabotage("a GitRepo that is held at a tag is taken to show its first commit for ever", {
    fleet: firstOfTag(),
  }),
  ...historySabotages,
  ...leaseSabotages,
  ...shardSabotages,
  ...gitHubSabotages,
  ...receiverSabotages,
  ...everySabotages,
};

function inForce(object: unknown): unknown {
  const { spec, ...rest } = object as { spec: object };
  return { ...rest, spec: { ...spec, suspend: false } };
}

function aboutAll(object: unknown): unknown {
  const { spec, ...rest } = object as { spec: object };
  return { ...rest, spec: { ...spec, gitRepos: {} } };
}

/** With every destination that it had since it was made. */
function withAll(): Seams["notification"] {
  const known = new Map<string, Map<string, object>>();
  return (object) => {
    const { metadata, spec, ...rest } = object as {
      metadata: { name: string; generation: number };
      spec: { destinations: readonly { name: string }[] };
    };
    const before = metadata.generation === 1 ? undefined : known.get(metadata.name);
    const all = new Map([...(before ?? []), ...spec.destinations.map((it) => [it.name, it] as const)]);
    known.set(metadata.name, all);
    return { ...rest, metadata, spec: { ...spec, destinations: [...all.values()] } };
  };
}

/** Of single GitRepos: a group has another name on each branch, whatever its destination says. */
function forgetMarkNames(state: CoreState): void {
  for (const stream of state.delivery.streams.values()) if (!isOfGroup(stream.identity)) stream.markName = "";
}

function forgetPossible(state: CoreState): void {
  for (const stream of state.delivery.streams.values()) if (stream.head.phase !== "storing") stream.possible = [];
}

function forgetWaiting({ delivery }: CoreState): void {
  for (const { acknowledged, queue } of delivery.streams.values()) {
    const previousCommit = acknowledged?.commit ?? "";
    // Replace only messages behind the head, which have not left yet. Do not replace them again in the next turn.
    for (const [index, it] of queue.entries())
      if (index > 0 && it.previousCommit !== previousCommit) queue[index] = { ...it, previousCommit };
  }
}

function unparkSoon({ delivery }: CoreState, latestMs: number): void {
  for (const { head } of delivery.streams.values())
    if (head.phase === "parked") head.notBeforeMs = Math.min(head.notBeforeMs, latestMs);
}

/** With a field that only the judgement reads. */
function unjudgeable(record: GitRepoRecord): GitRepoRecord {
  return Object.defineProperty({ ...record }, "pollingCommit", {
    get: () => {
      throw new Error("by sabotage");
    },
  });
}

function forgetLastSent({ delivery }: CoreState): void {
  for (const stream of delivery.streams.values()) stream.lastSentMs = 0;
}

function keepRemoved({ delivery: { streams } }: CoreState): void {
  streams.delete = (key) => streams.get(key)?.orphanedFor !== "removed" && Map.prototype.delete.call(streams, key);
}

function onRecords(change: (record: FleetRecord) => FleetRecord): Seams["fleet"] {
  return (it: FleetChange) => (it.kind === "put" ? { kind: "put", record: change(it.record) } : it);
}

function onDeployments(change: (record: BundleDeploymentRecord) => BundleDeploymentRecord): Seams["fleet"] {
  return onRecords((record) => (record.kind === "BundleDeployment" ? change(record) : record));
}

/** Bundles and BundleDeployments carry the commit that their GitRepo shows when they are told. */
function labelled(): Seams["fleet"] {
  const commits = new Map<string, string>();
  return onRecords((record) => {
    if (record.kind === "GitRepo") commits.set(record.name, record.commit);
    if (record.kind !== "Bundle" && record.kind !== "BundleDeployment") return record;
    return { ...record, commit: commits.get(record.gitRepoName) ?? record.commit };
  });
}

/** A GitRepo goes on to show the commit that it showed first while it was held at a tag. */
function firstOfTag(): Seams["fleet"] {
  const commits = new Map<string, string>();
  return onRecords((record) => {
    if (record.kind !== "GitRepo" || record.revision === "" || isSha(record.revision) || record.commit === "") return record;
    const commit = commits.get(record.name + record.revision) ?? record.commit;
    commits.set(record.name + record.revision, commit);
    return { ...record, commit };
  });
}

type Http = ReturnType<Seams["io"]>["http"];

function renaming(http: Http): Http {
  let attempts = 0;
  return async (request, signal) => {
    attempts += 1;
    const id = `${request.headers["webhook-id"] ?? ""}-${attempts}-${request.headers["webhook-timestamp"] ?? ""}`;
    return await http({ ...request, headers: { ...request.headers, "webhook-id": id } }, signal);
  };
}

/** Changes what is told of one type; null: it is not told. */
function onType(type: EventType, http: Http, change: (body: string) => string | null): Http {
  return async (request, signal) => {
    if (!request.body.startsWith(`{"type":"${type}"`)) return await http(request, signal);
    const body = change(request.body);
    return body === null ? { status: 204, headers: {}, body: "" } : await http({ ...request, body }, signal);
  };
}

/** The failed requests, by rule (a rule belongs to one process) and by stream. */
const failed = new WeakMap<object, Map<string, Parameters<Http>[0]>>();

function keepingStale(http: Http, { rule, stream }: Send): Http {
  const kept = failed.get(rule) ?? new Map<string, Parameters<Http>[0]>();
  failed.set(rule, kept);
  return async (request, signal) => {
    const { status } = await http(request, signal).catch((error: unknown) => {
      kept.set(stream, request);
      throw error;
    });
    const stale = kept.get(stream);
    const isLater = stale !== undefined && stale.headers["webhook-id"] !== request.headers["webhook-id"];
    if (status >= 300) kept.set(stream, request);
    else if (isLater) await http(stale, signal).catch(() => {});
    return { status, headers: {}, body: "" };
  };
}

function trusting(http: Http): Http {
  return async (request, signal) => {
    try {
      return await http(request, signal);
    } catch (error) {
      if (error instanceof HttpError) return { status: 204, headers: {}, body: "" };
      throw error;
    }
  };
}
