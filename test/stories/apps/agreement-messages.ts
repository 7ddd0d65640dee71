import { type Described, type Finding, isSamePlace, type LoggedEvent, type Outputs, type Reported } from "./agreement-data.ts";
import { hasClusters, hasWord, miscaused, misnumbered, repeatsName, type Subject, subjectsOf } from "./agreement-words.ts";

// A message describes the past. So the check reads only the last event about an app, and what was reported for its last change.

/** An agent reports within this time. An event sent sooner after a change may be about the previous problem. */
const noticeMs = 60_000;

const isFailing = ({ truth }: Described) => Object.keys(truth.troubles).length > 0;

export function* inEvents(app: Described, { events }: Outputs, all: readonly Described[]): Iterable<Finding> {
  const { truth, name } = app;
  const here = events.filter(({ data: { gitRepo, target } }) =>
    isSamePlace({ namespace: gitRepo.namespace, gitRepo: gitRepo.name, target: target.name }, truth),
  );
  const lastAbout = (bundle: string) => here.findLast(({ data }) => data.apps.some((it) => it.bundle === bundle));
  yield* aboutJob(app, lastAbout(""), all);
  const last = lastAbout(truth.bundle);
  const isRight = truth.isRemoved ? last?.type === "AppRemoved" : (last?.type === "AppFailed") === isFailing(app);
  if (!isRight) yield ["health", `is ${last?.type ?? "not sent"}, and the board says ${app.cell.state}`];
  if (last === undefined) return;
  const { summary, stage = "", apps } = last.data;
  const [, sentence = "", ...cause] = summary.split(": ");
  const listed = apps.find((it) => it.bundle === truth.bundle)!;
  if (listed.name !== name) yield ["name", `says ${listed.name}, and the board ${name}`];
  const names = all.filter((it) => apps.some(({ bundle }) => bundle === it.truth.bundle)).map((it) => it.name);
  yield* inSubjects(subjectsOf(sentence), app, names);
  yield* repeatsName(summary, app);
  if (stage !== app.stage) yield ["stage", `has the stage "${stage}", and the board "${app.stage}"`];
  // Without a stage, a failure or its recovery may name only the clusters that failed.
  if (app.stage !== "" || last.type === "AppDeployed") yield* misplaced(sentence, app, last.type === "AppDeployed");
  // A failure that only gets worse is not reported again.
  if (last.type !== "AppFailed" || !isFailing(app) || Date.parse(last.timestamp) < truth.changedMs + noticeMs) return;
  if (apps.length > 1) return;
  yield* miscaused(cause.join(": "), app);
  const healthy = last.data.rollout.clusters.failedNames.filter((it) => truth.troubles[it] === undefined);
  if (healthy.length > 0) yield ["health", `says that it fails on ${healthy.join(", ")}`];
}

/** The failure of Fleet's Job is an event without a Bundle. It names the GitRepo, or the apps that the commit changed. */
function* aboutJob({ truth }: Described, last: LoggedEvent | undefined, all: readonly Described[]): Iterable<Finding> {
  if ((last?.type === "AppFailed") !== truth.jobFails) yield ["health", `about the Job is ${last?.type ?? "not sent"}`];
  const own = all.filter((it) => isSamePlace(it.truth, truth));
  const known = new Set([...own.map((it) => it.name), ...(own.length > 1 ? [truth.gitRepo] : [])]);
  const { apps = [], stage = "" } = last?.data ?? {};
  for (const { name } of apps) if (!known.has(name)) yield ["name", `about the Job says ${name}`];
  if (last && own.every((it) => it.stage === own[0]!.stage) && stage !== own[0]!.stage)
    yield ["stage", `about the Job has the stage "${stage}", and the board "${own[0]!.stage}"`];
}

/** `names` are the board's names of the apps that the sentence may be about. */
function* inSubjects(subjects: readonly Subject[], app: Described, names: readonly string[]): Iterable<Finding> {
  for (const { name } of subjects) if (!names.includes(name)) yield ["name", `says ${name}, and the board ${names.join(", ")}`];
  const own = subjects.filter(({ name, stage = app.stage }) => name === app.name && stage === app.stage);
  // One sentence can have an app twice, with the version of each stage.
  const findings = own.map((it) => [...misnumbered(it, app)]);
  if (findings.every((it) => it.length > 0)) yield* findings.flat();
}

/** `isOwnSuccess`: the sentence is about one GitRepo, so it must not include the clusters of other GitRepos in its stage. */
function* misplaced(sentence: string, { truth, stage, cell }: Described, isOwnSuccess = false): Iterable<Finding> {
  const place = isOwnSuccess ? cell.name : cell.name.replace(` (${truth.clusters.join(", ")})`, "");
  const places = stage === "" ? truth.clusters : [place];
  if (stage === "" ? !hasClusters(sentence, places) : !hasWord(sentence, place))
    yield ["stage", `says "${sentence}", not ${places.join(" and ")}`];
}

