import { noError } from "../../src/core/fleet/errors/read-error.ts";
import type { CoreState } from "../../src/core/state/core-state.ts";
import type { BundleDeploymentRecord } from "../../src/core/fleet/bundle-record.ts";
import type { FleetChange, FleetRecord, GitRepoRecord } from "../../src/core/fleet/record.ts";
import type { Send } from "../../src/core/delivery/stream/effect.ts";
import { isGroupStream } from "../../src/core/group/repository-group.ts";
import type { EventType } from "../../src/core/notification/rule.ts";
import { isSha } from "../../src/core/verdict/ready-rule/is-confirmed.ts";
import { HttpError } from "../../src/http/http-error.ts";
import { byAppSabotages } from "./by-app-sabotages.ts";
import { everySabotages } from "./every-sabotages.ts";
import { gateSabotages } from "./gate-sabotages.ts";
import { gitHubSabotages } from "./github-sabotages.ts";
import { gitSabotages } from "./git-sabotages.ts";
import { leaseSabotages } from "./lease-sabotages.ts";
import { receiverSabotages } from "./receiver-sabotages.ts";
import { shardSabotages } from "./shard-sabotages.ts";
import { storeSabotages } from "./store-sabotages.ts";
import { eachTurn, type Sabotage, sabotage, withTiming } from "./sabotage.ts";
import type { Seams } from "./seams.ts";
import { changeStream } from "../../src/core/delivery/stream/change.ts";

