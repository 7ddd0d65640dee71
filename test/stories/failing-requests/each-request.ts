import { expect, onTestFinished, test } from "vitest";
import { type Failure, faults, FaultyNetwork, type KnownAnswers } from "./faulty-network.ts";
import type { MergedRepository } from "./merged-repository.ts";
import { playedGitRepo } from "./played-git-repo.ts";
import { Reporting } from "./reporting.ts";

interface Play {
  /** The name of the GitRepo and the Notification. */
  readonly name: string;
  readonly failure: Failure | null;
  readonly known: KnownAnswers;
}

/**
 * Defines one test for each fault. The test runs a rollout without faults to record the requests, and then runs it once for each
 * request, with that request failing. Each run has its own process and GitRepo.
 */
export function failEachRequest(start: () => Promise<MergedRepository>, expected: readonly RegExp[]): void {
  test.each(faults)("%s to any one request delays the report, or the condition names it", async (fault) => {
    const repository = await start();
    onTestFinished(async () => void (await repository.close()));
    const known: KnownAnswers = new Map();
    const clean = await play(repository, { name: "clean-shop", failure: null, known });
    expect(clean.problems, clean.problems.join("\n")).toEqual([]);
    for (const request of expected)
      expect(clean.requests, clean.requests.join("\n")).toContainEqual(expect.stringMatching(request));
    const problems: string[] = [];
    for (const [index, request] of clean.requests.entries()) {
      const played = await play(repository, { name: `n${index}-shop`, failure: { request, fault }, known });
      if (!played.requests.includes(request)) problems.push(`${request}: was not made`);
      problems.push(...played.problems.map((it) => `${request}: ${it}`));
    }
    expect(problems, problems.join("\n")).toEqual([]);
  });
}

/** Fleet's Job for the merged commit runs and fails. A second Job succeeds, and the commit is deployed. */
async function play(repository: MergedRepository, { name, failure, known }: Play) {
  const network = new FaultyNetwork(failure, { known, host: repository.fetch ?? fetch });
  const reporting = new Reporting(network);
  await reporting.start(repository.settings);
  const problems: string[] = [];
  const look = async (wanted: "failure" | "success", { isLast = false } = {}) => {
    const shown = await repository.shown(name);
    const wrong = Object.keys(repository.destinations).filter((kind) => !shows(shown[kind] ?? [], { kind, wanted }));
    const { failing, tries } = reporting;
    const isExplained = !isLast && failure !== null && namesCause(failing?.message ?? "", failure);
    if (isExplained || (wrong.length === 0 && failing === null)) return isExplained;
    const found = Object.fromEntries(wrong.map((it) => [it, shown[it]]));
    problems.push(`${isLast ? "after two hours " : ""}no ${wanted}: ${JSON.stringify({ found, failing, tries })}`);
    return false;
  };
  try {
    const fleet = await playedGitRepo(repository, { name, reporting });
    fleet.job(repository.merged, "unfinished");
    await fleet.pass(2);
    fleet.job(repository.merged, "failed");
    await fleet.pass(4);
    await look("failure");
    fleet.job(repository.merged, "complete");
    fleet.apply();
    await fleet.pass(4);
    if (await look("success")) {
      await fleet.pass(120, { pollMinutes: 10 });
      await look("success", { isLast: true });
    }
  } finally {
    reporting.stop();
  }
  problems.push(...reporting.tries.filter((it) => /undefined|unexpected/.test(it)).map((it) => `names no cause: ${it}`));
  return { requests: network.requests, problems };
}

/** True if the newest state is the expected one, and nothing is shown twice. */
function shows(shown: readonly string[], { kind, wanted }: { kind: string; wanted: "failure" | "success" }): boolean {
  if (kind === "pullRequestComment")
    return shown.length === 1 && shown.every((it) => it.startsWith(wanted === "success" ? "✅ Deployed" : "❌ Failed"));
  return shown.at(-1) === wanted && shown.filter((it) => it === wanted).length === 1;
}

/** Only a denied request may block a report. Every other fault is transient, so its effect must be transient too. */
function namesCause(condition: string, { request, fault }: Failure): boolean {
  // That is what this response means on GitHub.
  if (fault === 404 && request.includes("/installation #") && condition.includes("App is not installed")) return true;
  return (fault === 401 || fault === 403 || fault === 404) && condition.includes(`${fault}: said by the test`);
}
