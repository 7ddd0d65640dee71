import { beforeAll, describe, expect, test } from "vitest";
import { type ReadyRule, readyRule } from "../../../../src/core/verdict/ready-rule/ready-rule.ts";
import { falseSuccesses, falseWords, type Judgeable, judged, readJudgeables } from "./judged.ts";

const settleMs = 15_000;
let recordings: readonly Judgeable[] = [];
beforeAll(async () => {
  recordings = await readJudgeables();
});

/** Live resources were edited by hand: that does not undo a deployment (README of the recordings). */
const driftedByHand = "0.16.1-12-drift";

describe("the rule of fleet-facts §1.3 over every recording", () => {
  test("with the settle time, there is no false success", () => {
    const lies = recordings
      .filter((it) => it.name !== driftedByHand && falseSuccesses(it, { settleMs }).length > 0)
      .map((it) => it.name);
    expect(lies).toEqual([]);
  });

  test("where the rule holds to the end, success on the last commit comes within 1 s after the settle time", () => {
    const late: string[] = [];
    for (const recording of recordings) {
      let wholeSinceMs = Infinity;
      let readyMs = Infinity;
      judged(recording, { settleMs }, ({ ms, rollout }) => {
        const isWhole = rollout.phase === "ready" || rollout.confirming;
        wholeSinceMs = isWhole ? Math.min(wholeSinceMs, ms) : Infinity;
        readyMs = rollout.phase === "ready" ? Math.min(readyMs, ms) : Infinity;
      });
      if (wholeSinceMs !== Infinity && readyMs > wholeSinceMs + settleMs + 1_000) late.push(recording.name);
    }
    expect(late).toEqual([]);
  });

  test("counter-test: without the settle time, problems that Fleet has not noticed yet cause false successes", () => {
    const lies = recordings.filter((it) => falseWords(it, { settleMs: 0 }) > 0);
    expect(lies.length).toBeGreaterThan(3);
  });
});

type Part = keyof ReadyRule;

/** The rule without one clause. */
function without(part: Part, name: string): ReadyRule {
  const { [name]: _omitted, ...others } = readyRule[part];
  return { ...readyRule, [part]: others };
}

/**
 * For each clause: how many recordings have more false verdicts without it, and the first of them. The settle time is off, so that every
 * window shows. "none" means that the other clauses cover it in all recordings.
 */
describe("each part of the rule, omitted", () => {
  const clauses = (Object.keys(readyRule) as Part[]).flatMap((part) =>
    Object.keys(readyRule[part]).map((name) => [part, name] as const),
  );

  test("the recordings that go wrong without it", () => {
    const plain = new Map(recordings.map((it) => [it.name, falseWords(it, { settleMs: 0 })]));
    const table = clauses.map(([part, name]) => {
      const rule = without(part, name);
      const worse = recordings
        .filter((it) => falseWords(it, { settleMs: 0, rule }) > (plain.get(it.name) ?? 0))
        .map((it) => it.name);
      return `${part} ${name}: ${worse.length === 0 ? "none" : `${worse.length}, ${worse[0]}`}`;
    });
    expect(table).toMatchInlineSnapshot(`
      [
        "applied commit: none",
        "applied accepted: none",
        "applied observedGeneration: none",
        "applied updateGeneration: none",
        "applied job: 7, 0.13.15-04-job-fails-then-fix",
        "applied gitJobStatus: none",
        "confirmed poll: 3, 0.13.15-04-job-fails-then-fix",
        "confirmed branchHead: none",
        "confirmed branchAndRevision: none",
        "confirmed revision: none",
        "bundle notDeleting: none",
        "bundle commit: none",
        "bundle version: none",
        "bundle noError: none",
        "bundle observedGeneration: none",
        "cluster notDeleting: none",
        "cluster commit: none",
        "cluster notPaused: none",
        "cluster notOffSchedule: none",
        "cluster notWaitingForValues: none",
        "cluster staged: none",
        "cluster content: none",
        "cluster options: none",
        "cluster applied: 20, 0.13.15-02-second-commit",
        "cluster installed: none",
        "cluster ready: none",
        "cluster reached: none",
        "cluster nonModified: none",
        "cluster readyCondition: none",
        "cluster deployedCondition: none",
        "cluster monitoredCondition: none",
      ]
    `);
  });
});
