import { isFullSha } from "../../git/copies.ts";
import type { Visit } from "../../git/visits.ts";
import { type Journal, type SeenCommit, showsSuccess } from "../stream/journal.ts";

// Settled commits are most of a journal, and every write carries them. So each is packed into a short string (a "word"), at a
// quarter of the size. The other commits stay in the plain lists. The release before this format reads only those lists, so after
// a downgrade the packed commits are merely forgotten early.

/** The stored digits encode indexes into these lists. Only `marks` may grow, and only at its end. */
const outcomes = ["open", "ran", "ill", "failed"] as const;
const marks = ["", "ended", "deployed", "ran"] as const;
const changes = [undefined, "some", "none"] as const;
const flags = ["mayHaveComeEarlier", "isRecovery", "isLeftOut"] as const;

/** The placeholder for a turn that is not packed. It refers to the next turn of the plain list. */
const plain = "*";
/** This many recent successes stay unpacked, so that the release before this format can still mark them as rolled back. */
const plainSuccessesMax = 5;
const codeLength = 2;
const radix = 36;

/** Packs the journal's settled turns. Each becomes two digits for its state, followed by its commit in base64url. */
export function packTurns({ turns, runs }: Journal): { turns: readonly SeenCommit[]; packedTurns?: string } {
  // The commit before the running commit stays unpacked: a message names it if the running commit fails or is rolled back.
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

/**
 * Packs one turn. The tip and a HelmOp's version stay in the plain list. So does a commit with a pending or failed mark, because
 * every release must be able to correct that mark.
 */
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

/** Packs the oldest visits, as long as each ran from the same branch as the next. Only their commits are stored. */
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
