import type { Files } from "../../../simulator/world/git-repository.ts";
import type { HttpRequest, HttpResponse } from "../../../src/http/request.ts";
import { bundles } from "../bundles/estate.ts";
import { type DrawnFleet, estateOf } from "../random/fleet.ts";
import { startWorld, type WorldOptions } from "../stages/world.ts";
import { apps } from "./on-call.ts";

/** The minimum number of apps that share an alert. The world also has wiki, which does not share their cause in the tests. */
export const four = ["cart", "mail", "pay", "shop"] as const;
const all = [...four, "wiki"];
export const divisions = ["one GitRepo", "a GitRepo for each app"] as const;

export const raised = (names: readonly string[], tag = "2") =>
  bundles(Object.fromEntries(names.map((it) => [`apps/${it}`, `acme/${it}:${tag}`])));

/** The apps that a text names, each as often as it is named. */
export const namedIn = (text: string) => (text.match(new RegExp(`\\b(?:${all.join("|")})\\b`, "g")) ?? []).toSorted();

/** A request, whether or not the receiver processed it. */
interface Attempt extends HttpRequest {
  readonly ms: number;
}

export type FiveApps = Awaited<ReturnType<typeof startFiveApps>>;

/** The README's install with a chat and a pager. Five apps run on c1 (dev) and c2 (prod). Cart and mail are of the team "front". */
export async function startFiveApps(
  division: DrawnFleet["division"] = "a GitRepo for each app",
  options: Partial<WorldOptions> = {},
) {
  const labels = all.map((app, index) => [`apps/${app}/fleet.yaml`, `labels: { team: ${index < 2 ? "front" : "back"} }\n`]);
  const teams = Object.fromEntries(labels) as Files;
  const estate = estateOf({ division, stages: { c1: "dev", c2: "prod" }, hasNeighbour: false }, all);
  const it = await startWorld({ files: { ...apps(...all), ...teams }, ...estate, ...options });
  const attempts: Attempt[] = [];
  const answerWith = (answer: (request: HttpRequest) => HttpResponse) => {
    it.stage.receiver = (request) => {
      attempts.push({ ...request, ms: it.now() });
      return answer(request);
    };
  };
  answerWith(it.carryOut);
  return {
    ...it,
    fleet: it.stage.fleet,
    answerWith,
    attemptsAt: (path: string) => attempts.filter(({ url }) => new URL(url).pathname === path),
    merge: (title: string, files: Files, passMs: number) => it.merge(title, { ...files, ...teams }, passMs),
    /** For each new message of a chat, in their order: its icon and its apps, as "✅ cart pay". */
    told: (path = "/slack") =>
      it.newPosts(path).map((post) => [String(post["text"]).split(" ")[0], ...new Set(namedIn(JSON.stringify(post)))].join(" ")),
    /** For each alert that paged: its state and its apps, as "open cart pay". */
    calls: () => it.alerts.map((one) => [one.isOpen ? "open" : "ended", ...[...one.apps.keys()].sort()].join(" ")),
    takeDown: (names: readonly string[]) => names.forEach((app) => it.setHealthy(app, "c2", false)),
    bringUp: (names: readonly string[]) => names.forEach((app) => it.setHealthy(app, "c2", true)),
    /** Adds a program that gets the outcomes of apps at /program, by default as JSON. */
    addProgram: (fields: object = {}) => {
      const webhook = { url: "https://receiver.example.com/program", ...fields };
      return it.stage.notify("program", { destinations: [{ name: "program", events: ["AppDeployed", "AppFailed"], webhook }] });
    },
    /** Lets the GitRepos poll once a minute, about ten seconds apart. */
    async pollEachMinute() {
      for (const { name } of it.gitRepos) {
        it.stage.fleet.changeGitRepo(name, { pollingIntervalMs: 60_000 });
        await it.pass(10_000);
      }
    },
  };
}
