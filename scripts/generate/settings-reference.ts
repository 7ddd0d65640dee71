import { describeSetting, flagOf, formatUsage } from "../../src/settings/settings-help.ts";
import type { Setting } from "../../src/settings/setting.ts";
import { type Subcommand, subcommands, subcommandTexts } from "../../src/settings/subcommands.ts";
import { settingsTable } from "../../src/settings/settings-table.ts";
import { tableRow } from "./table-row.ts";

const settings: readonly Setting[] = Object.values(settingsTable);
/** `run` is first, so that its section has every setting of the installed Signalman. */
const order: readonly Subcommand[] = ["run", ...subcommands.filter((it) => it !== "run")];

/** docs/reference/settings.md */
export function settingsReference(): string {
  const sections = order.map((subcommand) => {
    const used = settings.filter((it) => it.usedBy.includes(subcommand));
    const rows = used.filter((it) => firstUserOf(it, subcommand) === subcommand).map((it) => rowOf(it, subcommand));
    const shared = order.flatMap((other) => {
      const names = used.filter((it) => other !== subcommand && firstUserOf(it, subcommand) === other).map(nameOf);
      return names.length === 0 ? [] : ["", `Shared with [\`${other}\`](#${other}): ${names.join(", ")}.`];
    });
    const { summary, details } = subcommandTexts[subcommand];
    const table = rows.length === 0 ? [] : ["", "| Flag | Variable | Description |", "|---|---|---|", ...rows];
    return [`## ${subcommand}`, "", `\`${formatUsage(subcommand)}\``, "", `${summary}. ${details}`, ...table, ...shared].join(
      "\n",
    );
  });
  return `${introduction}\n${sections.join("\n\n")}\n`;
}

const introduction = `<!-- Made by \`npm run generate\` from src/settings/settings-table.ts. Do not edit. -->
# Subcommands and settings

Pass flags as \`--flag VALUE\` or \`--flag=VALUE\`. Flags take precedence over environment variables, and empty variables are ignored.
Secrets can be set only in variables, because flags are visible to every user on the machine. For examples, add \`--help\`.
A usage error or an invalid setting is reported on standard error, with exit code 2.
`;

/** A setting is described once, below the first subcommand for which it has the same meaning. */
function firstUserOf(setting: Setting, subcommand: Subcommand): Subcommand | undefined {
  return order.find((it) => setting.usedBy.includes(it) && describeSetting(setting, it) === describeSetting(setting, subcommand));
}

function nameOf({ flag, variable }: Setting): string {
  return flag === undefined ? `\`${variable}\`` : `\`--${flag}\``;
}

function rowOf(setting: Setting, subcommand: Subcommand): string {
  const { flag, variable } = setting;
  const flagText = flag === undefined ? "" : `\`${flagOf(setting)}\``;
  return tableRow([flagText, variable === undefined ? "" : `\`${variable}\``, describeSetting(setting, subcommand)]);
}
