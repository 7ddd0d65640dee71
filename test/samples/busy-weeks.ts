import type { PastRollout, RolloutHistory, RolloutOutcome } from "../../src/core/rollout-history/rollout-history.ts";
import { sampleCommit, sampleHistory, samplePastRollout, samplePullRequest } from "./rollout-history.ts";

const minuteMs = 60_000;
const hourMs = 3_600_000;
const titles = [
  "Show the delivery date in the basket",
  "Retry a payment that timed out",
  "Update the base image",
  "Cache the price list for a minute",
  "Raise the memory limit to 512Mi",
  "Add gift cards",
  "Log slow queries",
];

interface Plan {
  readonly gitRepo: string;
  /** The pull request before the first. */
  readonly from: number;
  /** For each stage, one letter for each change, oldest first. A space is a change that went out with the next. */
  readonly stages: Readonly<Record<string, string>>;
}

const outcomes: Readonly<Record<string, RolloutOutcome>> = {
  ".": "deployed",
  x: "failed",
  r: "recovered",
  ">": "deploying",
  "-": "replaced",
};

const plans: readonly Plan[] = [
  { gitRepo: "shop", from: 400, stages: { dev: "..x..-...r.....", staging: "..x.. ...r....", production: ". .. .  x.  x" } },
  { gitRepo: "payments", from: 120, stages: { dev: "........", staging: ".......>", production: ". . ..." } },
  { gitRepo: "search", from: 82, stages: { dev: "......", staging: "......", production: ".. .." } },
  { gitRepo: "website", from: 55, stages: { dev: ".....", staging: ".....", production: ". . ." } },
];

/** Sample histories of four apps on three stages, which end shortly before `now`. */
export function busyWeeks(now: number): readonly RolloutHistory[] {
  return plans.flatMap((plan) =>
    Object.entries(plan.stages).map(([target, letters], targetIndex) => {
      const rollouts = rolloutsOf(plan, letters, now - (40 - 19 * targetIndex) * minuteMs);
      const repo = `https://github.com/acme/${plan.gitRepo}`;
      const history = sampleHistory({ gitRepo: plan.gitRepo, repo, target, targetIndex, rollouts });
      const { commit, state, sinceMs } = history.current;
      const healthyForMs = 24 * hourMs;
      const times = state === "deployed" && { healthySinceMs: sinceMs, opensAtMs: sinceMs + healthyForMs };
      const isOver = times && times.opensAtMs < now;
      const gate = { commit, healthyForMs, state: isOver ? "passed" : "pending", ...(!isOver && times) } as const;
      return { ...history, ...(target === "staging" && { gate }) };
    }),
  );
}

function rolloutsOf({ gitRepo, from, stages }: Plan, letters: string, lastMs: number): PastRollout[] {
  const count = Math.max(...Object.values(stages).map((it) => it.length));
  const web = `https://github.com/acme/${gitRepo}`;
  const pull = (number: number) =>
    samplePullRequest(number, { title: titles[number % titles.length] ?? "", url: `${web}/pull/${number}` });
  const rollouts: PastRollout[] = [];
  let deployed = 0;
  for (const [index, letter] of letters.split("").entries()) {
    const outcome = outcomes[letter];
    if (outcome === undefined) continue;
    const number = from + index + 1;
    const left = count - 1 - index;
    const startedMs = lastMs - (left * 19 + ((left * left) % 7) * 2) * hourMs;
    const pullRequests = Array.from({ length: index + 1 - deployed }, (_, it) => pull(from + deployed + it + 1));
    const title = `${pull(number).title} (#${number})`;
    const rollout = samplePastRollout(number, {
      outcome,
      startedMs,
      title,
      pullRequests,
      commitUrl: `${web}/commit/${sampleCommit(number)}`,
    });
    const { deployedMs } = rollout;
    for (const [place, older] of rollouts.entries())
      if (older.failure && deployedMs !== undefined)
        rollouts[place] = { ...older, failure: { untilMs: deployedMs, ...older.failure } };
    if (deployedMs !== undefined) deployed = index + 1;
    rollouts.unshift(rollout);
  }
  return rollouts;
}
