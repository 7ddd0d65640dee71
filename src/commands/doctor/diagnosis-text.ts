import { silentText } from "../../core/history/questions/silent-clusters.ts";
import { listNames } from "../../core/message/sentences/names.ts";
import { oneLine } from "../../core/text/one-line.ts";
import { shellCommand } from "../../core/text/shell-command.ts";
import { helmOptions } from "../helm-options.ts";
import { indented, line } from "../terminal/table.ts";
import { widthOf } from "../terminal/width.ts";
import { defaultNamespace } from "./choose-install.ts";
import type { Diagnosis } from "./examine.ts";
import { type Finding, counted, severities } from "./finding.ts";
import { valuesWithoutGrants } from "./helm-values.ts";
import type { Remedies } from "./remedies.ts";
import { troubleWords } from "./troubles.ts";
import type { Version } from "./versions.ts";
import type { StageAndWhy, Workspace } from "./workspaces.ts";

/** How much of each list is shown, so that a large fleet still fits on a screen or two. `-o wide` shows all. */
const shownMax = { findingsOfCode: 3, workspaces: 5, stages: 8, troubles: 6, hosts: 4, names: 3, apps: 8 };

interface Showing {
  /** Infinity: nothing is cut. */
  readonly width: number;
  readonly remedies: Remedies;
  /** The namespace of the install that the user has chosen; "" for none. */
  readonly installNamespace: string;
}

/** The findings come first, then the fleet, and then one line with the result. A command is never wrapped. */
export function diagnosisText(diagnosis: Diagnosis, showing: Showing): string {
  const { width } = showing;
  const byCode = Map.groupBy(diagnosis.findings, (it) => `${it.severity} ${it.code}`);
  const paragraphs = [
    headlines(diagnosis)
      .map((it) => line(it, width))
      .join(""),
    ...[...byCode.values()].map((same) =>
      firstOf(
        same.map((it) => findingText(it, width)),
        { max: same[0]?.severity === "notChecked" ? Infinity : shownMax.findingsOfCode, what: "of this kind", width },
      ),
    ),
    firstOf(
      diagnosis.workspaces.map((it) => workspaceText(it, width)),
      { max: shownMax.workspaces, what: "workspaces", width },
    ),
    troublesText(diagnosis, showing),
    hostsText(diagnosis, width) + installText(diagnosis, showing),
    line(resultOf(diagnosis), width),
  ];
  return paragraphs.filter((it) => it !== "").join("\n");
}

function firstOf(texts: readonly string[], { max, what, width }: { max: number; what: string; width: number }): string {
  const more = width === Infinity ? 0 : texts.length - max;
  return more > 0
    ? `${texts.slice(0, max).join("")}  and ${more.toLocaleString("en")} more ${what} (use -o wide to show all)\n`
    : texts.join("");
}

function namesText(names: readonly string[], { max, width }: { max: number; width: number }): string {
  return listNames(names, 0, width === Infinity ? Infinity : max);
}

function headlines({ kubernetes, fleet, signalman: { state, namespace } }: Diagnosis): readonly string[] {
  const support = (name: string, { version, isSupported }: Version) =>
    version === null
      ? `The ${name} version is unknown.`
      : `${name} ${version} is ${isSupported === true ? "" : "not "}supported.`;
  const states = {
    running: `Signalman is running in the namespace ${namespace}.`,
    stopped: "Signalman is not running.",
    notInstalled: "Signalman is not installed.",
    notChecked: "",
  };
  return [states[state], `${support("Kubernetes", kubernetes)} ${support("Fleet", fleet)}`].filter(Boolean);
}

const severityWords = { error: "ERROR", warning: "WARNING", notChecked: "NOT CHECKED" } as const;

function findingText({ severity, code, message, commands }: Finding, width: number): string {
  const head = severity === "notChecked" ? `${severityWords[severity]}: ` : `${severityWords[severity]} [${code}] `;
  return line(head + message, width) + commandLines(commands);
}

