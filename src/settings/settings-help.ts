import type { Setting } from "./setting.ts";
import { settingsTable } from "./settings-table.ts";
import { type Subcommand, subcommands, subcommandTexts } from "./subcommands.ts";

const entries: readonly Setting[] = Object.values(settingsTable);
const width = 100;

/** `signalman --help`. */
export function overview(): string {
  const rows = subcommands.map(
    (subcommand) => [`${subcommand} ${subcommandTexts[subcommand].operands}`.trim(), subcommandTexts[subcommand].does] as const,
  );
  return `Usage: signalman SUBCOMMAND [FLAGS] …\n\n${rows.map(row).join("")}\nsignalman SUBCOMMAND --help lists a subcommand's flags and variables. signalman --version prints the version.\n`;
}

/** `signalman SUBCOMMAND --help`: every flag and variable of the subcommand. */
export function helpOf(subcommand: Subcommand): string {
  const { operands, does } = subcommandTexts[subcommand];
  const rows = entries.filter((it) => it.usedBy.includes(subcommand)).map((it) => [callOf(it), it.description] as const);
  const all = [...rows, ["-h, --help", "Shows this help."] as const];
  return `Usage: signalman ${subcommand} [FLAGS] ${operands}`.trimEnd() + `\n\n${wrap(does, 0)}\n\n${all.map(row).join("")}`;
}

/** `--port NUMBER, PORT`. */
function callOf(setting: Setting): string {
  return [flagOf(setting), setting.variable ?? ""].filter((it) => it !== "").join(", ");
}

/** `-n, --namespace NAME`; "" if there is only a variable. */
export function flagOf({ flag, short, placeholder }: Setting): string {
  if (flag === undefined) return "";
  return `${short === undefined ? "" : `-${short}, `}--${flag}${placeholder === undefined ? "" : ` ${placeholder}`}`;
}

function row([call, description]: readonly [string, string]): string {
  return `  ${call}\n${wrap(description, 6)}\n`;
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
