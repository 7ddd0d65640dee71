import { describe, expect, test } from "vitest";
import { readSettings } from "./settings.ts";

describe.each(["send", "explain"] as const)("%s", (subcommand) => {
  const read = (flags: string) => readSettings(subcommand, { args: [...flags.split(" "), "shop"], env: {} });

  test.each(["", "=true", "=TRUE", "=1", " true"])("accepts --require-secret-label%s", (value) => {
    expect(read(`--require-secret-label${value}`)).toMatchObject({ kind: "settings", operands: ["shop"] });
  });

  test.each([
    ...["=false", "=False", "=0", "=no", "=", " false", " off"].map((it) => `--require-secret-label${it}`),
    "--no-require-secret-label",
  ])("rejects %s with the remedy", (flags) => {
    const message: unknown = expect.stringMatching(/cannot be turned off. Remove the flag, and label .* Never label/);
    expect(read(flags)).toEqual({ kind: "refused", problems: [{ code: "InvalidSetting", message }] });
  });
});
