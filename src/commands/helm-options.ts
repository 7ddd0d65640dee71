import type { ShellOptions } from "../core/text/shell-command.ts";

/** Values of the chart, by their paths. */
export type HelmValues = Readonly<Record<string, string | boolean | readonly string[]>>;

/**
 * The options of Helm that set these values. `--set` has a syntax of its own, in which a comma starts another value and digits
 * make a number. So it gets only plain text, and all else is passed as JSON. A list replaces the previous list.
 */
export function toHelmOptions(values: HelmValues): readonly ShellOptions[] {
  return Object.entries(values).map(([path, value]) =>
    typeof value === "boolean" || (typeof value === "string" && /^(?!(?:\d+|true|false|null)$)\w[\w:./-]*$/i.test(value))
      ? { "--set": `${path}=${value}` }
      : { "--set-json": `${path}=${JSON.stringify(value)}` },
  );
}
