import { expect, test } from "vitest";
import { pendings } from "../../../simulator/checkers/pendings.ts";
import { toldEvent } from "../../../simulator/checkers/told-event.ts";
import { truth } from "../../../simulator/checkers/truth.ts";
import { Dice } from "../../../simulator/simulation/dice.ts";
import { illnessStory } from "../../../simulator/simulation/illness-story.ts";
import { play } from "../../../simulator/simulation/play.ts";
import { noSeams } from "../../../simulator/simulation/seams.ts";
import type { SimulatedWorld } from "../../../simulator/simulation/simulated-world.ts";
import { hostEvents } from "../../../src/core/destination/event-types.ts";
import { eventTypes } from "../../../src/core/event-schema/event-types.ts";
import type { DestinationSpec } from "../../../src/core/notification/schema/destination-spec.ts";
import { isNight } from "../../night.ts";

/** Few worlds have a failure that lasts until it is reported and then recovers. Only those exercise a filter. */
const seeds = Array.from({ length: isNight ? 600 : 200 }, (_, index) => index + 1).filter(
  (seed) => illnessStory(seed, 0).length > 0,
);

/** Runs a random world, including faults, with some fields of each destination replaced. */
async function playWith(seed: number, fieldsOf: (it: DestinationSpec) => Partial<DestinationSpec>): Promise<SimulatedWorld> {
  const notification = (object: unknown) => {
    const { spec, ...rest } = object as { spec: { destinations: readonly DestinationSpec[] } };
    return { ...rest, spec: { ...spec, destinations: spec.destinations.map((it) => ({ ...it, ...fieldsOf(it) })) } };
  };
  return await play({ seed, seams: { ...noSeams, notification } });
}

test.each(seeds)("in world %i, receivers cannot distinguish a filter by `when` from one by `events`", async (seed) => {
  const all = ({ github, events }: DestinationSpec) => events ?? (github === undefined ? eventTypes : hostEvents);
  const some = (destination: DestinationSpec) => {
    const dice = new Dice(seed).fork(destination.name);
    const certain = dice.pick(all(destination));
    return all(destination).filter((it) => it === certain || dice.chance(0.5));
  };
  const received = ({ ledger }: SimulatedWorld) => [...ledger.of("hook"), ...ledger.of("status"), ...ledger.of("comment")];
  const byEvents = await playWith(seed, (it) => ({ events: some(it) }));
  const byWhen = await playWith(seed, (it) => ({ events: all(it), when: `type in ${JSON.stringify(some(it))}` }));
  expect(received(byWhen)).toEqual(received(byEvents));
});

test.each(seeds)("in world %i, `unchanged: skip` leaves nothing pending and reports nothing false", async (seed) => {
  const world = await playWith(seed, () => ({ unchanged: "skip" }));
  expect([...pendings(world), ...truth(world)]).toEqual([]);
});

const pagers = {
  GitRepo: ["GitRepoReady", "GitRepoFailed", "GitRepoRolledBack", "GitRepoDegraded", "GitRepoRemoved"],
  App: ["AppFailed", "AppRecovered", "AppRemoved"],
} as const;
const paged = seeds.flatMap((seed) => (["GitRepo", "App"] as const).map((kind) => [seed, kind] as const));

test.each(paged)("in world %i, an alert of %s events stays open only if its GitRepo is not running", async (seed, kind) => {
  const events = pagers[kind];
  const world = await playWith(seed, ({ name }) =>
    name === "chat" ? { events, when: "rollout.failure != null || endsFailure" } : {},
  );
  const { notification, ledger, nowMs } = world;
  const hooks = ledger.of("hook").filter((it) => it.isTaken && it.stream.includes(`${notification.name}/chat:`));
  const last = new Map(hooks.toSorted((a, b) => a.sequence - b.sequence).map((it) => [it.stream, it]));
  const open = [...last.values()].map((it) => toldEvent(it)).filter(({ type }) => /Failed|Degraded/.test(type));
  const needless = open.filter(({ gitRepo: name }) => {
    const gitRepo = world.find(name);
    const { tree } = gitRepo.repository.commit(gitRepo.repository.wanted(gitRepo));
    return !gitRepo.isThere || world.truth.wasTrue({ gitRepo: name, tree }, [nowMs, nowMs]);
  });
  expect(notification.isThere && notification.forms.now("chat").isThere ? needless : []).toEqual([]);
});
