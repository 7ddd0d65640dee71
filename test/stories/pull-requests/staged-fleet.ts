import { Fleet, type FleetOptions } from "../../../simulator/world/fleet.ts";
import type { FleetObjects } from "../../../simulator/world/fleet-objects.ts";
import type { Team } from "./team.ts";

export const namespace = "fleet-default";
export const clusters = ["c1", "c2"] as const;

/** Simulates `disablePolling`: the simulated Fleet then polls only when a GitRepo is created or changed, as the real one does. */
export const neverMs = 86_400_000;

type Served = Pick<Team, "host" | "heads" | "tags" | "trees">;

/** A Fleet that fetches from the teams' repositories, and records each commit whose files a cluster ran. */
export class StagedFleet extends Fleet {
  readonly #teams: Map<string, Served>;
  readonly #ran = new Map<string, Set<string>>();
  #revision = "";

  constructor({ objects, ...options }: Omit<FleetOptions, "git">) {
    const teams = new Map<string, Served>();
    const git: FleetOptions["git"] = {
      head: (url, branch) => teams.get(url)?.heads.get(branch) ?? null,
      tag: (url, name) => teams.get(url)?.tags.get(name) ?? null,
      tree: (url, sha) => teams.get(url)?.trees.get(sha) ?? null,
    };
    super({ ...options, git, objects: withDisabledPolling(objects) });
    this.#teams = teams;
    for (const name of clusters) this.addCluster({ name });
  }

  serve(team: Served): void {
    this.#teams.set(team.host.url, team);
  }

  ran(gitRepo: string): readonly string[] {
    return [...(this.#ran.get(gitRepo) ?? [])];
  }

  override advance(toMs: number): void {
    while (this.nextMs <= toMs) {
      super.advance(this.nextMs);
      if (this.liveRevision !== this.#revision) this.#remember();
    }
    super.advance(toMs);
  }

  #remember(): void {
    this.#revision = this.liveRevision;
    for (const name of this.gitRepoNames) {
      const present = clusters.filter((it) => this.clusterNames.includes(it));
      const live = present.flatMap((cluster) => [...this.runs(cluster, name).values()]);
      this.#ran.set(name, new Set([...this.ran(name), ...live.map((it) => it.sha)]));
    }
  }
}

function withDisabledPolling(objects: FleetObjects): FleetObjects {
  return {
    put(kind, object) {
      const { pollingInterval, ...spec } = (object.spec ?? {}) as { pollingInterval?: string };
      const isOff = pollingInterval === `${neverMs / 1_000}s`;
      return objects.put(kind, isOff ? { ...object, spec: { ...spec, disablePolling: true } } : object);
    },
    putStatus: (kind, identity, status) => objects.putStatus(kind, identity, status),
    remove: (kind, identity) => objects.remove(kind, identity),
  };
}
