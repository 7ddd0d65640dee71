import { repositoryKeyOf } from "../../core/git/parse-repository.ts";
import { type App, type Stage, appsOf, formerWholesOf, gitRepoOf } from "../../core/history/questions/apps.ts";
import { bundleAppsOf } from "../../core/history/questions/bundle-apps.ts";
import { figuresOf } from "../../core/history/questions/figures.ts";
import type { Present } from "../../core/history/questions/present.ts";
import { numberText, plainTitle } from "../../core/history/recognised.ts";
import type { PastRollout, RolloutHistory } from "../../core/history/rollout-history.ts";
import { type Address, periods } from "./address.ts";
import { boardView } from "./board-view.ts";
import { appsAt, choiceAmong, noApp } from "./named-app.ts";
import { rolloutOf, rolloutView } from "./rollout-view.ts";
import { addressOf, stagesNow } from "./stages-now.ts";
import type { AppView, ListedRollout, View } from "./views.ts";
import { presentLead } from "./lead.ts";
import { pageStageOf } from "./page-stage.ts";
import { pastRolloutsOf, shownOutcome } from "../../core/history/questions/past-rollouts.ts";

/** An app's view lists this many of the changes that a stage lacks. */
const lackingListed = 20;

interface Known {
  /** With each GitRepo as a whole, sorted, trouble first. */
  readonly apps: readonly App[];
  /** See `formerAmong`. Old links lead to their rollouts. */
  readonly former?: readonly RolloutHistory[];
  readonly present: Present;
  readonly now: number;
}

/** The view that an address names. */
export function viewAt(address: Address, known: Known): View {
  const { now } = known;
  const shown = bundleAppsOf(known.apps);
  if (address.app === undefined) return boardView(shown, address, known);
  // A commit's status links to its whole GitRepo.
  const apps = [...shown, ...known.apps];
  const found = appsAt(address, apps);
  if (found[0] === undefined) return noApp(address.app, apps);
  if (found.length > 1) return choiceAmong(found, address);
  const { app, stages } = found[0];
  if (address.commit === undefined) return appView(app, { period: address.period ?? "", now, shown });
  const onTarget = stages.filter((it) => it.history.target === (address.target ?? ""));
  if (onTarget.length > 1)
    return choiceAmong(
      onTarget.map((it) => ({ app, stages: [it] })),
      address,
    );
  const stage = address.target === undefined ? stageOfCommit(address, { stages, former: known.former ?? [] }) : onTarget[0];
  if (stage !== undefined) {
    const onPage = (it: Stage) => pageStageOf({ name: app.name, stage: it }, shown);
    // A status without a target is about all stages, and so is the lead of its page.
    const led = address.target === undefined && stages.includes(stage) ? stages : [stage];
    return rolloutView(onPage(stage), address, led.map(onPage));
  }
  const target = address.target === undefined ? "clusters outside its targets" : `a target named ${address.target}`;
  const link = { text: `All rollouts of ${app.name}`, address: { app: address.app, bundle: address.bundle } };
  return { kind: "nothing", title: "Target not found", text: `${address.app} has no history for ${target}.`, link };
}

/**
 * A status for all clusters links to no target, although each stage may have a history. The link leads to a stage that the commit
 * has changed: to one where it failed, or else to the last. `stages` are those of one GitRepo.
 */
function stageOfCommit(
  address: Address,
  { stages, former }: { stages: readonly Stage[]; former: readonly RolloutHistory[] },
): Stage | undefined {
  const histories = stages.map((it) => it.history);
  const whole = formerWholesOf(histories, former);
  const all = [...stages.toReversed(), ...appsOf(whole).flatMap((it) => it.stages)];
  const knowing = all.flatMap((stage) =>
    [rolloutOf(stage.history, address)].flatMap((it) => (it === null ? [] : { ...it, stage })),
  );
  const changed = knowing.filter((it) => it.rollout !== null && it.rollout.wasFound !== true);
  const best =
    changed.find((it) => it.rollout?.failure !== undefined) ?? changed.find((it) => it.rollout?.deployedMs === undefined);
  const unnamed = stages.find((it) => it.history.target === "");
  return (best ?? changed[0])?.stage ?? unnamed ?? knowing[0]?.stage ?? all[0];
}

function appView(app: App, { period, now, shown }: { period: string; now: number; shown: readonly App[] }): AppView {
  const histories = app.stages.map((it) => it.history);
  const fromMs = Object.hasOwn(periods, period)
    ? now - periods[period as keyof typeof periods]
    : Math.min(...histories.map((it) => Math.min(it.knownSinceMs, it.rollouts.at(-1)?.startedMs ?? now)));
  const stages = stagesNow(app, lackingListed).map((stage, index) => {
    const history = histories[index] as RolloutHistory;
    const { branch, knownSinceMs } = history;
    const rollouts = pastRolloutsOf(history);
    const older = rollouts.filter((it) => it.startedMs < fromMs);
    const ranBefore = older.findIndex(({ deployedMs = Infinity }) => deployedMs < fromMs);
    return {
      ...stage,
      branch,
      knownSinceMs,
      figures: figuresOf(history, now),
      rollouts: rollouts.filter((it) => it.startedMs >= fromMs).map((it) => listed(it, { history, rollouts })),
      before: (ranBefore === -1 ? older : older.slice(0, ranBefore + 1)).map((it) => listed(it, { history, rollouts })),
    };
  });
  const repos = [...new Map(histories.map((it) => [repositoryKeyOf(it.repo), it.repo])).values()];
  const lead = presentLead(app.stages.map((stage) => pageStageOf({ name: app.name, stage }, shown)));
  return { kind: "app", namespace: app.namespace, name: app.name, repos, fromMs, lead, stages };
}

function listed(
  rollout: PastRollout,
  { history, rollouts }: { history: RolloutHistory; rollouts: readonly PastRollout[] },
): ListedRollout {
  const { commit, versions, startedMs, endedMs, deployedMs, removedMs, wasFound, rolledBackFrom } = rollout;
  const { failure: whole, lastChange } = rollout;
  const { author } = lastChange ?? rollout;
  const title = lastChange === undefined ? plainTitle(rollout) : `${numberText(lastChange)} ${plainTitle(lastChange)}`.trim();
  const failure = whole && { sinceMs: whole.sinceMs, untilMs: whole.untilMs, cause: whole.cause, causeFields: whole.causeFields };
  const times = { startedMs, endedMs, deployedMs, removedMs };
  return {
    commit,
    title,
    author,
    versions,
    outcome: shownOutcome(rollout, rollouts),
    ...times,
    wasFound,
    rolledBackFrom,
    failure,
    // A change that Fleet could not read has a page only under its GitRepo.
    address: history.rollouts.includes(rollout)
      ? addressOf(history, rollout)
      : { app: gitRepoOf(history), target: history.target, commit },
  };
}
