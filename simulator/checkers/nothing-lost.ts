import { namespace } from "../simulation/simulated-notification.ts";
import type { ObservedNotification, ObservedWorld } from "./observed-world.ts";
import { type FinalState, finalStates } from "./final-state.ts";
import { isFirstSight } from "./first-sight.ts";
import { type Marks, marksOf } from "./marks.ts";
import { appsOf, isCancelledOut } from "./own-apps.ts";
import { toldStreams } from "./told-event.ts";
import type { Checker, Violation } from "./violation.ts";

const deployed: ReadonlySet<string> = new Set(["GitRepoReady", "GitRepoRolledBack"]);
const failed: ReadonlySet<string> = new Set(["GitRepoFailed", "GitRepoDegraded"]);

/**
 * Checks that once the world has settled, each stream's last message and the status of Fleet's commit show the true state.
 * targets.ts covers worlds with targets.
 */
export const nothingLost: Checker = (world) => {
  if (world.isDivided) return [];
  const { notification, team, marksMore } = world;
  return [notification, ...(team === null ? [] : [team])].flatMap((by) => {
    const told = by.webhooks.filter((it) => by.forms.now(it).isThere);
    const marks = marksOf(world, by).filter((it) => marksMore || !ofMoreMarks.has(it.destination));
    return finalStates(world, by).flatMap((state) => [
      ...told.flatMap((destination) => streamLoss(world, state, { by: by.name, destination })),
      ...marks.flatMap((it) => statusLoss(world, { ...state, by }, it)),
    ]);
  });
};

const ofMoreMarks: ReadonlySet<string> = new Set(["check", "environment"]);

/** Reports a violation if the stream's last message does not match the final state. */
export function streamLoss(
  world: ObservedWorld,
  state: FinalState,
  { by, destination }: { by: string; destination: string },
): Violation[] {
  const { gitRepo, uid, target, commit, phase } = state;
  const stream = `Notification/${namespace}/${by}/${destination}:${namespace}/${gitRepo.name}:${target}`;
  const told = toldStreams(world.ledger.of("hook")).get(stream);
  const own = told?.findLast((it) => it.uid === uid);
  if (own === undefined && isFirstSight(world, state, { by, destination, gitRepo: gitRepo.name })) return [];
  // A recreated GitRepo continues the previous one's stream, so its state may have been reported already.
  const last = own ?? told?.at(-1);
  // Repository dispatches report outcomes, but not a later degradation.
  const isOutcome = destination === "workflows" && last !== undefined && deployed.has(last.type);
  const isRight = last?.at === commit && (isOutcome || (phase === "ready" ? deployed : failed).has(last.type));
  if (isRight) return [];
  const said = last === undefined ? "nothing" : `${last.type} of ${last.at}`;
  return [{ promise: "nothing lost", ms: world.nowMs, text: `${stream} was told ${said} at last; ${commit} is ${phase}` }];
}

const stateOfWhole = { ready: "success", failed: "failure" } as const;

/** The states that a status by app may show on Fleet's commit. The commit needs no status if it changes no app. */
function statesByApp(world: ObservedWorld, state: FinalState): readonly string[] {
  const [{ name, repository }, { commit, phase }] = [state.gitRepo, state];
  const apps = appsOf(repository, commit);
  if (apps.length === 0) return ["none", "success", stateOfWhole[phase]];
  const runs = world.truth.wasTrue({ gitRepo: name, tree: repository.commit(commit).tree, apps }, [world.nowMs, world.nowMs]);
  return [runs ? "success" : "failure", ...(isCancelledOut(world, state, commit) ? ["none"] : [])];
}

function statusLoss(world: ObservedWorld, state: FinalState & { by: ObservedNotification }, marks: Marks): Violation[] {
  const { gitRepo, commit, phase, by } = state;
  const names = marks.namesOf(gitRepo.name);
  const isOurs = (it: { context: string; repository: string }) =>
    names.includes(it.context) && it.repository === gitRepo.repository.name;
  const statuses = world.gitHub.latestStatuses().filter(isOurs);
  // A commit keeps its outcome under the original context, even if the context changes later (docs/reference/guarantees-in-detail.md).
  const onCommit = statuses.filter(({ sha, state }) => sha === commit && (names.length === 1 || state !== "error"));
  const expected = world.isByApp && marks.destination === "status" ? statesByApp(world, state) : [stateOfWhole[phase]];
  const shown = onCommit.find((it) => expected.includes(it.state)) ?? onCommit.at(-1);
  // A recreated GitRepo has a new first observation.
  const isUntold = statuses.length === 0 || (shown === undefined && (world.isDisturbed || by.isChanged));
  const stream = { by: by.name, destination: marks.destination, gitRepo: gitRepo.name };
  if (isUntold && isFirstSight(world, state, stream)) return [];
  if (expected.includes(shown?.state ?? "none")) return [];
  const said = shown === undefined ? "nothing" : `${shown.state} "${shown.description}"`;
  const context = marks.nameOf(gitRepo.name);
  return [{ promise: "nothing lost", ms: world.nowMs, text: `${context} shows ${said} on ${commit}, which is ${phase}` }];
}
