import { type FleetTree, outcomesOf, releaseOn } from "../../../simulator/world/fleet-content.ts";
import { bundleName, inPaths } from "../../../simulator/world/fleet-model.ts";
import type { LiveContent } from "../../../simulator/world/live-contents.ts";
import { buildViewForAddress } from "../../../src/commands/board/build-view.ts";
import { buildGitRepoApps } from "../../../src/core/history/queries/apps.ts";
import { emptyLiveStatus } from "../../../src/core/history/queries/live-status.ts";
import type { Estate, EstateGitRepo } from "../bundles/estate.ts";
import type { OnCall } from "./on-call.ts";
import type { LoggedEvent, Outputs, Place, Reported, Trouble, TrueApp } from "./agreement-data.ts";

/** At this width, `status` shows only the app's own version, and truncates no name. */
const width = 200;

/** Collects what the agreement check reads. The default events are those of `logsApps`. */
export async function gather(estate: Estate, events: readonly object[] = loggedIn(estate)): Promise<Outputs> {
  const places = estate.gitRepos.flatMap((it) => placesOf(it, estate));
  const board = buildViewForAddress(
    {},
    { apps: buildGitRepoApps(estate.stage.histories.all), present: emptyLiveStatus, now: estate.now() },
  );
  const outputs = {
    truths: places.flatMap((it) => truthsIn(it, estate)),
    reported: (await Promise.all(places.map((it) => reportedIn(it, estate)))).flat(),
    events,
    mentions: mentionsIn(estate),
    statusText: estate.status({ view: { width } }).text(),
    statusJson: estate.status().json(),
    board: board.kind === "board" ? board.apps : [],
  };
  // The page gets its view as JSON too.
  return JSON.parse(JSON.stringify(outputs)) as Outputs;
}

/** The chat of `startOnCall` has the ids U1 to U3 for the authors of the first three pull requests. */
function mentionsIn({ posts = [], merges }: Estate & Partial<Pick<OnCall, "posts">>): Outputs["mentions"] {
  const chat = posts.filter((it) => it.path === "/slack");
  const known = chat.length === 0 ? [] : merges.slice(0, 3);
  return known.map(({ number }, index) => ({ number, isMentioned: JSON.stringify(chat).includes(`<@U${index + 1}>`) }));
}

function loggedIn({ stage }: Estate): readonly object[] {
  return stage.webhooks.map((it) => JSON.parse(it) as Partial<LoggedEvent>).filter((it) => it.data !== undefined);
}

interface Deployed {
  readonly place: Place;
  readonly clusters: readonly string[];
  /** The GitRepo's bundles at the first commit, and after each merge. */
  readonly trees: readonly FleetTree[];
  /** True if a Job that fails writes the bundles that it can read. */
  readonly appliesPartly: boolean;
}

function placesOf({ name, namespace, cluster, paths }: EstateGitRepo, estate: Estate): readonly Deployed[] {
  const all = namespace === "fleet-local" ? ["local"] : estate.clusters;
  const commits = [estate.first, ...estate.merges.map((it) => it.sha)];
  const trees = commits.map((it) => inPaths(estate.trees.get(it)!, paths ? { paths } : {}));
  return [...Map.groupBy(cluster === undefined ? all : [cluster], estate.targetOf)].map(([target, clusters]) => ({
    place: { namespace: namespace ?? "fleet-default", gitRepo: name, target },
    clusters,
    trees,
    appliesPartly: estate.fleetVersion === "0.17",
  }));
}

/** What the place should run from a folder after each commit. */
function releasesOf(path: string, { place, trees }: Deployed) {
  return trees.map((tree) => tree.get(path)).map((it) => it && releaseOn(it, { stage: place.target }));
}

function pathsOf({ trees }: Deployed): readonly string[] {
  return [...new Set(trees.flatMap((it) => [...it.keys()]))];
}

/** The indexes of the commits that changed a folder there. */
function changesOf(path: string, deployed: Deployed): readonly number[] {
  const releases = releasesOf(path, deployed);
  return releases.flatMap((it, index) => (index > 0 && it?.manifest !== releases[index - 1]?.manifest ? index : []));
}

