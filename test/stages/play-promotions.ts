import { Dice } from "../../simulator/simulation/dice.ts";
import { type OnCall, apps, copied, failsMs, plain } from "../apps/on-call.ts";
import type { Twin } from "./twins.ts";
import { chart, deploysMs, startWorld, tags } from "./world.ts";

const names = ["cart", "web"];
/** By cluster. Production has two spellings. */
const stages = { c1: "dev", c2: "prod", c3: "test", c4: "production" };
const isProduction = (stage: string) => stage.startsWith("prod");

interface Options {
  readonly hasStages?: boolean;
  readonly sabotage?: (it: OnCall) => unknown;
}

/**
 * Plays a random story in which each stage has its own version, and some versions cannot be pulled. After each merge, the alerts
 * of a pager with `when: production` must be those of the apps that fail on production's clusters.
 */
export async function playPromotions(seed: number, { hasStages = false, sabotage }: Options = {}) {
  const dice = new Dice(seed).fork("promotions");
  const first = Object.fromEntries(Object.values(stages).map((it) => [it, "1.0"]));
  const versions = new Map(names.map((it) => [it, { ...first }]));
  const files = Object.assign(apps("wiki"), ...names.map((it) => chart(it, first))) as ReturnType<typeof apps>;
  await using it = await startWorld({ files, seed, stages, hasStages, when: "production" });
  const log = copied("slack", { order: "every", webhook: { url: "https://receiver.example.com/log" } });
  await it.stage.notify("log", hasStages ? log : plain(log));
  await sabotage?.(it);
  const [story, findings] = [[] as string[], [] as string[]];
  for (let number = 1; number <= 8; number += 1) {
    const [app, tag] = [dice.pick(names), dice.chance(0.3) ? `${number}.l` : `${number}.1`];
    const chosen = [dice.pick(Object.values(stages)), ...Object.values(stages).filter(() => dice.chance(0.2))];
    const changed = Object.fromEntries(chosen.map((stage) => [stage, tag]));
    Object.assign(versions.get(app)!, changed);
    story.push(`#${number} ${app} ${JSON.stringify(changed)}`);
    await it.merge(`Change ${number}`, tags(app, changed), tag.endsWith("l") ? failsMs : deploysMs);
    if (dice.chance(0.2)) await it.stage.restart();
    const failing = names.filter((name) =>
      Object.entries(versions.get(name)!).some(([stage, version]) => isProduction(stage) && version.endsWith("l")),
    );
    const paged = names.filter((name) => it.openAlerts().some((key) => key.includes(name)));
    if (paged.join() !== failing.join())
      findings.push(`after #${number}, production fails for [${failing.join()}], but [${paged.join()}] page`);
  }
  const twin = { events: it.newPosts("/log"), comments: it.merges.map(({ number }) => it.comment(number)) };
  return { story, findings, ...(twin as unknown as Twin) };
}
