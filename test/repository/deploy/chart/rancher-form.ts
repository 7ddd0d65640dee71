import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { chartFolder } from "./render.ts";

type Values = Readonly<Record<string, unknown>>;

interface Question {
  readonly variable: string;
  readonly type: string;
  readonly options?: readonly string[];
  readonly default?: unknown;
}

const read = (file: string): unknown => parse(readFileSync(join(chartFolder, file), "utf8"));

export const chartDefaults = read("values.yaml") as Values;
export const { questions } = read("questions.yaml") as { questions: readonly Question[] };

/**
 * The values that Rancher sends to Helm if nobody touches the form. `installed` has the user's values of an existing release.
 *
 * The model follows rancher/dashboard at 17ad8a68ba. Its install page merges the installed values over values.yaml. Each question
 * then fills in its default if the value is undefined, also in an upgrade. Only what differs from values.yaml is sent.
 * If values.yaml declares a `systemDefaultRegistry`, the page sets it to Rancher's `defaultRegistry`.
 */
export function untouchedFormValues(installed: Values = {}, defaultRegistry = ""): Values {
  let shown = mergeValues(chartDefaults, installed);
  for (const { variable, default: value } of questions) {
    const answer = variable.split(".").reduceRight((inner, name) => ({ [name]: inner }), value);
    if (value !== undefined) shown = mergeValues(answer as Values, shown);
  }
  if (JSON.stringify(chartDefaults["global"]).includes('"systemDefaultRegistry"'))
    shown = mergeValues(shown, { global: { cattle: { systemDefaultRegistry: defaultRegistry } } });
  return mergeValues(diffValues(chartDefaults, shown), { global: { cattle: { clusterId: "local", clusterName: "local" } } });
}

const isMap = (value: unknown): value is Values => typeof value === "object" && value !== null && !Array.isArray(value);

function mergeValues(base: Values, over: Values): Values {
  const entries = Object.entries(over).map(([name, value]) => {
    const below = base[name];
    return [name, isMap(below) && isMap(value) ? mergeValues(below, value) : value] as const;
  });
  return { ...base, ...Object.fromEntries(entries) };
}

function diffValues(base: Values, changed: Values): Values {
  const entries = Object.entries(changed).flatMap(([name, value]) => {
    const before = base[name];
    if (JSON.stringify(before) === JSON.stringify(value)) return [];
    return [[name, isMap(before) && isMap(value) ? diffValues(before, value) : value] as const];
  });
  return Object.fromEntries(entries);
}
