import type { Setting } from "./setting.ts";
import type { SettingProblem } from "./setting-problem.ts";

const trueWord = /^(?:true|t|yes|y|on|1)$/i;
const falseWord = /^(?:false|f|no|n|off|0)$/i;

/**
 * Handles the switches that cannot be turned off, in each way that people write them: `--x=false`, `--x false` and `--no-x`.
 * Returns the arguments without their values, and a problem for each attempt to turn one off.
 */
export function stripAlwaysOnValues(
  args: readonly string[],
  settings: readonly Setting[],
): { readonly args: readonly string[]; readonly problems: readonly SettingProblem[] } {
  const rest = [...args];
  const kept: string[] = [];
  const problems: SettingProblem[] = [];
  while (rest.length > 0 && rest[0] !== "--") {
    const arg = rest.shift() ?? "";
    const [, negation, flag, inlineValue] = /^--(no-)?([^=]+)(?:=(.*))?$/s.exec(arg) ?? [];
    const remedy = settings.find((it) => it.flag === flag)?.alwaysOnRemedy;
    if (remedy === undefined) {
      kept.push(arg);
      continue;
    }
    const value = inlineValue ?? shiftBooleanWord(rest) ?? "true";
    if (negation === undefined && trueWord.test(value)) kept.push(`--${flag}`);
    else problems.push({ code: "InvalidSetting", message: `--${flag} is always on, and cannot be turned off. ${remedy}` });
  }
  return { args: [...kept, ...rest], problems };
}

function shiftBooleanWord(args: string[]): string | undefined {
  const [next = ""] = args;
  return trueWord.test(next) || falseWord.test(next) ? args.shift() : undefined;
}
