import { Monorepo } from "../../test/stories/random-worlds/monorepo.ts";
import { lengthAt, receiverLimits } from "../../test/modules/webhooks/receiver-limits.ts";
import { atMost, type Figure, type Measure } from "../figure.ts";

const chats = ["slack", "teams", "mattermost", "discord"] as const;
type Chat = (typeof chats)[number];

const hostOf = (chat: Chat) => `${chat}.example.com`;
const destinations = chats.map((preset) => ({ name: preset, webhook: { preset, url: `https://${hostOf(preset)}/hook` } }));

/** Longer than a poll, the rollout and the wait for siblings together. */
const pushMs = 180_000;

/** The cost of sending chat messages for one change that every GitRepo of a repository deploys. */
export const push: Figure = {
  name: "push",
  title: "One push to many GitRepos",
  async run({ isQuick }) {
    const [few, many] = isQuick ? [2, 4] : [50, 500];
    // The large size runs first, so that compiling the code cannot make the growth look smaller.
    const large = await playPush(many);
    const small = await playPush(few);
    const growth = large.cpuMs / many / (small.cpuMs / few);
    const aim = atMost(growth, 1.5, "1.5: it does not grow with their number");
    return {
      setting: `${few} and ${many} GitRepos of one repository, with ${chats.length} chat presets; virtual clock, simulators included`,
      measures: [
        ...small.measures,
        ...large.measures,
        { what: `CPU a GitRepo, ${many} against ${few}`, value: growth, unit: "×", floor: null, aim },
      ],
    };
  },
};

async function playPush(gitRepos: number): Promise<{ cpuMs: number; measures: readonly Measure[] }> {
  const played = await Monorepo.start({ gitRepos, spec: { destinations } });
  const { ledger } = played.world;
  ledger.entries.length = 0;
  const before = process.cpuUsage();
  played.merge(Array.from({ length: gitRepos }, (_, index) => `app${index}`));
  await played.pass(pushMs);
  const { user, system } = process.cpuUsage(before);
  const cpuMs = (user + system) / 1_000;
  const bodiesOf = (chat: Chat) => ledger.of("hook").flatMap((it) => (it.receiver === hostOf(chat) ? it.body : []));
  const counts = chats.map((it) => bodiesOf(it).length);
  if (counts.includes(0)) throw new Error(`a chat got no message within ${pushMs} ms`);
  const requests = Math.max(...counts);
  const measures = [
    { what: "CPU", value: cpuMs, unit: "ms", aim: null },
    { what: "requests to a chat", value: requests, unit: "", aim: atMost(requests, 1, "1") },
    ...chats.map((chat) => {
      const value = percentOfLimit(chat, bodiesOf(chat));
      return { what: `${chat}, of its limit`, value, unit: "%", aim: atMost(value, 100, "100") };
    }),
  ];
  return { cpuMs, measures: measures.map((it) => ({ ...it, what: `${gitRepos}: ${it.what}`, floor: null })) };
}

/** The length of the field that is closest to its limit, as a percentage of that limit. */
function percentOfLimit(chat: Chat, bodies: readonly string[]): number {
  const fields = Object.entries(receiverLimits[chat]);
  return Math.max(...fields.flatMap(([path, max]) => bodies.map((it) => (100 * lengthAt(it, path)) / max)));
}
