import { neighbourName } from "../bundles/neighbour.ts";
import { findMisblamed } from "./agreement-blame.ts";
import { miscited } from "./agreement-changes.ts";
import { type Described, type Finding, isSamePlace, type Outputs, type TrueApp } from "./agreement-data.ts";
import { inComment, inEvents, inStatus } from "./agreement-messages.ts";
import { hasClusters, hasWord, isAmong, miscaused, repeatsName, statusTable, versionText } from "./agreement-words.ts";

// The agreement check: whenever a story reaches a steady state, its comment, status, App event, `status` and the board's data
// agree on each app's name, stage, own version, health and cause, and cite and blame the same changes. The board and the cited
// changes are compared with the simulated world, and everything else with the board. Nothing here imports the product.

/** Each finding begins with its category: `version: house-apps-cart in prod: status says …`. */
export function disagreements(outputs: Outputs): readonly string[] {
  const all = outputs.truths.flatMap((it) => describedOf(it, outputs) ?? []);
  const checks = {
    "the board": onBoard,
    status: inTable,
    "status -o json": inJson,
    "the event": inEvents,
    "the comment": inComment,
    "the commit status": inStatus,
  };
  const findings = outputs.truths.flatMap((truth) => {
    const place = `${truth.bundle} on ${truth.clusters.join(", ")}`;
    const app = all.find((it) => it.truth === truth);
    if (app === undefined) return [`name: ${place}: the board does not have it`];
    const neighbours = all.filter((it) => it.truth.namespace === truth.namespace);
    return Object.entries(checks).flatMap(([output, check]) =>
      [...check(app, outputs, neighbours)].map(([question, text]) => `${question}: ${place}: ${output} ${text}`),
    );
  });
  return [...new Set([...findings, ...miscited(outputs), ...findMisblamed(outputs)])];
}

function describedOf(truth: TrueApp, { board }: Outputs): Described | undefined {
  const cells = board.flatMap(({ name, stages }) => stages.map((cell) => ({ name, cell })));
  const found = cells.find(
    ({ cell: { app, target, bundle = truth.bundle } }) =>
      app === `${truth.namespace}/${truth.gitRepo}` && target === truth.target && bundle === truth.bundle,
  );
  if (found === undefined) return undefined;
  // If several GitRepos share a stage, each lists its clusters after the stage's name.
  const stage = found.cell.name.replace(` (${truth.clusters.join(", ")})`, "").replace(` (${truth.target})`, "");
  const hasStage = !stage.endsWith(" clusters") && !truth.clusters.some((it) => hasWord(stage, it));
  return { ...found, truth, stage: hasStage ? stage : "" };
}

/**
 * While the Job fails, a GitRepo's only bundle has the Job's failure. If the GitRepo has several bundles, each is only behind.
 */
function statesOf({ truth, cell }: Described): readonly string[] {
  if (truth.isRemoved) return ["removed"];
  if (truth.jobFails && cell.bundle === undefined) return ["failed"];
  if (Object.keys(truth.troubles).length > 0) return ["failed", "degraded"];
  return [truth.isBehind ? "behind" : "deployed"];
}

function* onBoard(app: Described): Iterable<Finding> {
  const { truth, name, stage, cell } = app;
  const { cause, versions } = cell.current;
  const isPlaceRight =
    stage === ""
      ? truth.target === "" && (truth.isRemoved || hasClusters(cell.name, truth.clusters))
      : stage !== truth.namespace && (truth.target === "" || hasWord(cell.name, truth.target));
  if (!isPlaceRight) yield ["stage", `has it in "${cell.name}"`];
  if (cell.ownVersion && !isAmong(cell.ownVersion, name, [...(versions ?? []), ...(cell.running?.versions ?? [])]))
    yield ["version", `gives ${name} the version "${versionText(cell.ownVersion)}" of ${JSON.stringify(versions)}`];
  const { deployed } = cell.pending ?? {};
  if (deployed && !isAmong(deployed, name, cell.running?.versions))
    yield ["version", `says that ${name} was deployed as "${versionText(deployed)}"`];
  if (!statesOf(app).includes(cell.state)) yield ["health", `says ${cell.state}, not ${statesOf(app).join(" or ")}`];
  yield* causeOnBoard(cause, app);
}

