import type { Message } from "../../message/message.ts";
import type { EventType, Rule } from "../../notification/rule.ts";
import { type SeenCommit, hasRun, sinceLastRun, isDealtWith, isLeftOutSuccess } from "../stream/journal.ts";
import { positionOf } from "../stream/receiver-position.ts";
import { traitsOf } from "../../destination/traits.ts";
import type { Knowledge } from "./knowledge.ts";
import type { Pass } from "./pass.ts";

// Fleet gives every GitRepo of a repository every commit. These functions find the commits that a message really concerns.

/** The commits of the journal, as if the messages that wait under `order: every` had arrived. */
export function turnsAfterQueue({ stream, rule }: Omit<Pass, "rollout">, turns: readonly SeenCommit[]): readonly SeenCommit[] {
  const queued = rule.order === "every" ? stream.queue.filter((it) => it.rollout.phase !== "deploying") : [];
  const ended = new Set(queued.map((it) => positionOf(it).commit));
  return ended.size === 0 ? turns : turns.map((it) => (ended.has(it.commit) ? { ...it, shows: "ended" } : it));
}

/** The replaced changes whose authors hear only with this message: of an outcome, or else that they wait. */
export function owedChanges(turns: readonly SeenCommit[], event: EventType): readonly SeenCommit[] {
  const replaced = turns.slice(0, -1);
  return replaced.slice(replaced.findLastIndex((it) => hasHeard(it, event)) + 1).filter((it) => it.change === "some");
}

/** True if an unchanged commit has recovered, and so the changes that failed before it run now. */
export function hasHealedChanges(turns: readonly SeenCommit[]): boolean {
  const last = turns.at(-1);
  if (last?.isRecovery !== true || last.change !== "none") return false;
  return sinceLastRun(turns).some((it) => it.change === "some");
}

/** True if the current commit was seen to change something, and its outcome is still to be reported. */
export function hasUnheardChange(turns: readonly SeenCommit[]): boolean {
  const last = turns.at(-1);
  return last?.change === "some" && last.isRecovery !== true && !isDealtWith(last);
}

/** True if all replaced changes ran with a commit that has, or gets, a mark of its own. That mark says "Deployed" for them. */
export function haveMarkedRun(turns: readonly SeenCommit[]): boolean {
  const ran = turns.slice(0, -1).findLast(hasRun);
  return ran !== undefined && ran.shows !== "" && sinceLastRun(turns).every((it) => it.change !== "some");
}

function hasHeard(turn: SeenCommit, event: EventType): boolean {
  return isDealtWith(turn) || (event === "GitRepoWaiting" && turn.shows === "waiting");
}

/** The commits in `base`..`head`. */
export interface Span {
  readonly base: string;
  readonly head: string;
}

/** The parts of a range whose pull requests are reported, oldest first. It is the whole range unless the rule left commits out. */
export function reportedSpans(range: Span, { rule, turns }: { rule: Rule; turns: readonly SeenCommit[] }): readonly Span[] {
  const end = turns.findIndex((it) => it.commit === range.head);
  const spans: Span[] = [];
  let { base } = range;
  let head = base;
  for (const turn of turns.slice(turns.findIndex((it) => it.commit === range.base) + 1, end + 1)) {
    // The filter is asked again about the last commit, and must see the same pull requests each time.
    const seen = turn.commit === range.head ? { ...turn, isLeftOut: undefined } : turn;
    if (isPassedOver(seen, rule)) {
      if (head !== base) spans.push({ base, head });
      if (isLeftOutSuccess(seen)) spans.length = 0;
      base = head = turn.commit;
    } else if (turn.change !== undefined || turn.shows !== "") head = turn.commit;
  }
  return base === range.head && base !== range.base ? spans : [...spans, { base, head: range.head }];
}

/** True if no message of the rule names the pull requests that came in with this commit. */
export function isPassedOver(turn: SeenCommit, rule: Rule): boolean {
  return isLeftOutSuccess(turn) || (turn.change === "none" && (turn.isLeftOut === true || rule.unchanged === "skip"));
}

/** The last replaced commit whose pull requests were told what this message would tell them again; undefined if none was. */
export function toldTheSame(
  { event, rollout }: Message,
  { rule, turns }: { rule: Rule; turns: readonly SeenCommit[] },
): string | undefined {
  if (event !== "GitRepoWaiting" && event !== "GitRepoFailed") return undefined;
  if (turns.at(-1)?.outcome === "ill") return undefined;
  const heard = sinceLastRun(turns).filter((it) => hasHeard(it, event));
  // A webhook pays nothing for a pull request. If one change fails after another, it lists them all.
  const listsAll =
    event === "GitRepoFailed" && rollout.failure?.standingSinceMs === undefined && traitsOf(rule.config.type).repeatsMessage;
  return heard.findLast((it) => !listsAll || it.change !== "some")?.commit;
}

/** Fills `Message.blamed`. A webhook then names only these pull requests. null: not known yet. */
export function withBlame(
  message: Message,
  { rule, turns }: { rule: Rule; turns: readonly SeenCommit[] },
  knowledge: Knowledge,
): Message | null {
  const { event, rollout, pullRequests, fates } = message;
  const cause = owedChanges(turns, event).find((it) => it.commit === rollout.failure?.causeCommit)?.commit;
  if (cause === undefined) return message;
  const commits = [...new Set([cause, ...pullRequests.map((it) => it.mergeCommit), ...fates.map((it) => it.commit)])];
  if (commits.map((it) => knowledge.relation(it, cause)).includes("unknownYet")) return null;
  const blamed = commits.filter((it) => knowledge.relation(it, cause) !== "behind");
  if (!traitsOf(rule.config.type).repeatsMessage) return { ...message, blamed };
  return { ...message, blamed, pullRequests: pullRequests.filter((it) => blamed.includes(it.mergeCommit)) };
}
