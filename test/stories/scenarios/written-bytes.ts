import { noSeams, type Seams } from "../../../simulator/simulation/seams.ts";
import { namespace } from "../../../simulator/simulation/simulated-notification.ts";
import { SimulatedWorld } from "../../../simulator/simulation/simulated-world.ts";
import type { DeliveryDocument } from "../../../src/core/delivery/stream/delivery-document.ts";
import { Commits } from "./commits.ts";
import { optionsOf } from "./options-of.ts";
import { parseScenario } from "./scenario.ts";
import { settingOf } from "./scenario-setting.ts";
import { ScriptedFaults } from "./scripted-faults.ts";
import { WrittenAnew } from "./written-anew.ts";

export const apps = ["web", "pay", "cart", "mail"] as const;
const pauseMs = 120_000;

export type Writes = readonly DeliveryDocument[];

export interface Merges {
  readonly count: number;
  readonly unchanged: "skip" | "report";
  /** The folder that a merge changes. */
  readonly folderOf: (index: number) => string;
}

/** Merges pull requests into a repository of four GitRepos with a status and a comment. Returns the writes after each merge. */
export async function writesOf({ count, unchanged, folderOf }: Merges): Promise<readonly Writes[]> {
  const written: DeliveryDocument[] = [];
  const store: Seams["store"] = (inner) => ({
    ...inner,
    save(document, signal) {
      written.push(document);
      return inner.save(document, signal);
    },
  });
  const anew = new WrittenAnew();
  for (const name of ["status", "pr"]) anew.destinations.set(name, { unchanged });
  const { setting } = parseScenario([...apps.map((it) => `gitrepo ${it} shop ${it}`), "destinations status pr"].join("\n"));
  const seams = { ...noSeams, store, notification: (object: unknown) => anew.apply(object) };
  const world = new SimulatedWorld({ seed: 1, seams, setting: settingOf(setting, new ScriptedFaults()) });
  world.lookAtTruth = () => {};
  const commits = new Commits(world);
  commits.push("first", optionsOf(["at", apps.join(",")]));
  for (const gitRepo of world.gitRepos) {
    gitRepo.isThere = true;
    world.fleet.addGitRepo({ namespace, name: gitRepo.name, repo: gitRepo.repository.url, paths: [gitRepo.name] });
  }
  await world.advance(world.nowMs + pauseMs);
  await world.start();
  await world.advance(world.nowMs + pauseMs);
  written.length = 0;
  const writes: DeliveryDocument[][] = [];
  for (let index = 0; index < count; index += 1) {
    commits.merge(`m${index}`, optionsOf(["as", String(index + 1), "at", folderOf(index)]));
    await world.advance(world.nowMs + pauseMs);
    writes.push(written.splice(0));
  }
  for (const { process } of world.shards) process?.engine.stop();
  return writes;
}
