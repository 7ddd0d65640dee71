import { flagOf } from "../../src/settings/settings-help.ts";
import type { Setting } from "../../src/settings/setting.ts";
import { verbs, verbTexts } from "../../src/settings/verbs.ts";
import { settingsTable } from "../../src/settings/settings-table.ts";
import { tableRow } from "./table-row.ts";

const settings: readonly Setting[] = Object.values(settingsTable);

/** docs/reference/settings.md */
export function settingsReference(): string {
  const sections = verbs.map((verb) => {
    const rows = settings.filter((it) => it.usedBy.includes(verb)).map(rowOf);
    const { operands, does } = verbTexts[verb];
    const call = `signalman ${verb} [FLAGS] ${operands}`.trim();
    const table = rows.length === 0 ? [] : ["", "| flag | variable | |", "|---|---|---|", ...rows];
    return [`## ${verb}`, "", `\`${call}\``, "", does, ...table].join("\n");
  });
  return `${introduction}\n${sections.join("\n\n")}\n`;
}

const introduction = `<!-- Made by \`npm run generate\` from src/settings/settings-table.ts. Do not edit. -->
# Verbs and settings

Each verb has its flags (\`--flag VALUE\` or \`--flag=VALUE\`) and environment variables. A flag wins over a variable; an empty variable
counts as unset. Secrets can be set only by variable, because every user of the machine can see a process's flags. \`--help\` after a
verb prints its settings. A verb that is called wrongly, or refuses to start, prints why on standard error and exits with 2.
`;

function rowOf(setting: Setting): string {
  const { flag, variable, description } = setting;
  const flagText = flag === undefined ? "" : `\`${flagOf(setting)}\``;
  return tableRow([flagText, variable === undefined ? "" : `\`${variable}\``, description]);
}
