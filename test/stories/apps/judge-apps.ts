// Checks the table in docs/guide/chat-and-paging.md#who-is-notified. It reads what receivers got and what the clusters ran, and
// imports no product code.

/** The actual states of one app over time, on one GitRepo's clusters in one stage. */
export interface AppTruth {
  readonly app: string;
  readonly gitRepo: string;
  readonly stage: string;
  readonly clusters: readonly string[];
  /** `content` is undefined while the app is not installed. `isAsAsked`: git's newest commit has that content. */
  readonly states: {
    readonly state: { content: string | undefined; isWell: boolean; isEdited: boolean; isAsAsked: boolean };
    fromMs: number;
    untilMs: number;
  }[];
}

export interface Merge {
  readonly number: number;
  readonly ms: number;
  /** Each as "app stage". */
  readonly changed: readonly string[];
}

export interface AppEvent {
  readonly type: string;
  readonly timestamp: string;
  readonly data: {
    readonly apps: readonly { readonly name: string }[];
    readonly gitRepo: { readonly name: string };
    readonly rollout: { readonly clusters: { readonly failed: number } };
    readonly target: { readonly name: string };
    readonly alertKey: string;
    readonly endsFailure: boolean;
    readonly harm?: string;
    readonly summary: string;
    readonly pullRequests: readonly { readonly number: number }[];
  };
}

interface World {
  readonly truths: readonly AppTruth[];
  readonly merges: readonly Merge[];
  /** In the order of their arrival, each `webhook-id` once. */
  readonly events: readonly AppEvent[];
}

/** An agent reports some seconds late, Fleet polls, and a message may wait for other apps. */
const lagMs = 90_000;

const msOf = (event: AppEvent) => Date.parse(event.timestamp);
const isSound = ({ state }: AppTruth["states"][number]) => state.isWell && state.isAsAsked;

/** The findings for a world in a steady state. */
export function judgeApps(world: World): readonly string[] {
  const ofApps = world.truths.flatMap((truth) => {
    const { app, gitRepo, stage } = truth;
    const events = world.events.filter(
      ({ data }) => data.gitRepo.name === gitRepo && data.target.name === stage && data.apps.some((it) => it.name === app),
    );
    const merges = world.merges.filter((it) => it.changed.includes(`${app} ${stage}`));
    const findings = [
      ...events.flatMap((it, index) => judgeEvent(it, { truth, merges, earlier: events.slice(0, index) })),
      ...judgeRest(truth, events),
    ];
    return findings.map((it) => `${app} of ${gitRepo} in ${stage}: ${it}`);
  });
  return [...ofApps, ...world.events.flatMap((it) => foreignChanges(it, world))];
}

function judgeEvent(
  event: AppEvent,
  { truth, merges, earlier }: { truth: AppTruth; merges: readonly Merge[]; earlier: readonly AppEvent[] },
): string[] {
  const [ms, last] = [msOf(event), earlier.at(-1)];
  const lately = truth.states.filter((it) => it.fromMs <= ms + 5_000 && it.untilMs >= ms - lagMs);
  const saysRuns = event.data.summary.includes("but still differs from git");
  const isTrue =
    {
      AppFailed: lately.some((it) => !isSound(it)),
      AppRemoved: lately.some((it) => it.state.content === undefined),
      AppWarning: lately.some((it) => !it.state.isWell),
    }[event.type] ?? lately.some(({ state }) => (saysRuns ? state.isEdited : state.isWell) && state.content !== undefined);
  const lastSuccessMs = msOf(earlier.findLast((it) => it.type === "AppDeployed") ?? { ...event, timestamp: "1970-01-01" });
  const isChangedSince = (sinceMs: number) => merges.some((it) => it.ms <= ms && it.ms >= sinceMs - lagMs);
  const isOfOtherAlert = event.data.endsFailure && event.data.alertKey === `${last?.data.alertKey}+down`;
  // Under `order: latest`, a receiver that was down misses what happened between two failures, or between two recoveries.
  const wasOtherwise = truth.states.some(
    (it) => it.fromMs > msOf(last ?? event) && it.untilMs < ms && isSound(it) === (event.type === "AppFailed"),
  );
  const isAgain =
    last?.type === event.type && !isChangedSince(msOf(last)) && !wasOtherwise && !isWorse(event, last) && !isOfOtherAlert;
  return [
    ...(isTrue ? [] : [`untrue: ${event.data.summary}`]),
    ...(last !== undefined && ms < msOf(last) ? [`out of order: ${event.data.summary}`] : []),
    ...(isAgain ? [`told twice: ${event.data.summary}`] : []),
    ...(event.type === "AppDeployed" && !isChangedSince(lastSuccessMs) && !isOfOtherAlert
      ? [`no change: ${event.data.summary}`]
      : []),
  ];
}

function isWorse({ data }: AppEvent, { data: before }: AppEvent): boolean {
  return data.rollout.clusters.failed > before.rollout.clusters.failed || (before.harm === "edited" && data.harm === "down");
}

/** In a steady state, the last message about an app matches its actual state. */
function judgeRest({ states }: AppTruth, events: readonly AppEvent[]): string[] {
  const [now, last] = [states.at(-1)!, events.at(-1)];
  const hasChanged = now.state.content !== states[0]?.state.content;
  if (!isSound(now)) return last?.type === "AppFailed" ? [] : ["its failure is unheard"];
  if (last?.type === "AppFailed") return ["its failure has no end"];
  if (now.state.content === undefined) return last?.type === "AppRemoved" ? [] : ["its removal is unheard"];
  const arrivedMs = states.findLast((it) => it.state.content !== now.state.content)?.untilMs ?? 0;
  return hasChanged && !events.some((it) => it.type === "AppDeployed" && msOf(it) >= arrivedMs) ? ["its change is unheard"] : [];
}

function foreignChanges({ data }: AppEvent, { merges }: World): string[] {
  // One poll can bring a change of staging's values together with another change of the app. Fleet's ids do not distinguish the
  // two.
  const isOwn = (number: number) =>
    merges.some(
      (it) => it.number === number && data.apps.some(({ name }) => it.changed.some((one) => one.startsWith(`${name} `))),
    );
  return data.pullRequests.filter((it) => !isOwn(it.number)).map((it) => `#${it.number} changed another app: ${data.summary}`);
}