const isReadable = (tree: FleetTree) => outcomesOf(tree).every((it) => it.kind !== "jobFails");
const isUnreadable = (path: string, tree: FleetTree) => tree.get(path)?.outcome.kind === "jobFails";

/**
 * The index of the commit that a folder's Bundle has. A story must let Fleet apply its last valid commit before it breaks the
 * Job.
 */
function appliedOf(path: string, { trees, appliesPartly }: Deployed): number {
  return trees.findLastIndex((it) => isReadable(it) || (appliesPartly && it.has(path) && !isUnreadable(path, it)));
}

function truthsIn(deployed: Deployed, { stage, merges }: Estate): readonly TrueApp[] {
  const { place, clusters, trees } = deployed;
  const hasHadBundle = (path: string) => trees.slice(0, appliedOf(path, deployed) + 1).some((it) => it.has(path));
  return pathsOf(deployed)
    .filter(hasHadBundle)
    .map((path) => {
      const applied = appliedOf(path, deployed);
      const releases = releasesOf(path, deployed);
      const release = releases[applied];
      const outcome = release?.outcome.kind;
      const lives = clusters.map((it) => [it, stage.fleet.runs(it, place.gitRepo).get(path)] as const);
      const troubles = lives.flatMap(([cluster, live]) => {
        const trouble = outcome === "applyFails" ? "refused" : troubleOf(live);
        return trouble === undefined ? [] : [[cluster, trouble] as const];
      });
      const index = changesOf(path, deployed).at(-1) ?? 0;
      const merge = merges[index - 1];
      // A merge that only undoes a change from the same poll gives the clusters nothing that could be broken.
      const isUndoing = merges
        .slice(0, Math.max(0, index - 1))
        .some((it, before) => merge!.ms - it.ms < 20_000 && releases[before]?.manifest === releases[index]?.manifest);
      const isBroken = (outcome === "applyFails" || outcome === "neverReady") && !isUndoing;
      return {
        ...place,
        bundle: bundleName({ name: place.gitRepo }, path),
        clusters,
        isRemoved: release === undefined,
        troubles: Object.fromEntries(troubles),
        jobFails: !isReadable(trees.at(-1)!),
        isBehind: applied < trees.length - 1,
        changedMs: Math.max(merge?.ms ?? 0, ...lives.map(([, live]) => live?.touchedMs ?? 0)),
        ...(merge && { lastChange: { number: merge.number, isBroken, isUndoing, isHeld: index > applied } }),
      };
    });
}

function troubleOf(live: LiveContent | undefined): Trouble | undefined {
  if (live === undefined) return undefined;
  if (!live.isHealthy) return "unready";
  if (live.lacksWorkload === true) return "deleted";
  return live.isWhole ? undefined : "edited";
}

async function reportedIn(deployed: Deployed, estate: Estate): Promise<readonly Reported[]> {
  const { place, trees } = deployed;
  const changedBy = (index: number, test = (_path: string) => true) =>
    pathsOf(deployed)
      .filter((it) => changesOf(it, deployed).includes(index) && test(it))
      .map((it) => bundleName({ name: place.gitRepo }, it));
  const context = `fleet/${place.namespace}/${place.gitRepo}${place.target && ` (${place.target})`}`;
  const isLiving = new RegExp(`^.*/${place.namespace}:\\w+/comment -->`);
  const reports = estate.merges.map(async ({ number, sha }, index) => ({
    ...place,
    number,
    bundles: changedBy(index + 1),
    unreadable: changedBy(index + 1, (it) => isUnreadable(it, trees[index + 1]!) && !isUnreadable(it, trees[index]!)),
    heldBack: changedBy(index + 1, (it) => appliedOf(it, deployed) <= index),
    comment:
      estate
        .comment(number)
        .split(/(?=<!-- signalman:v1 )/)
        .find((it) => isLiving.test(it)) ?? "",
    status: estate.hasStatusesByApp ? (await estate.host.statuses(sha)).get(context) : undefined,
  }));
  return await Promise.all(reports);
}
