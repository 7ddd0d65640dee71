import { formatOfflineClusters } from "../../core/history/queries/offline-clusters.ts";
import { formatNameList } from "../../core/message/sentences/names.ts";
import { toOneLine } from "../../core/text/one-line.ts";
import { buildShellCommand } from "../../core/text/shell-command.ts";
import { toHelmOptions } from "../helm-options.ts";
import { formatIndented, formatLine } from "../terminal/table.ts";
import { getDisplayWidth } from "../terminal/width.ts";
import { defaultInstallNamespace } from "./choose-install.ts";
import type { DoctorReport } from "./examine.ts";
import { type DoctorFinding, formatNounCount, findingSeverities } from "./finding.ts";
import { mergeValuesExceptGrants } from "./helm-values.ts";
import type { RemedyBuilder } from "./remedies.ts";
import { appProblemLabels } from "./app-problems.ts";
import type { VersionSupport } from "./versions.ts";
import type { ExplainedStage, WorkspaceSummary } from "./workspaces.ts";

/** How much of each list is shown, so that a large fleet still fits on a screen or two. `-o wide` shows all. */
const shownMax = { findingsOfCode: 3, workspaces: 5, stages: 8, appProblems: 6, hosts: 4, names: 3, apps: 8 };

interface FormatOptions {
  /** Infinity: nothing is truncated. */
  readonly width: number;
  readonly remedies: RemedyBuilder;
  /** The namespace of the install that the user has chosen; "" for none. */
  readonly installNamespace: string;
}

/** The findings come first, then the fleet, and then one line with the result. A command is never wrapped. */
export function formatDoctorReport(report: DoctorReport, options: FormatOptions): string {
  const { width } = options;
  // Errors are never truncated or reordered, because their commands must all be run, in this order.
  const byCode = Map.groupBy(report.findings, (it, index) => (it.severity === "error" ? index : `${it.severity} ${it.code}`));
  const paragraphs = [
    formatHeadlines(report)
      .map((it) => formatLine(it, width))
      .join(""),
    ...[...byCode.values()].map((group) =>
      joinTruncated(
        group.map((it) => formatFinding(it, width)),
        { max: group[0]?.severity === "notChecked" ? Infinity : shownMax.findingsOfCode, what: "of this kind", width },
      ),
    ),
    joinTruncated(
      report.workspaces.map((it) => formatWorkspace(it, width)),
      { max: shownMax.workspaces, what: "workspaces", width },
    ),
    formatAppProblems(report, options),
    formatHosts(report, width) + formatInstallAdvice(report, options),
    formatLine(formatResult(report), width),
  ];
  return paragraphs.filter((it) => it !== "").join("\n");
}

function joinTruncated(texts: readonly string[], { max, what, width }: { max: number; what: string; width: number }): string {
  const more = width === Infinity ? 0 : texts.length - max;
  return more > 0
    ? `${texts.slice(0, max).join("")}  and ${more.toLocaleString("en")} more ${what} (use -o wide to show all)\n`
    : texts.join("");
}

function formatNames(names: readonly string[], { max, width }: { max: number; width: number }): string {
  return formatNameList(names, 0, width === Infinity ? Infinity : max);
}

function formatHeadlines({ kubernetes, fleet, signalman: { state, namespace } }: DoctorReport): readonly string[] {
  const describeSupport = (name: string, { version, isSupported }: VersionSupport) =>
    version === null
      ? `The ${name} version is unknown.`
      : `${name} ${version} is ${isSupported === true ? "" : "not "}supported.`;
  const states = {
    running: `Signalman is running in the namespace ${namespace}.`,
    stopped: "Signalman is not running.",
    notInstalled: "Signalman is not installed.",
    notChecked: "",
  };
  return [states[state], `${describeSupport("Kubernetes", kubernetes)} ${describeSupport("Fleet", fleet)}`].filter(Boolean);
}

const severityLabels = { error: "ERROR", warning: "WARNING", notChecked: "NOT CHECKED" } as const;

function formatFinding({ severity, code, message, commands }: DoctorFinding, width: number): string {
  const head = severity === "notChecked" ? `${severityLabels[severity]}: ` : `${severityLabels[severity]} [${code}] `;
  return formatLine(head + message, width) + formatCommands(commands);
}

