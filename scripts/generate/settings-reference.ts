import { flagOf } from "../../src/settings/settings-help.ts";
import type { Setting } from "../../src/settings/setting.ts";
import { type Subcommand, subcommands, subcommandTexts } from "../../src/settings/subcommands.ts";
import { settingsTable } from "../../src/settings/settings-table.ts";
import { tableRow } from "./table-row.ts";

const settings: readonly Setting[] = Object.values(settingsTable);

/** docs/reference/settings.md */
export function settingsReference(): string {
  const sections = subcommands.map((subcommand) => {
    const used = settings.filter((it) => it.usedBy.includes(subcommand));
    const rows = used.filter((it) => firstUserOf(it) === subcommand).map(rowOf);
    const shared = subcommands.flatMap((other) => {
      const names = used.filter((it) => other !== subcommand && firstUserOf(it) === other).map(nameOf);
      return names.length === 0 ? [] : ["", `As for [\`${other}\`](#${other}): ${names.join(", ")}.`];
    });
    const { operands, does } = subcommandTexts[subcommand];
    const call = `signalman ${subcommand} [FLAGS] ${operands}`.trim();
    const table = rows.length === 0 ? [] : ["", "| flag | variable | |", "|---|---|---|", ...rows];
    return [`## ${subcommand}`, "", `\`${call}\``, "", does, ...table, ...shared].join("\n");
  });
  return `${introduction}\n${sections.join("\n\n")}\n`;
}

const introduction = `<!-- Made by \`npm run generate\` from src/settings/settings-table.ts. Do not edit. -->
# Subcommands and settings

Each subcommand has its flags (\`--flag VALUE\` or \`--flag=VALUE\`) and environment variables. A flag wins over a variable; an empty variable
counts as unset. Secrets can be set only by variable, because every user of the machine can see a process's flags. \`--help\` after a
subcommand prints its settings. A subcommand that is called wrongly, or refuses to start, prints why on standard error and exits with 2.
`;

/** A setting is described once, below the first subcommand that has it. */
function firstUserOf({ usedBy }: Setting): Subcommand | undefined {
  return subcommands.find((it) => usedBy.includes(it));
}

function nameOf({ flag, variable }: Setting): string {
  return flag === undefined ? `\`${variable}\`` : `\`--${flag}\``;
}

function rowOf(setting: Setting): string {
  const { flag, variable, description } = setting;
  const flagText = flag === undefined ? "" : `\`${flagOf(setting)}\``;
  return tableRow([flagText, variable === undefined ? "" : `\`${variable}\``, description]);
}
