import { receivers } from "../../simulator/simulation/simulated-notification.ts";
import { atMost, type Figure, type Measure } from "../figure.ts";
import { answerMs, Monorepo } from "../../test/stories/random-worlds/monorepo.ts";

const mergeEveryMs = 120_000;

/** What happened between one merge and the next. */
interface Cost {
  /** The time from the verdict on the changed GitRepo until its success is sent; Infinity if it is never sent. */
  readonly delayMs: number;
  readonly writes: number;
  readonly commentWrites: number;
  readonly chatMessages: number;
}

export const monorepo: Figure = {
  name: "monorepo",
  title: "A monorepo under github.com's limits",
  async run({ isQuick }) {
    const pullRequests = isQuick ? 1 : 30;
    const measures: Measure[] = [];
    for (const gitRepos of isQuick ? [3] : [50, 500]) {
      for (const unchanged of ["report", "skip"] as const) {
        const { worst } = await playMerges({ gitRepos, pullRequests, unchanged });
        const isSkipping = unchanged === "skip";
        const rows = [
          ["verdict to status", worst.delayMs / 1_000, "s", 5],
          ["writes", worst.writes, "", isSkipping ? 6 : null],
          ["chat messages", worst.chatMessages, "", isSkipping ? 1 : null],
        ] as const;
        for (const [what, value, unit, max] of rows) {
          const aim = max === null ? null : atMost(value, max, String(max));
          measures.push({ what: `${gitRepos}, ${unchanged}: ${what}`, value, unit, floor: null, aim });
        }
      }
    }
    const setting = `The worst of ${pullRequests} pull requests, two minutes apart, by GitRepos and \`unchanged\`; virtual clock, GitHub answers in ${answerMs} ms`;
    return { setting, measures };
  },
};

/** Each pull request changes one GitRepo. The destinations are a status, a comment and a chat. */
export async function playMerges({
  gitRepos,
  pullRequests,
  unchanged,
}: {
  gitRepos: number;
  pullRequests: number;
  unchanged: "report" | "skip";
}): Promise<{ played: Monorepo; worst: Cost }> {
  const destinations = [
    { name: "status", unchanged, github: { commitStatus: { scope: "gitRepo" } } },
    { name: "pr", unchanged, github: { pullRequestComment: {} } },
    { name: "chat", unchanged, webhook: { url: `https://${receivers.latest}/hook` } },
  ];
  const played = await Monorepo.start({ gitRepos, spec: { destinations } });
  const costs: Cost[] = [];
  for (let index = 0; index < pullRequests; index += 1)
    costs.push(await costOfMerge(played, `app${(42 + index * 37) % gitRepos}`));
  const most = (key: keyof Cost) => Math.max(...costs.map((it) => it[key]));
  return {
    played,
    worst: {
      delayMs: most("delayMs"),
      writes: most("writes"),
      commentWrites: most("commentWrites"),
      chatMessages: most("chatMessages"),
    },
  };
}

async function costOfMerge(played: Monorepo, name: string): Promise<Cost> {
  const { ledger, nowMs } = played.world;
  const sha = played.merge([name]);
  await played.pass(mergeEveryMs);
  // The ledger keeps the text of every saved Delivery, which would fill the memory.
  ledger.entries.splice(0, Infinity, ...ledger.entries.filter((it) => it.kind !== "save"));
  const count = (kind: "status" | "comment" | "hook") => ledger.of(kind).filter((it) => it.ms > nowMs).length;
  const success = ledger.of("status").find((it) => it.sha === sha && it.context.endsWith(`/${name}`) && it.state === "success");
  const stream = [...played.state.delivery.streams.values()].find(
    (it) => it.identity.gitRepoName === name && it.identity.destination === "status",
  );
  return {
    delayMs: (success?.ms ?? Infinity) - (stream?.journal.readyMs ?? 0),
    writes: count("status") + count("comment"),
    commentWrites: count("comment"),
    chatMessages: count("hook"),
  };
}
