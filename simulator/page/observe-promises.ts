import { demoNames } from "../demo-world.ts";
import type { Said } from "./chronicle.ts";
import type { OvertakenView, PromisesView, SaidView, WordView } from "./demo-view.ts";
import { webhooksOutOfOrder } from "../story/promises.ts";
import { gateContext } from "../story/gate-step.ts";
import { statusesOf, subjectOf, type Observed } from "./observed.ts";

/** How many of the newest entries the page shows. */
const shown = { words: 6, crashes: 3, survivors: 4 } as const;

/** Pairs each "deployed" report of the naive reader with Signalman's status for the same commit. Newest first. */
export function observeWords({ world, chronicle, startMs }: Observed): readonly WordView[] {
  const { naive, signalman } = chronicle;
  return naive
    .map((claim, index): WordView => {
      const untilMs = naive.findLast((it, at) => at > index && it.commit === claim.commit)?.atMs ?? Number.POSITIVE_INFINITY;
      const rolledBack = `Rolled back to ${claim.commit.slice(0, 7)}`;
      const answer = signalman.find(
        (it) =>
          it.atMs >= claim.atMs && it.atMs < untilMs && (it.commit === claim.commit || it.description.startsWith(rolledBack)),
      );
      return {
        commit: claim.commit,
        subject: subjectOf(world, claim.commit),
        naive: said(claim, startMs),
        signalman:
          answer === undefined
            ? null
            : { ...said(answer, startMs), context: "", state: answer.state, description: answer.description },
      };
    })
    .slice(-shown.words)
    .toReversed();
}

/** The observed figures for the three promises. */
export function observePromises(observed: Observed): PromisesView {
  const { world, chronicle, startMs } = observed;
  const clusterCount = demoNames.clusters.length;
  // A pull request's head commit gets the same status as the merged commit. Count only the merged commit.
  const merged = new Set(world.commits());
  const successes = chronicle.signalman.filter(({ state, commit }) => state === "success" && merged.has(commit));
  const wrong = (list: readonly Said[]) => list.filter((it) => !it.isBorneOut).length;
  const overtaken = overtakenCommits(observed);
  const accepted = world.receiver.accepted();
  const ids = accepted.map(({ headers }) => headers["webhook-id"] ?? "");
  const tried = world.receiver.requests.map(({ headers }) => headers["webhook-id"] ?? "");
  return {
    clusterCount,
    naive: { said: chronicle.naive.length, wrong: wrong(chronicle.naive) },
    signalman: { said: successes.length, wrong: wrong(successes) },
    overtaken: overtaken.at(-1) ?? null,
    delivered: {
      count: accepted.length,
      waiting: new Set(tried.filter((id) => !ids.includes(id))).size,
      twice: ids.length - new Set(ids).size,
      outOfOrder: webhooksOutOfOrder(world).length,
    },
    crashes: chronicle.crashes
      .slice(-shown.crashes)
      .toReversed()
      .map(({ crash, owed, survivors }) => ({
        atMs: crash.atMs - startMs,
        pid: crash.pid,
        upMs: crash.upMs === null ? null : crash.upMs - startMs,
        owed,
        survivors: survivors.slice(0, shown.survivors).map(({ text, atMs }) => ({ text, atMs: atMs - startMs })),
      })),
  };
}

function overtakenCommits({ world, chronicle }: Observed): readonly OvertakenView[] {
  return [...chronicle.overtaken].map((commit) => {
    const description = statusesOf(world, commit).find((it) => it.context !== gateContext)?.description ?? "";
    return { commit, subject: subjectOf(world, commit), description };
  });
}

function said({ atMs, held, isBorneOut }: Said, startMs: number): SaidView {
  return { atMs: atMs - startMs, held, isBorneOut };
}
