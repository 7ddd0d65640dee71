import { DeadReceiver } from "../../test/support/samples/dead-receiver.ts";
import { atMost, type Figure, percentile } from "../figure.ts";

/** A round of 250 commits then lasts ten virtual seconds, so it includes one periodic report on Notifications. */
const gapMs = 40;

/** What streams that wait for a dead receiver add to the cost of other messages. */
export const deadReceiver: Figure = {
  name: "dead-receiver",
  title: "Beside a dead receiver",
  run({ isQuick }) {
    // Both sizes fill the Deliveries of the busy GitRepo, so that a write costs the same in both.
    const [few, many] = [40, isQuick ? 100 : 5_000];
    const players = [few, many].map((waiting) => new DeadReceiver(waiting));
    const rounds = Array.from({ length: 9 }, () => players.map((it) => microsEach(it, isQuick ? 10 : 250)));
    const [floor = Number.NaN, value = Number.NaN] = players.map((_, index) =>
      percentile(
        rounds.flatMap((it) => it[index] ?? []),
        0.5,
      ),
    );
    return Promise.resolve({
      setting: `the core alone, 25 commits a virtual second, median of 9 paired rounds; the floor has ${few} waiting streams`,
      measures: [
        {
          what: `CPU a message while ${many.toLocaleString("en-US")} streams wait`,
          value,
          unit: "µs",
          floor,
          aim: atMost(value, floor * 1.2, "1.2 × the floor"),
        },
      ],
    });
  },
};

function microsEach(player: DeadReceiver, commits: number): number {
  const before = process.cpuUsage();
  const messages = player.deploy(commits, gapMs);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / messages;
}