function* causeOnBoard(cause: string, app: Described): Iterable<Finding> {
  const { truth, cell } = app;
  const failing = Object.keys(truth.troubles);
  yield* repeatsName(cause, app);
  if (truth.jobFails && cell.bundle === undefined && !cause.includes("could not apply"))
    yield ["cause", `says "${cause}", and nothing of the Job`];
  if (failing.length === 0) {
    if (truth.clusters.some((it) => hasWord(cause, it))) yield ["cause", `says "${cause}" of a healthy app`];
    return;
  }
  yield* miscaused(cause, app);
  const named = truth.clusters.filter((it) => hasWord(cause, it));
  const [, more = 0] = / and (\d+) more\)$/.exec(cause) ?? [];
  if (named.some((it) => !failing.includes(it)) || named.length + Number(more) !== failing.length)
    yield ["health", `says "${cause}", but it fails on ${failing.join(", ")}`];
}

/** Without a stage, `status` may name the clusters or nothing. */
function isItsPlace(text: string, { truth, stage, cell }: Described): boolean {
  return stage === "" ? text === "" || hasClusters(text, truth.clusters) : text === cell.name;
}

function* inTable(app: Described, { statusText }: Outputs): Iterable<Finding> {
  const { name, stage, cell } = app;
  const { titles, rows } = statusTable(statusText);
  if (!titles.includes("APP")) yield ["name", "has no column APP"];
  if (!titles.includes("STATE")) yield ["health", "has no column STATE"];
  if (stage !== "" && !titles.includes("STAGE")) yield ["stage", "has no column STAGE"];
  const named = rows.filter(({ cells }) => cells["APP"] === name && cells["FROM"] !== `acme/${neighbourName}`);
  const placed = named.filter(({ cells }) => isItsPlace(cells["STAGE"] ?? "", app));
  if (named.length === 0) yield ["name", `has no row for ${name}`];
  else if (placed.length !== 1) yield ["stage", `has ${placed.length} rows for ${name} in "${cell.name}"`];
  const [row] = placed;
  if (row === undefined) return;
  const { VERSION = "", STATE = "" } = row.cells;
  const first = versionText(cell.pending === undefined ? cell.ownVersion : cell.pending.deployed);
  if (VERSION.replace(" (set in values)", "") !== first) yield ["version", `says "${VERSION}", and the board "${first}"`];
  if (!STATE.startsWith(cell.state === "behind" ? "not up to date" : cell.state))
    yield ["health", `says ${STATE}, and the board ${cell.state}`];
  // A row may refer to the error of another stage, whose row must then have it.
  const error = cell.current.causeFields?.error ?? cell.current.cause;
  const source = named.find((it) => it.notes.includes(error))?.cells["STAGE"];
  if (!row.notes.replace(`same error as in ${source}`, () => error).includes(cell.current.cause))
    yield ["cause", `says "${row.notes}", and the board "${cell.current.cause}"`];
}

function* inJson(app: Described, { statusJson }: Outputs): Iterable<Finding> {
  const { truth, name, cell } = app;
  const wholes = statusJson.apps.flatMap((it) => it.stages.map((stage) => ({ ...stage, app: it.name })));
  const whole = wholes.find((it) => isSamePlace(it, truth));
  const own = cell.bundle === undefined ? whole : whole?.bundles?.find((it) => it.bundle === truth.bundle);
  if (own?.app !== name) yield ["name", `says ${own?.app ?? "nothing"}, and the board ${name}`];
  if (own === undefined) return;
  const { state, cause, clusters } = own.current;
  const failing = Object.keys(truth.troubles).length;
  if (!isItsPlace(own.name, app)) yield ["stage", `says "${own.name}", and the board "${cell.name}"`];
  // JSON has the stored state. That an app is behind is reported separately, as its problem.
  if (state !== (cell.state === "behind" ? "deployed" : cell.state))
    yield ["health", `says ${state}, and the board ${cell.state}`];
  // The counts of a GitRepo whose Job fails are about a commit that no cluster has.
  if (clusters.failed !== failing && !(truth.jobFails && cell.bundle === undefined))
    yield ["health", `counts ${clusters.failed} failed clusters, not ${failing}`];
  if (cause !== cell.current.cause) yield ["cause", `says "${cause}", and the board "${cell.current.cause}"`];
}
