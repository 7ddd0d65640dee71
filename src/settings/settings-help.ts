import { clusterSettings } from "./cluster-settings.ts";
import { formatNamedList } from "./named-list.ts";
import type { Setting } from "./setting.ts";
import { settingsTable } from "./settings-table.ts";
import { type Subcommand, subcommands, subcommandTexts } from "./subcommands.ts";

const entries: readonly Setting[] = Object.values(settingsTable);
const width = 100;

/** `signalman --help`. */
export function formatOverviewHelp(): string {
  const list = formatNamedList(subcommands.map((it) => ({ name: `  ${it}`, description: subcommandTexts[it].summary })));
  return `Usage: signalman SUBCOMMAND [FLAGS]\n\n${list}\n"signalman help SUBCOMMAND" shows examples and flags. "signalman --version" prints the version.\n`;
}

/** `signalman SUBCOMMAND --help`. */
export function formatSubcommandHelp(subcommand: Subcommand): string {
  const { summary, details, examples } = subcommandTexts[subcommand];
  const used = entries.filter((it) => it.usedBy.includes(subcommand));
  const flags = used.filter((it) => it.flag !== undefined);
  const toRow = (it: Setting) => `  ${formatFlagOrVariable(it)}\n${wrap(describeSetting(it, subcommand), 6)}`;
  const sections = Object.entries({
    Examples: examples.map((it) => `  signalman ${subcommand} ${it}`.trimEnd()),
    Flags: flags.filter((it) => !isShared(it)).map(toRow),
    "Shared flags": flags.filter(isShared).map(toRow),
    "Environment variables": used.filter((it) => it.flag === undefined).map(toRow),
  }).flatMap(([title, rows]) => (rows.length === 0 ? [] : [`${title}:`, ...rows].join("\n")));
  return `${[`Usage: ${formatUsage(subcommand)}`, wrap(`${summary}. ${details}`, 0), ...sections].join("\n\n")}\n`;
}

export function formatUsage(subcommand: Subcommand): string {
  const used = entries.filter((it) => it.usedBy.includes(subcommand));
  const flags = [...used.filter((it) => it.isRequired === true).map(formatFlag), used.length === 0 ? "" : "[FLAGS]"];
  return ["signalman", subcommand, subcommandTexts[subcommand].operands, ...flags].filter((it) => it !== "").join(" ");
}

export function describeSetting({ description, descriptionFor }: Setting, subcommand: Subcommand): string {
  return descriptionFor?.[subcommand] ?? description;
}

/** kubectl's flags, and those with which a subcommand repeats a setting of the installed Signalman. */
function isShared(setting: Setting): boolean {
  const isInstallSetting = setting.usedBy.includes("run") && setting.usedBy.length > 1 && setting.descriptionFor === undefined;
  return isInstallSetting || Object.values<Setting>(clusterSettings).includes(setting);
}

/** `--port NUMBER (or PORT)`. */
function formatFlagOrVariable(setting: Setting): string {
  const { flag, variable = "" } = setting;
  return flag === undefined ? variable : formatFlag(setting) + (variable && ` (or ${variable})`);
}

/** `-n, --namespace NAME`; "" if there is only a variable. */
export function formatFlag({ flag, short, placeholder }: Setting): string {
  if (flag === undefined) return "";
  return `${short === undefined ? "" : `-${short}, `}--${flag}${placeholder === undefined ? "" : ` ${placeholder}`}`;
}

function wrap(text: string, indent: number): string {
  const lines: string[] = [];
  for (const word of text.split(" ")) {
    const last = lines.at(-1);
    if (last === undefined || last.length + 1 + word.length > width - indent) lines.push(word);
    else lines[lines.length - 1] = `${last} ${word}`;
  }
  return lines.map((it) => " ".repeat(indent) + it).join("\n");
}
