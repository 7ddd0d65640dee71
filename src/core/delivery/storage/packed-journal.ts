import { isFullSha } from "../../git/copies.ts";
import type { Visit } from "../../git/visits.ts";
import { type Journal, type SeenCommit, showsSuccess } from "../stream/journal.ts";

// The settled past is most of a journal, and every write carries it. So it is stored as words, in a quarter of the room. The rest
// stays in the plain lists, which are all that the release before this format reads: to it, the past is forgotten early.

/** The stored digits are places in these lists. Only `marks` may grow, and only at its end. */
const outcomes = ["open", "ran", "ill", "failed"] as const;
const marks = ["", "ended", "deployed", "ran"] as const;
const changes = [undefined, "some", "none"] as const;
const flags = ["mayHaveComeEarlier", "isRecovery", "isLeftOut"] as const;

/** Stands for the next turn of the plain list. */
const plain = "*";
/** The release before this format can still mark these as rolled back. */
const plainSuccessesMax = 5;
const codeLength = 2;
const radix = 36;

/** A word is two digits for the turn's state, and its commit in base64url. */
export function packTurns({ turns, runs }: Journal): { turns: readonly SeenCommit[]; packedTurns?: string } {
  // The commit before the running one is named if that is rolled back or fails.
  const settledCount = turns.findIndex((it) => it.commit === runs) - 1;
  const lastSuccesses = new Set(turns.filter(showsSuccess).slice(-plainSuccessesMax));
  const words = turns.map((it, index) => (index < settledCount && !lastSuccesses.has(it) ? wordOf(it) : plain));
  if (words.every((it) => it === plain)) return { turns };
  return { turns: turns.filter((_, index) => words[index] === plain), packedTurns: words.join(" ") };
}

export function unpackTurns(packed: string | undefined, turns: readonly SeenCommit[]): readonly SeenCommit[] {
  const rest = turns.values();
  const unpacked = (packed?.split(" ") ?? []).flatMap((word) => (word === plain ? rest.next().value : turnOf(word)) ?? []);
  return [...unpacked, ...rest];
}

/** The tip and a HelmOp's version have no word. Nor has a mark that is pending or red, because any release must be able to correct it. */
function wordOf(turn: SeenCommit): string {
  const mark = marks.findIndex((it) => it === turn.shows);
  if (mark < 0 || turn.isTip === true || !isFullSha(turn.commit)) return plain;
  const bits = flags.reduce((sum, flag, index) => sum + (turn[flag] === true ? 2 ** index : 0), 0);
  const state = (mark * changes.length + changes.indexOf(turn.change)) * outcomes.length + outcomes.indexOf(turn.outcome);
  const code = (state * 2 ** flags.length + bits).toString(radix).padStart(codeLength, "0");
  return code + Buffer.from(turn.commit, "hex").toString("base64url");
}

function turnOf(word: string): SeenCommit | undefined {
  const code = Number.parseInt(word.slice(0, codeLength), radix);
  const state = Math.floor(code / 2 ** flags.length);
  const outcome = outcomes[state % outcomes.length];
  const change = changes[Math.floor(state / outcomes.length) % changes.length];
  const shows = marks[Math.floor(state / outcomes.length / changes.length)];
  if (outcome === undefined || shows === undefined) return undefined;
  const commit = Buffer.from(word.slice(codeLength), "base64url").toString("hex");
  const set = flags.filter((_, index) => (code & (2 ** index)) !== 0).map((flag) => [flag, true]);
  return { commit, outcome, shows, ...(change && { change }), ...Object.fromEntries(set) };
}

/** Packs the first visits that ran from the same branch as the visit after them. A word is the visit's commit. */
export function packVisits({ visits }: Journal): { visits?: readonly Visit[]; packedVisits?: string } {
  const isPlain = ({ commit, ref, state }: Visit, next: Visit | undefined) =>
    state !== "ran" || next?.state !== "ran" || ref !== next.ref || commit.includes(" ");
  const count = visits?.findIndex((it, index) => isPlain(it, visits[index + 1])) ?? 0;
  if (visits === undefined || count <= 0) return {};
  const commits = visits.slice(0, count).map((it) => it.commit);
  return { visits: visits.slice(count), packedVisits: commits.join(" ") };
}

export function unpackVisits(packed: string | undefined, visits: readonly Visit[]): readonly Visit[] {
  const ref = visits[0]?.ref ?? "";
  return [...(packed?.split(" ") ?? []).map((commit): Visit => ({ commit, ref, state: "ran" })), ...visits];
}