/** By the name that `npm run simulate -- --sabotage NAME` takes. */
export const sabotages: Readonly<Record<string, Sabotage>> = {
  ...storeSabotages,
  ...byAppSabotages,
  "acknowledged-alone": sabotage("a commit is compared only with the acknowledged position", {
    clock: (clock, state) => eachTurn(clock, state, forgetPossible),
  }),
  "streams-never-forgotten": sabotage("the streams of a deleted GitRepo are kept for ever", {
    clock: (clock, state) => eachTurn(clock, state, keepRemoved),
  }),
  "each-cluster-told": sabotage("a pending status is rewritten at once for each cluster", {
    clock: (clock, state) => eachTurn(clock, state, forgetLastSent),
  }),
  "waiting-forgotten": sabotage("under `every`, `previousCommit` comes from the last delivered message, not the previous one", {
    clock: (clock, state) => eachTurn(clock, state, forgetWaiting),
  }),
  "refusals-tried-again": sabotage("a permanently refused request is retried after a minute", {
    clock: (clock, state) => eachTurn(clock, state, (damaged) => unparkSoon(damaged, clock.now() + 60_000)),
  }),
  "core-throws": sabotage("judging a GitRepo that has a commit throws an error", {
    fleet: onRecords((it) => (it.kind === "GitRepo" && it.commit !== "" ? unjudgeable(it) : it)),
  }),
  "targets-exchanged": sabotage("the clusters of two targets are swapped", {
    fleet: onRecords((it) => {
      const { stage = "" } = it.kind === "Cluster" ? it.labels : {};
      return it.kind === "Cluster" && stage !== "" ? { ...it, labels: { stage: stage === "prod" ? "dev" : "prod" } } : it;
    }),
  }),
  "failed-polls-believed": sabotage("a failed poll counts as confirming the commit", {
    fleet: onRecords((it) => (it.kind === "GitRepo" ? { ...it, gitPolling: null } : it)),
  }),
  "settle-ignored": sabotage("a success is reported at once", { notification: withTiming({ settle: "0s" }) }),
  "suspension-ignored": sabotage("a suspended Notification is treated as active", { notification: withSpec({ suspend: false }) }),
  "annotation-ignored": sabotage("a muted GitRepo is still reported", {
    fleet: onRecords((it) => (it.kind === "GitRepo" ? { ...it, suspended: false } : it)),
  }),
  "selection-ignored": sabotage("every Notification selects every GitRepo", { notification: withSpec({ gitRepos: {} }) }),
  "former-context-forgotten": sabotage("a status stays pending under its former context when the context changes", {
    clock: (clock, state) => eachTurn(clock, state, forgetMarkNames),
  }),
  "removal-ignored": sabotage("a destination stays active after it is removed from its Notification", {
    notification: withAll(),
  }),
  "cluster-applied-ignored": sabotage("a BundleDeployment counts as applied before its cluster applies it (rule C)", {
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
  "health-ignored": sabotage("unready resources count as ready (rule C)", {
    fleet: onDeployments((it) => ({
      ...it,
      isReady: true,
      resourceMessage: noError,
      ready: it.ready && { ...it.ready, status: "True" },
    })),
  }),
  "partitions-ignored": sabotage("a cluster that Fleet has not handed the new options counts as having them (rule C)", {
    fleet: onRecords((it) => (it.kind === "Bundle" ? { ...it, heldBack: null } : it)),
  }),
  "options-change-nothing": sabotage("a commit of options alone is reported as no change", {
    fleet: onDeployments((it) => withIds(it, (id) => id.replace(/:.*/, ":"))),
  }),
  "every-commit-changes": sabotage("a commit is reported as deployed in a target that it does not change", {
    fleet: onDeployments((it) => withIds(it, (id) => id && `${id}${it.commit}`)),
  }),
  "drift-ignored": sabotage("drifted resources count as matching the commit (rule C)", {
    fleet: onDeployments((it) => ({ ...it, nonModified: true, ready: it.ready && { ...it.ready, status: "True" } })),
  }),
  "job-ignored": sabotage("a Job counts as complete, whatever its result (rule A)", {
    fleet: onRecords((it) => {
      if (it.kind === "GitRepo") return { ...it, gitJobStatus: "Current", stalled: null };
      return it.kind === "Job" ? { ...it, outcome: "complete" } : it;
    }),
  }),
  "new-id-on-retry": sabotage("every attempt of a webhook has an id of its own", {
    io: (io) => ({ ...io, http: renaming(io.http) }),
  }),
  "stale-retry": sabotage("a failed message is retried after a later one was accepted", {
    io: (io, send) => ({ ...io, http: keepingStale(io.http, send) }),
  }),
  "lost-answer-believed": sabotage("a webhook whose connection failed counts as delivered", {
    io: (io) => ({ ...io, http: trusting(io.http) }),
  }),
  "bundle-failure-swallowed": sabotage("BundleFailed is silently dropped", {
    io: (io) => ({ ...io, http: onType("BundleFailed", io.http, () => null) }),
  }),
  "bundle-failure-reversed": sabotage("BundleFailed is sent as BundleDeployed", {
    io: (io) => ({ ...io, http: onType("BundleFailed", io.http, (body) => body.replaceAll("BundleFailed", "BundleDeployed")) }),
  }),
  "offline-ignored": sabotage("every agent is treated as if it had just checked in", {
    fleet: onRecords((it) => (it.kind === "Cluster" ? { ...it, lastSeenMs: Infinity } : it)),
  }),
  "offline-too-early": sabotage("a cluster counts as offline ten minutes too early", {
    fleet: onRecords((it) => (it.kind === "Cluster" ? { ...it, lastSeenMs: it.lastSeenMs - 600_000 } : it)),
  }),
  "allowance-assumed": sabotage("a success leaves out more offline clusters than the Notification allows", {
    notification: withSpec({ maxOffline: 2 }),
  }),
  "online-swallowed": sabotage("ClusterOnline is silently dropped", {
    io: (io) => ({ ...io, http: onType("ClusterOnline", io.http, () => null) }),
  }),
  "tag-answered-once": sabotage("a GitRepo that is pinned to a tag shows its first commit for ever", {
    fleet: firstOfTag(),
  }),
  ...gitSabotages,
  ...leaseSabotages,
  ...shardSabotages,
  ...gitHubSabotages,
  ...receiverSabotages,
  ...everySabotages,
  ...gateSabotages,
};

function withSpec(fields: object): Seams["notification"] {
  return (object) => {
    const { spec, ...rest } = object as { spec: object };
    return { ...rest, spec: { ...spec, ...fields } };
  };
}

/** Keeps every destination that a Notification has had since it was created. */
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

/** Skips groups, because a group has a different name on each branch, whatever its destination says. */
function forgetMarkNames(state: CoreState): void {
  for (const stream of state.delivery.streams.values())
    if (!isGroupStream(stream.identity)) changeStream(stream, { markName: "" });
}

function forgetPossible(state: CoreState): void {
  for (const stream of state.delivery.streams.values())
    if (stream.head.phase !== "storing") changeStream(stream, { possible: [] });
}

function forgetWaiting({ delivery }: CoreState): void {
  for (const stream of delivery.streams.values()) {
    const { acknowledged, queue } = stream;
    const previousCommit = acknowledged?.commit ?? "";
    // Replace only messages behind the queue head, which have not been sent yet. Do not replace them again in the next turn.
    for (const [index, it] of queue.entries())
      if (index > 0 && it.previousCommit !== previousCommit)
        changeStream(stream, { queue: stream.queue.with(index, { ...it, previousCommit }) });
  }
}

function unparkSoon({ delivery }: CoreState, latestMs: number): void {
  for (const stream of delivery.streams.values())
    if (stream.head.phase === "parked" && stream.head.notBeforeMs > latestMs)
      changeStream(stream, { head: { ...stream.head, notBeforeMs: latestMs } });
}

/** Throws on access to a field that only the evaluation reads. */
function unjudgeable(record: GitRepoRecord): GitRepoRecord {
  return Object.defineProperty({ ...record }, "pollingCommit", {
    get: () => {
      throw new Error("by sabotage");
    },
  });
}

function forgetLastSent({ delivery }: CoreState): void {
  for (const stream of delivery.streams.values()) changeStream(stream, { lastSentMs: 0 });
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

function withIds(record: BundleDeploymentRecord, change: (id: string) => string): BundleDeploymentRecord {
  return {
    ...record,
    deploymentId: change(record.deploymentId),
    stagedDeploymentId: change(record.stagedDeploymentId),
    appliedDeploymentId: change(record.appliedDeploymentId),
  };
}

/** Gives each Bundle and BundleDeployment the commit that its GitRepo shows when the change arrives. */
function labelled(): Seams["fleet"] {
  const commits = new Map<string, string>();
  return onRecords((record) => {
    if (record.kind === "GitRepo") commits.set(record.name, record.commit);
    if (record.kind !== "Bundle" && record.kind !== "BundleDeployment") return record;
    return { ...record, commit: commits.get(record.gitRepoName) ?? record.commit };
  });
}

/** Makes a GitRepo that is pinned to a tag keep the first commit that it showed for that tag. */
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

/** Changes the webhook bodies of one event type. If `change` returns null, the request is dropped. */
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