function workspaceText({ namespace, clusters, appsApart, gitRepos, apps }: Workspace, width: number): string {
  const rowsOf = <Item extends StageAndWhy>(items: readonly Item[], nameOf: (item: Item) => string, prefix: string) =>
    [...Map.groupBy(items, (it) => JSON.stringify([it.stage, it.isProduction, it.why])).values()].flatMap((same) =>
      same.slice(0, 1).map(({ stage, isProduction, why }) => {
        const names = namesText(same.map(nameOf), { max: shownMax.names, width });
        return [stage || "(none)", isProduction ? "yes" : "no", why, prefix + names];
      }),
    );
  const rows = [...rowsOf(clusters, (it) => it.displayName, ""), ...rowsOf(appsApart, (it) => it.app, "app ")];
  const [header = "", ...lines] = aligned([["STAGE", "PRODUCTION", "REASON", "CLUSTERS"], ...rows]);
  // A count of 0 is left out, because the user may only lack the right to see them.
  const counts = Object.entries({ cluster: clusters, GitRepo: gitRepos, app: apps }).flatMap(([what, { length }]) =>
    length === 0 ? [] : counted(length, what),
  );
  const named = apps.length === 0 ? "" : `: ${namesText(apps, { max: shownMax.apps, width })}`;
  const table = lines.length === 0 ? "" : header + firstOf(lines, { max: shownMax.stages, what: "stages", width });
  return line(`Workspace ${namespace} has ${counts.join(", ")}${named}`, width) + table;
}

/** Indented lines with the cells below each other. */
function aligned(rows: readonly (readonly string[])[]): readonly string[] {
  const printable = rows.map((cells) => cells.map((it) => oneLine(it)));
  const widths = (printable[0] ?? []).map((_, index) =>
    printable.reduce((max, it) => Math.max(max, widthOf(it[index] ?? "")), 0),
  );
  const padded = (cell: string, index: number) => cell + " ".repeat((widths[index] ?? 0) - widthOf(cell));
  return printable.map((cells) => `  ${cells.map(padded).join("  ").trimEnd()}\n`);
}

function troublesText({ troubles, silentClusters, workspaces }: Diagnosis, { width, remedies }: Showing): string {
  const silent = silentClusters.length === 0 ? "" : line(`Clusters ${silentText(silentClusters)}`, width);
  if (troubles === null || workspaces.every((it) => it.apps.length === 0)) return silent;
  const [first] = troubles;
  if (first === undefined) return `No apps have problems.\n${silent}`;
  const groups = Map.groupBy(troubles, (it) => JSON.stringify([it.app, it.kind, it.isProduction]));
  const lines = [...groups.values()].flatMap((same) =>
    same.slice(0, 1).map(({ app, kind, isProduction }) => {
      const clusters = namesText([...new Set(same.flatMap((it) => it.clusters))].sort(), { max: shownMax.names, width });
      return indented(
        `${app}: ${troubleWords[kind]}${clusters === "" ? "" : ` on ${clusters}`}${isProduction ? " (production)" : ""}`,
        width,
      );
    }),
  );
  const why = remedies.signalman(["explain", first.gitRepo]);
  return `Apps with problems (for details: ${why})\n${firstOf(lines, { max: shownMax.troubles, what: "problems", width })}${silent}`;
}

function hostsText({ gitHosts }: Diagnosis, width: number): string {
  const hosts = gitHosts.map(({ host, gitRepos }) => `${host} (${counted(gitRepos.length, "GitRepo")})`);
  return hosts.length === 0 ? "" : line(`Git hosts: ${namesText(hosts, { max: shownMax.hosts, width })}`, width);
}

function installText({ helmValues }: Diagnosis, { width, remedies, installNamespace }: Showing): string {
  if (helmValues === null) return "";
  const needed = helmValues.map(
    ({ values, why }) => indented(why, width) + commandLines(helmOptions(values).map((it) => shellCommand([it]))),
  );
  const hasGrants = helmValues.some((it) => "repositoryPolicy" in it.values);
  const opening = `To install Signalman${hasGrants ? " without the grants" : ""}`;
  const { message, commands } = remedies.install(opening, installNamespace || defaultNamespace, valuesWithoutGrants(helmValues));
  const values = needed.length === 0 ? "" : `Your fleet requires these Helm values.\n${needed.join("")}`;
  return values + line(message, width) + commandLines(commands);
}

function commandLines(commands: readonly string[]): string {
  return commands.map((it) => `    ${it}\n`).join("");
}

function resultOf({ findings, signalman }: Diagnosis): string {
  const [errors = 0, warnings = 0, unchecked = 0] = severities.map(
    (it) => findings.filter(({ severity }) => severity === it).length,
  );
  const counts = `${counted(errors, "error")}, ${counted(warnings, "warning")}${unchecked === 0 ? "" : `, ${unchecked} not checked`}.`;
  if (errors > 0) return `${counts} Some notifications cannot be delivered.`;
  if (unchecked > 0) return `${counts} The result is incomplete.`;
  if (signalman.state === "notInstalled") return `${counts} Ready to install.`;
  return `${counts} Nothing in the cluster blocks notifications. Receivers were not tested.`;
}
