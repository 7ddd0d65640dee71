import type { ObservedWorld } from "../../../simulator/checkers/observed-world.ts";
import { DestinationForms } from "../../../simulator/simulation/destination-forms.ts";
import { type Entry, type Hook, Ledger, type Status } from "../../../simulator/simulation/ledger.ts";
import { namespace, notificationName, receivers } from "../../../simulator/simulation/simulated-notification.ts";
import { storyLine } from "../../../simulator/simulation/story-line.ts";
import type { ReceivedRequest } from "../../../simulator/world/receiver.ts";
import { limits } from "../../../src/core/limits.ts";
import type { ChaosWorld } from "./chaos-world.ts";
import { messageStartMs } from "./message-start.ts";

/**
 * The total delay of API server, watch and request on a busy machine. When a message arrives, the product's view of the
 * clusters may be this old. Measured with eight busy processes per core: all of 360 successes and 220 webhooks were still true
 * of the clusters on arrival.
 */
const lateMs = 2_000;

/** The receivers' records as the simulation's checkers read them, now. */
export function observe(world: ChaosWorld, startsMs: readonly number[]): ObservedWorld {
  const nowMs = Date.now();
  const ledger = new Ledger();
  for (const ms of startsMs) ledger.add({ kind: "look", ms, sinceMs: ms, process: 0, why: "start", notification: "" });
  const { board, log, chat } = world.receivers;
  const hooks = [...board.requests, ...chat.requests].map((it) => hookOf(it, receivers.latest));
  hooks.push(...log.requests.map((it) => hookOf(it, receivers.every)));
  for (const entry of [...world.acts.entries, ...world.saves, ...hooks, ...statuses(world)].toSorted((a, b) => a.ms - b.ms))
    ledger.add(entry);
  return {
    nowMs,
    ledger,
    gitHub: { latestStatuses: () => latest(statuses(world)), made: () => [], comments: () => comments(world), trespasses: [] },
    fleet: world.fleet,
    stages: new Map(),
    truth: world.truth,
    wanted: world.wanted,
    // A wait for a response cannot begin before the process that sends the query has started.
    questions: { wasUnknowable: ({ forMs }, [, toMs]) => toMs - Math.min(...startsMs) >= forMs },
    gitRepos: world.gitRepos,
    find(name) {
      const found = world.gitRepos.find((it) => it.name === name);
      if (found === undefined) throw new Error(`no GitRepo "${name}" in this world`);
      return found;
    },
    objects: { uidOf: (name) => world.mirrored.uidOf(namespace, name) },
    marksMore: false,
    isDivided: false,
    isGrouped: false,
    isByApp: false,
    shards: [""],
    given: new Map(),
    notification: {
      name: notificationName,
      isThere: true,
      isChanged: false,
      selects: () => true,
      forms: new DestinationForms(),
      webhooks: Object.keys(world.receivers),
      maxHoldMs: 600_000,
      silencesOf: () => [],
      orderAtFirst: (destination) => (destination === "log" ? "every" : "latest"),
    },
    team: null,
    isDisturbed: false,
    pollingIntervalMs: world.pollingIntervalMs,
    skewMs: 0,
    staleMaxMs: lateMs,
    // The clusters are never changed by hand.
    unseenMs: 0,
  };
}

/** The events of a GitRepo, one per line, for debugging a failed test. */
export function storyOf(world: ObservedWorld, gitRepo: string): string {
  const { ledger } = world;
  const { repository } = world.find(gitRepo);
  const entries = [...ledger.of("told"), ...ledger.of("look"), ...ledger.of("hook"), ...ledger.of("status")];
  const lines = entries.toSorted((a, b) => a.ms - b.ms).map((it) => ({ it, line: storyLine(it) ?? "" }));
  const isOfIt = ({ it, line }: { it: Entry; line: string }) =>
    it.kind === "look" || [gitRepo, repository.name].some((name) => line.includes(name));
  return lines
    .filter(isOfIt)
    .map(({ line }) => line)
    .join("\n");
}

function hookOf({ atMs, headers, body, status }: ReceivedRequest, receiver: string): Hook {
  return {
    kind: "hook",
    // The sender is unknown here. The relays record it, and `oneSender` checks it.
    process: 0,
    isLate: false,
    ms: atMs,
    sinceMs: atMs - lateMs,
    receiver,
    isMoved: false,
    stream: headers["signalman-stream"] ?? "",
    sequence: Number(headers["signalman-sequence"]),
    id: headers["webhook-id"] ?? "",
    body,
    isTaken: status >= 200 && status < 300,
  };
}

/** Every status that was ever posted, oldest first. */
function statuses({ stage, repositories, ended }: ChaosWorld): Status[] {
  const all = repositories.flatMap(({ name }) => {
    const hosted = stage.github.repository(`acme/${name}`);
    const heads = new Set(hosted.pullRequests().map((it) => it.headSha));
    return hosted.statuses.shas().flatMap((sha) =>
      hosted.statuses.list(sha).map((it) => {
        const description = it.description ?? "";
        return { ...it, repository: name, description, isFollowing: heads.has(sha) || namesAnotherCommit.test(description) };
      }),
    );
  });
  const { requests } = stage.github;
  const posted = all.toSorted((a, b) => a.id - b.id);
  const writes = requests.filter((it) => it.method !== "GET").map(({ atMs }) => ({ atMs, holdsMs: lateMs }));
  // A send also reads statuses, and waits for such a read as long as for a write.
  const unanswered = requests
    .filter((it) => !ended.has(it) && (it.method !== "GET" || /\/status(?:es)?\b/.test(it.path)))
    .map(({ atMs }) => ({ atMs, holdsMs: limits.gitHubRequestMs + lateMs }));
  return posted.map((it) => {
    const { repository, sha, context, state, description, createdMs } = it;
    const sinceMs = messageStartMs(it, { posted, writes, unanswered }) - lateMs;
    const told = { repository, sha, context, state, description };
    return { kind: "status", process: 0, isLate: false, ms: createdMs, sinceMs, ...told, place: 0, page: "" };
  });
}

const namesAnotherCommit = /^(?:Deployed (?:with|before) |Replaced by |Rollout failed; |\w+, which contains )/;

function latest(posted: readonly Status[]): readonly Status[] {
  return [...new Map(posted.map((it) => [`${it.repository} ${it.sha} ${it.context}`, it])).values()];
}

function comments({ stage, repositories }: ChaosWorld) {
  return repositories.flatMap(({ name }) => {
    const hosted = stage.github.repository(`acme/${name}`);
    return hosted.pullRequests().map(({ number }) => ({
      repository: name,
      number,
      bodies: stage.github.comments(`acme/${name}`, number).map(({ body }) => body),
    }));
  });
}
