import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";

export interface AlertRule {
  readonly alert: string;
  readonly expr: string;
  /** "15m"; absent: it fires at once. */
  readonly for?: string;
  readonly labels: { readonly severity: string };
  readonly annotations: { readonly summary: string; readonly description: string };
}

/** A Prometheus rule file. */
interface RuleFile {
  readonly groups: readonly { readonly name: string; readonly rules: readonly AlertRule[] }[];
}

/** The rules of deploy/alerts.yaml, as Prometheus reads them. */
export const ruleFile = (
  parse(readFileSync(join(import.meta.dirname, "../../../deploy/alerts.yaml"), "utf8")) as { spec: RuleFile }
).spec;

export const alertRules = ruleFile.groups.flatMap(({ rules }) => rules);

/** The chart adds only the links to the board, and the test alert. */
export const appRulesPath = join(import.meta.dirname, "../../../deploy/chart/files/app-alerts.yaml");
