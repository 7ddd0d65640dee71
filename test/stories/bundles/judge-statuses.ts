import { type Case, type Rested, caseOf } from "./judge.ts";
// Compares each status that `scope: apps` has written with what the simulated clusters had run by then, and the last statuses
// with the comments. It imports nothing from the product.

export interface WrittenStatus {
  readonly ms: number;
  readonly sha: string;
  readonly context: string;
  readonly state: string;
  readonly description: string;
}

export interface Marked {
  /** In the order in which the host accepted them. */
  readonly written: readonly WrittenStatus[];
  /** A pull request's commit on the branch, and its head. */
  readonly commitsOf: (number: number) => readonly string[];
}

export function judgeStatuses(rested: Rested, { written, commitsOf }: Marked): readonly string[] {
  return rested.merges.flatMap((merge) => {
    const it = caseOf(merge, rested);
    return commitsOf(merge.number).flatMap((sha) => {
      const own = written.filter((status) => status.sha === sha);
      const findings = [...own.flatMap((status) => [...untrue(status, it)]), ...misordered(own), ...disagreeing(own.at(-1), it)];
      return findings.map((text) => `#${merge.number} ${sha.slice(0, 7)} "${own.at(-1)?.description}": ${text}`);
    });
  });
}

function* untrue({ ms, state, description }: WrittenStatus, it: Case): Iterable<string> {
  const named = ["cart", "pay", "wiki"].filter((app) => new RegExp(`^[^:]*\\b${app}\\b`).test(description));
  if (named.some((app) => !it.apps.includes(app))) yield `"${description}" names another app`;
  if (state === "failure" && !it.mayHaveFailed && !description.startsWith("Reverted")) yield `blame: "${description}"`;
  if (state !== "success" || description === "No changes") return;
  const hasRun = (app: string, runs: Case["runs"]) =>
    runs.some((run) => run.app === app && run.isHealthy && run.fromMs <= ms && run.untilMs >= it.ms);
  // A superseded change passes if its replacement runs.
  const runs = description.startsWith("Superseded") ? it.runs : it.ownRuns;
  if (!it.apps.every((app) => hasRun(app, runs))) yield `false green: "${description}" came before its apps had run`;
}

function* misordered(own: readonly WrittenStatus[]): Iterable<string> {
  const success = own.findIndex((it) => it.state === "success");
  if (success !== -1 && own.slice(success).some((it) => it.state === "pending")) yield "order: pending after its success";
  if (own.some((it, index) => it.state === own[index - 1]?.state && it.description === own[index - 1]?.description))
    yield "written twice";
}

function* disagreeing(last: WrittenStatus | undefined, { row, isWell }: Case): Iterable<string> {
  if (row.startsWith("✅") && last?.state !== "success") yield `its comment says "${row}"`;
  if (/^❌|[fF]ailing/.test(row) && last?.state !== "failure") yield `its comment says "${row}"`;
  if (isWell && last?.state === "pending") yield "silence: its bundles are at rest";
}
