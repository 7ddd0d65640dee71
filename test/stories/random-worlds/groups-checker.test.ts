import { expect, test } from "vitest";
import { groups } from "../../../simulator/checkers/groups.ts";
import type { ObservedWorld } from "../../../simulator/checkers/observed-world.ts";
import { DestinationForms } from "../../../simulator/simulation/destination-forms.ts";
import { Ledger } from "../../../simulator/simulation/ledger.ts";
import { QuestionTimeline } from "../../../simulator/simulation/question-timeline.ts";
import { RepositoryTruth } from "../../../simulator/simulation/repository-truth.ts";
import { WantedTimeline } from "../../../simulator/simulation/wanted-timeline.ts";

const context = "fleet/fleet-default@main";

/** The checker's findings for the shared status of two GitRepos, of which the second lags. */
function findings(state: string, { isGrouped = true, shownOn = context } = {}) {
  const repository = new RepositoryTruth("app");
  const sha = "a".repeat(40);
  repository.add({ sha, parents: [], tree: new Map(), pushedMs: 0, knownMs: 0, pullRequest: null });
  repository.moveHead(sha, 0);
  const gitRepos = ["shop", "pay"].map((name) => {
    return { name, repository, isThere: true, absences: [], branch: "main", revision: "", movedMs: -Infinity };
  });
  const ledger = new Ledger();
  const status = { repository: "app", sha, context: shownOn, state, description: "2/2 GitRepos deployed", place: 0, page: "" };
  ledger.add({ kind: "status", ms: 100_000, sinceMs: 100_000, process: 1, isLate: false, ...status });
  const world = {
    nowMs: 200_000,
    ledger,
    gitHub: { latestStatuses: () => [status], made: () => [], comments: () => [], trespasses: [] },
    truth: { wasTrue: ({ gitRepo }) => gitRepo === "shop", targetSinceMs: () => 0 },
    wanted: new WantedTimeline(),
    questions: new QuestionTimeline(),
    gitRepos,
    find: (name) => gitRepos.find((it) => it.name === name) ?? gitRepos[0]!,
    objects: { uidOf: (name) => name },
    marksMore: false,
    isByApp: false,
    isDivided: false,
    isGrouped,
    shards: [""],
    given: new Map(),
    notification: {
      name: "deployments",
      isThere: true,
      isChanged: false,
      selects: () => true,
      forms: new DestinationForms(),
      webhooks: [],
      maxHoldMs: 0,
      silencesOf: () => [],
      orderAtFirst: () => "latest",
    },
    team: null,
    isDisturbed: false,
    pollingIntervalMs: 0,
    skewMs: 0,
    staleMaxMs: 0,
    unseenMs: 0,
    fleet: { clusterNames: [], isHeldBack: () => false, holds: () => true, hasCloned: () => true },
    stages: new Map(),
  } satisfies ObservedWorld;
  return groups(world).map((it) => it.text);
}

test("finds a success that is false for one GitRepo, both when it is sent and at the end", () => {
  const [lie, loss] = findings("success");
  expect(lie).toContain("pay denies it");
  expect(loss).toMatch(/shows success .*: shop ready, pay failed/);
});

test("finds a status that is still pending at the end", () => {
  expect(findings("pending").join()).toContain("shows pending");
});

test("counter-test: accepts a true status, a world without groups, and other contexts", () => {
  expect(findings("failure")).toEqual([]);
  expect(findings("success", { isGrouped: false })).toEqual([]);
  expect(findings("success", { shownOn: "fleet/fleet-default/shop" }).some((it) => it.includes("denies"))).toBe(false);
});
