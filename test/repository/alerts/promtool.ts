import { execFile } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ruleFile } from "../deploy/alert-rules.ts";

/** A series as promtool's tests write it, a value each minute: "0x9 3x50" is 0 ten times, then 3. */
export interface Series {
  readonly series: string;
  readonly values: string;
}

export interface AlertCase {
  readonly series: readonly Series[];
  /** The evaluation time, counted from the first value: "1h". */
  readonly at: string;
  /** The labels `alertname` and `shard` of every alert that has fired in the hour before. */
  readonly fired: readonly string[];
}

/** Runs a case against deploy/alerts.yaml in promtool (`PROMTOOL`, else from the PATH). Returns the errors, or "". */
export async function promtool({ series, at, fired }: AlertCase): Promise<string> {
  const hasFired = 'group by (alertname, shard) (present_over_time(ALERTS{alertstate="firing"}[1h]))';
  const expected = fired.map((labels) => ({ labels, value: 1 }));
  return await testRules(ruleFile, {
    input_series: series,
    promql_expr_test: [{ expr: hasFired, eval_time: at, exp_samples: expected }],
  });
}

/** Runs one of promtool's tests, with a value each minute. Returns the errors, or "". */
export async function testRules(rules: object, test: object): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "signalman-alerts-"));
  const [file, played] = [join(folder, "case.json"), { interval: "1m", ...test }];
  try {
    // JSON is YAML.
    await writeFile(join(folder, "rules.json"), JSON.stringify(rules));
    await writeFile(file, JSON.stringify({ rule_files: ["rules.json"], evaluation_interval: "1m", tests: [played] }));
    return await new Promise((resolve) => {
      execFile(process.env["PROMTOOL"] ?? "promtool", ["test", "rules", file], (error, stdout, stderr) => {
        resolve(error === null ? "" : `${error.message}\n${stdout}${stderr}`);
      });
    });
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
