import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { copiedPager, shipped } from "../stories/apps/on-call.ts";
import { readmeInstall } from "../support/samples/readme-install.ts";
import { pagingProduction, playOutages } from "./guessed-stages.ts";
import { type LeftBehind, playBlocks, playFailures, playSilences, startWorld } from "./open-alerts-world.ts";

/**
 * `node test/upgrade/write-open-alerts.ts VERSION` saves the state that the code in src/ leaves behind while many alerts are
 * open, while GitRepos are blocked, and while clusters are offline. If a file no longer matches its world after a change to the
 * simulators, regenerate it with the src/, deploy/ and docs/recipes/ of its own version. A file that the current code writes
 * under an earlier version's name proves nothing.
 */
const [version = ""] = process.argv.slice(2);
if (!/^\d+\.\d+\.\d+(-[0-9a-f]{7})?$/.test(version))
  throw new Error("usage: node test/upgrade/write-open-alerts.ts 1.2.3[-COMMIT]");

const targets = ["dev", "prod"].map((name) => ({ name, match: { clusterSelector: { matchLabels: { stage: name } } } }));
const pagingAll = (more = {}) => ({
  team: { ...readmeInstall().spec, ...more },
  slack: shipped("slack"),
  pagerduty: shipped("pagerduty"),
  checker: filteredPager(),
});
/** Each of two overrides adds a pager of the same name. */
function pagingByTeam() {
  const [pager] = shipped("pagerduty").destinations;
  const override = (gitRepo: string, url: string) => ({
    overrides: "slack",
    gitRepos: { names: [gitRepo] },
    destinations: [{ ...pager, webhook: { ...pager?.webhook, url: `https://receiver.example.com/${url}` } }],
  });
  const { team, slack } = pagingAll();
  return { team, slack, house: override("house", "pagerduty"), tools: override("tools", "tools") };
}

const files = [
  [`open-alerts/${version}`, playFailures, pagingAll()],
  [`open-alerts/${version}-with-targets`, playFailures, pagingAll({ targets })],
  [`blocked/${version}`, playBlocks, pagingAll()],
  [`silent-clusters/${version}`, playSilences, pagingAll()],
  [`silent-clusters/${version}-with-overrides`, playSilences, pagingByTeam()],
  [`guessed-stages/${version}`, playOutages, pagingProduction()],
] as const;

for (const [name, play, notifications] of files) {
  await using world = await startWorld();
  world.stage.exportsApps = play === playOutages;
  if (world.stage.exportsApps) await world.stage.restart(0);
  await play(world, notifications);
  const left: LeftBehind = {
    head: world.host.git.head("main")!,
    notifications,
    deliveries: await world.stage.stored(),
    histories: Object.fromEntries(world.stage.histories.objects),
    writes: world.writes,
    pages: world.posts.filter((it) => "dedup_key" in it.body),
  };
  const file = join(import.meta.dirname, `stored/${name}.jsonl`);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `${JSON.stringify(left)}\n`);
}

/** A pager that chooses its apps by name. Unlike the preset, it also pages for the edit of cart. */
function filteredPager(): object {
  const { destinations, ...spec } = copiedPager();
  const { webhook, ...destination } = destinations[0]!;
  const when = 'app.name in ["canary-checker", "cart"] && (rollout.failure != null || endsFailure)';
  return {
    ...spec,
    destinations: [{ ...destination, when, webhook: { ...webhook, url: "https://receiver.example.com/checker" } }],
  };
}
