import { parseArgs, type ParseArgsOptionDescriptor } from "node:util";
import { findClosestMatch } from "../core/text/suggest.ts";
import { stripAlwaysOnValues } from "./always-on-flags.ts";
import type { Setting } from "./setting.ts";
import type { SettingProblem } from "./setting-problem.ts";
import { type SettingName, type Settings, settingsTable } from "./settings-table.ts";
import { validateSettings } from "./validate-settings.ts";
import { trimTrailingNewlines } from "../secrets/trim-trailing-newlines.ts";
import { type Subcommand, subcommandTexts } from "./subcommands.ts";

export type { Settings };

export type SettingsResult =
  | { readonly kind: "settings"; readonly settings: Settings; readonly operands: readonly string[] }
  | { readonly kind: "help" }
  | { readonly kind: "refused"; readonly problems: readonly SettingProblem[] };

interface Source {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
}

/** An entry of the table without the types of its values. */
const entries = Object.entries(settingsTable) as readonly (readonly [SettingName, Setting])[];

/**
 * Reads the settings of a subcommand from its arguments and the environment.
 * - Flags win over variables. Variables that the subcommand does not use are ignored.
 * - An empty variable counts as unset. A trailing newline in a variable is dropped.
 * - Operands (files, names) are returned unchanged, including `-` and everything after `--`.
 */
export function readSettings(subcommand: Subcommand, { args, env }: Source): SettingsResult {
  const { flags, operands, wantsHelp, problems } = readFlags(subcommand, args);
  if (wantsHelp) return { kind: "help" };
  const settings: Record<string, unknown> = {};
  for (const [name, setting] of entries) {
    const read = readSetting(setting, selectSource(setting, { subcommand, flags, env }));
    if ("problem" in read) problems.push(read.problem);
    else settings[name] = read.value;
  }
  if (problems.length === 0) problems.push(...validateSettings(subcommand, settings as Settings));
  if (problems.length > 0) return { kind: "refused", problems };
  return { kind: "settings", settings: settings as Settings, operands };
}

/**
 * The settings of a `run` that was started elsewhere, perhaps in another version. A setting that cannot be parsed gets its
 * default.
 */
export function readRunSettings({ args, env }: Source): Settings {
  const { flags } = readFlags("run", args);
  const values = entries.map(([name, setting]) => {
    const read = readSetting(setting, selectSource(setting, { subcommand: "run", flags, env }));
    return [name, "value" in read ? read.value : (setting.fallback ?? "")];
  });
  return Object.fromEntries(values) as Settings;
}

type FlagValue = string | boolean | readonly (string | boolean)[] | undefined;

interface ParsedFlags {
  readonly flags: Readonly<Record<string, FlagValue>>;
  readonly operands: readonly string[];
  readonly wantsHelp: boolean;
  readonly problems: SettingProblem[];
}

/** If the subcommand does not use the setting, both the flag and the environment are ignored. */
function selectSource(
  { usedBy, flag = "" }: Setting,
  { subcommand, flags, env }: { subcommand: Subcommand; flags: ParsedFlags["flags"]; env: Source["env"] },
): { flagValue: FlagValue; env: Source["env"] } {
  return usedBy.includes(subcommand) ? { flagValue: flags[flag], env } : { flagValue: undefined, env: {} };
}