function formatWorkspace({ namespace, clusters, appsApart, gitRepos, apps }: WorkspaceSummary, width: number): string {
  const buildRows = <Item extends ExplainedStage>(items: readonly Item[], getName: (item: Item) => string, prefix: string) =>
    [...Map.groupBy(items, (it) => JSON.stringify([it.stage, it.isProduction, it.why])).values()].flatMap((group) =>
      group.slice(0, 1).map(({ stage, isProduction, why }) => {
        const names = formatNames(group.map(getName), { max: shownMax.names, width });
        return [stage || "(none)", isProduction ? "yes" : "no", why, prefix + names];
      }),
    );
  const rows = [...buildRows(clusters, (it) => it.displayName, ""), ...buildRows(appsApart, (it) => it.app, "app ")];
  const [header = "", ...lines] = alignColumns([["STAGE", "PRODUCTION", "REASON", "CLUSTERS"], ...rows]);
  // A count of 0 is omitted, because the user may just lack the permission to list them.
  const counts = Object.entries({ cluster: clusters, GitRepo: gitRepos, app: apps }).flatMap(([what, { length }]) =>
    length === 0 ? [] : formatNounCount(length, what),
  );
  const named = apps.length === 0 ? "" : `: ${formatNames(apps, { max: shownMax.apps, width })}`;
  const table = lines.length === 0 ? "" : header + joinTruncated(lines, { max: shownMax.stages, what: "stages", width });
  return formatLine(`Workspace ${namespace} has ${counts.join(", ")}${named}`, width) + table;
}

/** Indented lines with aligned columns. */
function alignColumns(rows: readonly (readonly string[])[]): readonly string[] {
  const printable = rows.map((cells) => cells.map((it) => toOneLine(it)));
  const widths = (printable[0] ?? []).map((_, index) =>
    printable.reduce((max, it) => Math.max(max, getDisplayWidth(it[index] ?? "")), 0),
  );
  const pad = (cell: string, index: number) => cell + " ".repeat((widths[index] ?? 0) - getDisplayWidth(cell));
  return printable.map((cells) => `  ${cells.map(pad).join("  ").trimEnd()}\n`);
}

function formatAppProblems({ troubles, silentClusters, workspaces }: DoctorReport, { width, remedies }: FormatOptions): string {
  const offlineLine = silentClusters.length === 0 ? "" : formatLine(`Clusters ${formatOfflineClusters(silentClusters)}`, width);
  if (troubles === null || workspaces.every((it) => it.apps.length === 0)) return offlineLine;
  const [first] = troubles;
  if (first === undefined) return `No apps have problems.\n${offlineLine}`;
  const groups = Map.groupBy(troubles, (it) => JSON.stringify([it.app, it.kind, it.isProduction]));
  const lines = [...groups.values()].flatMap((group) =>
    group.slice(0, 1).map(({ app, kind, isProduction }) => {
      const clusters = formatNames([...new Set(group.flatMap((it) => it.clusters))].sort(), { max: shownMax.names, width });
      return formatIndented(
        `${app}: ${appProblemLabels[kind]}${clusters === "" ? "" : ` on ${clusters}`}${isProduction ? " (production)" : ""}`,
        width,
      );
    }),
  );
  const explainCommand = remedies.signalman(["explain", first.gitRepo]);
  return `Apps with problems (for details: ${explainCommand})\n${joinTruncated(lines, { max: shownMax.appProblems, what: "problems", width })}${offlineLine}`;
}

function formatHosts({ gitHosts }: DoctorReport, width: number): string {
  const hosts = gitHosts.map(({ host, gitRepos }) => `${host} (${formatNounCount(gitRepos.length, "GitRepo")})`);
  return hosts.length === 0 ? "" : formatLine(`Git hosts: ${formatNames(hosts, { max: shownMax.hosts, width })}`, width);
}

function formatInstallAdvice({ helmValues }: DoctorReport, { width, remedies, installNamespace }: FormatOptions): string {
  if (helmValues === null) return "";
  const needed = helmValues.map(
    ({ values, why }) => formatIndented(why, width) + formatCommands(toHelmOptions(values).map((it) => buildShellCommand([it]))),
  );
  const hasGrants = helmValues.some((it) => "repositoryPolicy" in it.values);
  const prefix = `To install Signalman${hasGrants ? " without the grants" : ""}`;
  const { message, commands } = remedies.install(
    prefix,
    installNamespace || defaultInstallNamespace,
    mergeValuesExceptGrants(helmValues),
  );
  const values = needed.length === 0 ? "" : `Your fleet requires these Helm values.\n${needed.join("")}`;
  return values + formatLine(message, width) + formatCommands(commands);
}

function formatCommands(commands: readonly string[]): string {
  return commands.map((it) => `    ${it}\n`).join("");
}

function formatResult({ findings, signalman }: DoctorReport): string {
  const [errors = 0, warnings = 0, unchecked = 0] = findingSeverities.map(
    (it) => findings.filter(({ severity }) => severity === it).length,
  );
  const counts = `${formatNounCount(errors, "error")}, ${formatNounCount(warnings, "warning")}${unchecked === 0 ? "" : `, ${unchecked} not checked`}.`;
  if (errors > 0) return `${counts} Fix the errors in the order shown.`;
  if (unchecked > 0) return `${counts} The result is incomplete.`;
  if (signalman.state === "notInstalled") return `${counts} Ready to install.`;
  return `${counts} Nothing in the cluster blocks notifications. Receivers were not tested.`;
}
