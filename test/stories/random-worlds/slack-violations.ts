import type { SimulatedWorld } from "../../../simulator/simulation/simulated-world.ts";
import type { PlayedSlack, SlackCall } from "./slack-world.ts";

/** What the channel must not show. The exceptions are those that docs/reference/webhooks.md names. */
export function slackViolations({ world, calls }: PlayedSlack): readonly string[] {
  const streams = [...Map.groupBy(calls, (it) => it.send.stream).values()];
  return streams.flatMap((its) => [
    ...needlessPosts(world, its),
    ...olderStates(its),
    ...overwrittenOutcomes(its),
    ...wrongEnd(world, its),
  ]);
}

const commitOf = ({ send: { message } }: SlackCall) => message.rolledBackTo || message.commit;
const isUnderWay = ({ send }: SlackCall) => send.message.rollout.phase === "deploying";
const named = (call: SlackCall) => `${call.send.stream} ${call.send.message.event} ${commitOf(call)} at ${call.arrivedMs}`;

/** Finds a new message that was posted although the previous one is about the same commit, or has no outcome yet. */
function needlessPosts(world: SimulatedWorld, calls: readonly SlackCall[]): readonly string[] {
  const sent = calls.toSorted((one, other) => one.sentMs - other.sentMs);
  return sent.flatMap((call, index) => {
    const before = sent[index - 1];
    if (call.kind !== "post" || before === undefined || before.message.isDeleted) return [];
    if (commitOf(before) !== commitOf(call) && !isUnderWay(before)) return [];
    // The stream of a deleted GitRepo is dropped.
    if (before.send.message.gitRepo.uid !== call.send.message.gitRepo.uid) return [];
    return isLostOnTheWay(world, before, call.sentMs) ? [] : [`a second message: ${named(call)}`];
  });
}

/** True if the response to a post never arrived, or the process ended before storing it in a Delivery. */
function isLostOnTheWay({ ledger }: SimulatedWorld, call: SlackCall, untilMs: number): boolean {
  if (call.kind !== "post") return false;
  if (!call.isAnswered) return true;
  const nextStartMs = ledger.of("look").find((it) => it.why === "start" && it.ms >= call.arrivedMs && it.ms <= untilMs)?.ms;
  if (nextStartMs === undefined) return false;
  return !ledger.of("save").some((it) => it.ms <= nextStartMs && it.streams.some((text) => text.includes(call.message.ts)));
}

function editsOf(calls: readonly SlackCall[]): readonly (readonly [before: SlackCall, edit: SlackCall])[] {
  const writes = calls.filter((it) => it.kind !== "reply");
  return [...Map.groupBy(writes, (it) => it.message).values()].flatMap((its) =>
    its.slice(1).map((it, index) => [its[index]!, it] as const),
  );
}

function olderStates(calls: readonly SlackCall[]): readonly string[] {
  const older = editsOf(calls).filter(([before, edit]) => edit.send.message.sequence < before.send.message.sequence);
  return older.map(([, edit]) => `an older state: ${named(edit)}`);
}

/** Finds an edit about another commit that overwrites an outcome which the sender had already posted. */
function overwrittenOutcomes(calls: readonly SlackCall[]): readonly string[] {
  const wrong = editsOf(calls).filter(
    ([before, edit]) => before.kind === "post" && !isUnderWay(before) && commitOf(before) !== commitOf(edit),
  );
  return wrong.map(([, edit]) => `another commit's message: ${named(edit)}`);
}

/** Finds a stream that ends without an outcome, or with a failure that is only an edit. */
function wrongEnd({ shards }: SimulatedWorld, calls: readonly SlackCall[]): readonly string[] {
  const last = calls.toSorted((one, other) => one.sentMs - other.sentMs).at(-1);
  const streams = shards.map(({ process }) => process?.state.delivery.streams.get(last?.send.stream ?? ""));
  const stream = streams.find((it) => it?.orphanedFor === "");
  if (last === undefined || stream === undefined) return [];
  // A stage that Fleet blocks behind a failed one never gets an outcome.
  if (isUnderWay(last) && stream.journal.commits.at(-1)?.outcome !== "open") return [`no outcome: ${named(last)}`];
  return last.kind === "edit" && last.send.message.rollout.failure !== null ? [`a failure notifies nobody: ${named(last)}`] : [];
}