function readFlags(subcommand: Subcommand, args: readonly string[]): ParsedFlags {
  const options: Record<string, ParseArgsOptionDescriptor> = { help: { type: "boolean", short: "h" } };
  const used = entries.map(([, setting]) => setting).filter((it) => it.usedBy.includes(subcommand));
  const stripped = stripAlwaysOnValues(args, used);
  for (const { flag, short, placeholder, isList = false } of used) {
    if (flag === undefined) continue;
    options[flag] = {
      type: placeholder === undefined ? "boolean" : "string",
      multiple: isList,
      ...(short !== undefined && { short }),
    };
  }
  const { values, positionals, tokens } = parseArgs({
    // kubectl accepts `-o=json`, where parseArgs would read the value "=json".
    args: stripped.args.map((arg) => {
      const [flag] = Object.entries(options).find(([, it]) => it.short !== undefined && arg.startsWith(`-${it.short}=`)) ?? [];
      return flag === undefined ? arg : `--${flag}${arg.slice(2)}`;
    }),
    options,
    strict: false,
    allowPositionals: true,
    tokens: true,
  });
  const problems = [...stripped.problems];
  for (const token of tokens) {
    if (token.kind !== "option") continue;
    const option = Object.hasOwn(options, token.name) ? options[token.name] : undefined;
    if (option === undefined) problems.push(describeUnknownFlag(token.rawName, { subcommand, known: Object.keys(options) }));
    else if (option.type === "string" && token.value === undefined) {
      problems.push({ code: "InvalidSetting", message: `${token.rawName} requires a value. Use ${token.rawName}=VALUE.` });
    } else if (option.type === "boolean" && token.value !== undefined) {
      problems.push({ code: "InvalidSetting", message: `${token.rawName} does not take a value. Remove the value.` });
    }
  }
  // An argument after an unknown flag is probably its value, so do not report it as well.
  if (problems.length === 0) problems.push(...validateOperands(subcommand, positionals));
  return { flags: values, operands: positionals, wantsHelp: values["help"] === true, problems };
}

/** Reports operands of a subcommand that takes only flags. Usually they are a flag's second value, which would be ignored. */
function validateOperands(subcommand: Subcommand, operands: readonly string[]): readonly SettingProblem[] {
  if (operands.length === 0 || subcommandTexts[subcommand].operands !== "") return [];
  const found = operands.map((it) => JSON.stringify(it.slice(0, 100))).join(", ");
  const remedy = `Repeat the flag for each value, or see "signalman ${subcommand} --help".`;
  return [{ code: "WrongArguments", message: `expected only flags, but found ${found}. ${remedy}` }];
}

function describeUnknownFlag(
  rawName: string,
  { subcommand, known }: { subcommand: Subcommand; known: readonly string[] },
): SettingProblem {
  const suggestion = findClosestMatch(rawName.replace(/^-+/, ""), known);
  const remedy = suggestion === null ? `See "signalman ${subcommand} --help".` : `Did you mean --${suggestion}?`;
  return { code: "UnknownFlag", message: `unknown flag ${rawName}. ${remedy}` };
}

function readSetting(
  setting: Setting,
  { flagValue, env }: { flagValue: FlagValue; env: Source["env"] },
): { readonly value: unknown } | { readonly problem: SettingProblem } {
  const { flag, variable, placeholder, parse = String, isList = false, isSecret = false, fallback = "" } = setting;
  // A switch inverts its default, so `--no-app` sets `app` to false.
  if (placeholder === undefined) return { value: flagValue === true ? fallback !== true : fallback };
  const texts = flagValue === undefined ? readVariable(setting, env) : [flagValue].flat();
  const source = flagValue === undefined ? variable : `--${flag}`;
  try {
    const values = texts.filter((it) => typeof it === "string").map((text) => readValue(text, { parse, source, isSecret }));
    return { value: isList ? values : (values.at(-1) ?? fallback) };
  } catch (error) {
    return { problem: { code: "InvalidSetting", message: (error as Error).message } };
  }
}

/** The value of the variable. A list is split at commas. */
function readVariable({ variable, otherVariable = "", isList = false }: Setting, env: Source["env"]): readonly string[] {
  if (variable === undefined) return [];
  const text = trimTrailingNewlines(env[variable] ?? "") || trimTrailingNewlines(env[otherVariable] ?? "");
  const texts = isList ? text.split(",").map((it) => it.trim()) : [text];
  return texts.filter((it) => it !== "");
}

function readValue(
  text: string,
  { parse, source, isSecret }: { parse: (text: string) => unknown; source: string | undefined; isSecret: boolean },
): unknown {
  if (text === "") throw new Error(`${source} is empty. Set a value, or omit it.`);
  try {
    return parse(text);
  } catch (error) {
    const quoted = isSecret ? "" : `${JSON.stringify(text.slice(0, 100))} `;
    throw new Error(`${source} ${quoted}${(error as Error).message}`, { cause: error });
  }
}
