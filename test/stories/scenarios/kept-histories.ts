import type { Seams } from "../../../simulator/simulation/seams.ts";
import { toHistoryName } from "../../../src/core/history/stored-history.ts";
import { buildGitRepoApps } from "../../../src/core/history/queries/apps.ts";
import { findHistoryChanges } from "../../../src/core/history/queries/find-changes.ts";
import { listStageGaps } from "../../../src/core/history/queries/stage-gaps.ts";
import { locateChangeInStages } from "../../../src/core/history/queries/locate-change.ts";
import type { PastRollout, RolloutHistory } from "../../../src/core/history/rollout-history.ts";
import { fromHistoryObject, toHistoryObject } from "../../../src/kubernetes/rollout-history-object.ts";
import type { HistoryStore } from "../../../src/ports/ports.ts";

/** The RolloutHistories of a scenario, as JSON. They outlive every process. */
export class KeptHistories {
  /** The JSON of each object, by its name. */
  readonly objects = new Map<string, string>();
  /** The writes of histories, and of the Deliveries of the destination `history`, since they were last printed. */
  #writes = 0;

  readonly store: HistoryStore = {
    update: async (place, change) => {
      const key = keyOf(place);
      const kept = change(this.#read(key));
      if (kept === null) return;
      this.#writes += 1;
      this.objects.set(key, JSON.stringify(toHistoryObject(kept)));
    },
  };

  readonly seams: Pick<Seams, "io" | "store"> = {
    io: (io) => ({ ...io, histories: this.store }),
    store: (store) => ({
      ...store,
      save: (document, signal) => {
        if (document.spec.destination === "history") this.#writes += 1;
        return store.save(document, signal);
      },
    }),
  };

  /** Restores an object that an earlier process stored. */
  restore(json: string): void {
    const { history } = fromHistoryObject(JSON.parse(json))!;
    this.objects.set(keyOf(history), json);
  }

  get all(): readonly RolloutHistory[] {
    return [...this.objects.keys()].map((key) => this.#read(key)!.history);
  }

  /** Each history, and below it its rollouts. Times count from `startMs`. */
  lines(startMs: number): readonly string[] {
    const time = (ms: number) => {
      const seconds = Math.floor((ms - startMs) / 1_000);
      return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
    };
    return [...this.objects.keys()].sort().flatMap((key) => {
      const { history } = this.#read(key)!;
      return [`${toHistoryName(history)}: ${headOf(history, time)}`, ...history.rollouts.map((it) => `  ${lineOf(it, time)}`)];
    });
  }

  /** What `status --pull-request` shows for each stage, and what `status` shows as missing from a stage. */
  whereabouts(numbers: readonly string[]): readonly string[] {
    const histories = this.all;
    const apps = buildGitRepoApps(histories);
    const places = numbers.map((number) => {
      const changes = findHistoryChanges(histories, { number: Number(number), repository: "" });
      const found = changes.flatMap((change) => apps.flatMap((app) => locateChangeInStages(app, change)));
      return `#${number}: ${joined(found.map((it) => `${toHistoryName(it.stage.history)} ${it.unknownReason ?? it.state}`)) || "not known"}`;
    });
    const lacking = apps.flatMap(listStageGaps).filter((it) => it.changes.length > 0);
    return [
      ...places,
      ...lacking.map(
        (it) =>
          `${it.to.name} lacks ${it.changes.map(({ number, commit }) => (number === undefined ? commit : `#${number}`)).join(" ")}`,
      ),
    ];
  }

  takeWrites(): number {
    const writes = this.#writes;
    this.#writes = 0;
    return writes;
  }

  #read(key: string) {
    const json = this.objects.get(key);
    return json === undefined ? null : fromHistoryObject(JSON.parse(json));
  }
}

type Time = (ms: number) => string;

function headOf({ current, running, gate, knownSinceMs }: RolloutHistory, time: Time): string {
  const { commit, state, clusters, sinceMs } = current;
  return joined([
    `${commit} ${state} ${clusters.ready}/${clusters.total} since ${time(sinceMs)}`,
    running && `runs ${running.commit} since ${time(running.sinceMs)}`,
    gate && `gate of ${gate.commit} ${gate.state}${gate.opensAtMs === undefined ? "" : ` until ${time(gate.opensAtMs)}`}`,
    `known since ${time(knownSinceMs)}`,
  ]);
}

function lineOf(rollout: PastRollout, time: Time): string {
  const { commit, outcome, startedMs, endedMs, deployedMs, removedMs, failure, changes, lastChange } = rollout;
  return joined([
    `${commit} ${outcome} ${time(startedMs)}-${endedMs === undefined ? "" : time(endedMs)}`,
    rollout.wasFound && "found",
    deployedMs !== undefined && deployedMs !== endedMs && `deployed ${time(deployedMs)}`,
    removedMs !== undefined && `removed ${time(removedMs)}`,
    rollout.rolledBackFrom && `back from ${rollout.rolledBackFrom}`,
    ...rollout.pullRequests.map((it) => `+#${it.number}`),
    ...rollout.takenAway.map((it) => `-#${it.number} by ${it.by}`),
    ...(rollout.pushes ?? []).map((it) => `+${it.commit}`),
    ...(rollout.pushesTakenAway ?? []).map((it) => `-${it.commit} by ${it.by}`),
    lastChange && `last ${lastChange.number === undefined ? lastChange.commit : `#${lastChange.number}`}`,
    rollout.mayLackPullRequests && "may lack some",
    changes?.changed.map((it) => it.name).join(" "),
    failure &&
      `failing ${time(failure.sinceMs)}-${failure.untilMs === undefined ? "" : time(failure.untilMs)}: ${failure.cause.slice(0, 30)}`,
  ]);
}

function joined(parts: readonly (string | false | undefined)[]): string {
  return parts.filter(Boolean).join(", ");
}

/** Two workspaces can each have a GitRepo of the same name. */
function keyOf(place: Pick<RolloutHistory, "namespace" | "gitRepo" | "target">): string {
  return `${toHistoryName(place)} ${place.namespace}`;
}