/** What was reported here for the app's last change, and the apps that the same pull request changed in `places`. */
function lastReport({ truth }: Described, { reported }: Outputs, all: readonly Described[]) {
  const ofChange = reported.filter((it) => it.number === truth.lastChange?.number);
  const report = ofChange.find((it) => isSamePlace(it, truth));
  const appsIn = (places: readonly Reported[]) =>
    all.filter((app) => places.some((it) => isSamePlace(it, app.truth) && it.bundles.includes(app.truth.bundle)));
  return report && { ...report, here: appsIn([report]), everywhere: appsIn(ofChange) };
}

interface Verdict {
  readonly text: string;
  readonly isGreen: boolean;
  readonly isRed: boolean;
  readonly cause: string;
}

/**
 * A change that cannot run must not be green. A change whose apps are all healthy and unchanged since must not be red. A change
 * whose app became unhealthy by itself is not checked, because it may have been deployed long before.
 */
function* misjudged({ text, isGreen, isRed, cause }: Verdict, app: Described, changed: readonly Described[]): Iterable<Finding> {
  const { number, isBroken, isHeld } = app.truth.lastChange!;
  const isLast = (it: Described) => it.truth.lastChange?.number === number;
  if (isGreen && (isBroken || isHeld)) yield ["health", `says "${text}" of a change that does not run`];
  if (isRed && changed.every((it) => isLast(it) && !isFailing(it) && !it.truth.lastChange?.isHeld))
    yield ["health", `says "${text}", but its apps run`];
  // A text has room for one cause, which may be that of another app of the same change.
  const isAlone = changed.every((it) => it.name === app.name && isLast(it));
  if (isRed && isBroken && !isHeld && isAlone) yield* miscaused(cause, app);
}

export function* inComment(app: Described, outputs: Outputs, all: readonly Described[]): Iterable<Finding> {
  const report = lastReport(app, outputs, all);
  if (report === undefined || report.comment === "") return;
  const open = report.comment
    .replaceAll(/<details>[^]*?<\/details>|<!--.*?-->|[\\\u200b\u2060]/g, "")
    .replaceAll(/\[([^\]]*)\]\([^\s)]*\)/g, "$1");
  const [, icon = "", text = ""] = /^### (\S+) (.*)/m.exec(open) ?? [];
  const subjects = subjectsOf(text);
  const names = [...new Set(report.everywhere.map((it) => it.name))];
  // A new app that is blocked has no Bundle to take its name from. One comment covers all of its GitRepos.
  const gitRepos = app.truth.lastChange!.isHeld ? report.everywhere.map((it) => it.truth.gitRepo) : [];
  yield* inSubjects(subjects, app, [...names, ...gitRepos]);
  // The list is about the whole rollout, which may have brought other changes too.
  for (const [, name] of open.matchAll(/\b(?:adds|changes|removes) `([^`]+)`/g))
    if (!all.some((it) => it.name === name)) yield ["name", `lists ${name}`];
  for (const other of all) yield* repeatsName(open, other);
  // A first line omits a stage that is uncertain, and a GitRepo that got a change only together with its revert.
  const isSkipped = app.truth.lastChange!.isUndoing && !hasWord(open.replaceAll("/", " "), app.truth.gitRepo);
  if (icon === "✅" && !open.includes("in one rollout") && !isSkipped && subjects.some((it) => it.name === app.name))
    yield* misplaced(text, app);
  const cause = open.match(/(?<=^> ).*/gm)?.join(" ") ?? "";
  yield* misjudged({ text, isGreen: icon === "✅", isRed: icon === "❌", cause }, app, report.everywhere);
}

export function* inStatus(app: Described, outputs: Outputs, all: readonly Described[]): Iterable<Finding> {
  const report = lastReport(app, outputs, all);
  if (report?.status === undefined) return;
  const { state, description: text } = report.status;
  const subjects = subjectsOf(text);
  yield* inSubjects(subjects, app, [...new Set(report.here.map((it) => it.name))]);
  yield* repeatsName(text, app);
  for (const { name, stage } of subjects)
    if (name === app.name && stage !== undefined && !report.here.some((it) => it.name === name && it.stage === stage))
      yield ["stage", `says "${text}", and the board "${app.stage}"`];
  yield* misjudged({ text, isGreen: state === "success", isRed: state === "failure", cause: text }, app, report.here);
}
