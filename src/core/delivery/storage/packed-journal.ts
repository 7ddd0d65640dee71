import { isFullSha } from "../../git/cherry-pick-trailers.ts";
import type { ReflogEntry } from "../../git/reflog.ts";
import { type Journal, type SeenCommit, showsSuccess } from "../stream/journal.ts";

// Settled commits make up most of a journal, and every write includes them. Each is therefore packed into a short token, a
// quarter of the size. The other commits stay in the plain lists. The release before this format reads only those lists, so a
// downgrade merely drops the packed commits early.

/** The stored digits encode indexes into these lists. Only `marks` may grow, and only at its end. */
const outcomes = ["open", "ran", "degraded", "failed"] as const;
const marks = ["", "ended", "deployed", "ran"] as const;
const changes = [undefined, "some", "none"] as const;
const flags = ["mayHaveComeEarlier", "isRecovery", "isSkipped"] as const;

/** The placeholder for a commit that is not packed. It refers to the next commit of the plain list. */
const plainPlaceholder = "*";
/** This many recent successes stay unpacked, so that the release before this format can still mark them as rolled back. */
const plainSuccessesMax = 5;
const codeLength = 2;
const radix = 36;

/** Packs the journal's settled commits. Each becomes two digits for its state, followed by its SHA in base64url. */
export function packSeenCommits({ commits, runs }: Journal): { commits: readonly SeenCommit[]; packedTurns?: string } {
  // The commit before the running commit stays unpacked: a message names it if the running commit fails or is rolled back.
  const settledCount = commits.findIndex((it) => it.commit === runs) - 1;
  const lastSuccesses = new Set(commits.filter(showsSuccess).slice(-plainSuccessesMax));
  const tokens = commits.map((it, index) => (index < settledCount && !lastSuccesses.has(it) ? packCommit(it) : plainPlaceholder));
  if (tokens.every((it) => it === plainPlaceholder)) return { commits };
  return { commits: commits.filter((_, index) => tokens[index] === plainPlaceholder), packedTurns: tokens.join(" ") };
}

export function unpackSeenCommits(packed: string | undefined, plainCommits: readonly SeenCommit[]): readonly SeenCommit[] {
  const rest = plainCommits.values();
  const unpacked = (packed?.split(" ") ?? []).flatMap(
    (token) => (token === plainPlaceholder ? rest.next().value : unpackCommit(token)) ?? [],
  );
  return [...unpacked, ...rest];
}

/**
 * Packs one commit. The tip and a HelmOp's version stay in the plain list. So does a commit with a pending or failed mark,
 * because every release must be able to correct that mark.
 */
function packCommit(seenCommit: SeenCommit): string {
  const mark = marks.findIndex((it) => it === seenCommit.shows);
  if (mark < 0 || seenCommit.isTip === true || !isFullSha(seenCommit.commit)) return plainPlaceholder;
  // The code is a mixed-radix number. From the most significant digit: mark, change, outcome, and one bit for each flag.
  const bits = flags.reduce((sum, flag, index) => sum + (seenCommit[flag] === true ? 2 ** index : 0), 0);
  const state =
    (mark * changes.length + changes.indexOf(seenCommit.change)) * outcomes.length + outcomes.indexOf(seenCommit.outcome);
  const code = (state * 2 ** flags.length + bits).toString(radix).padStart(codeLength, "0");
  return code + Buffer.from(seenCommit.commit, "hex").toString("base64url");
}

function unpackCommit(token: string): SeenCommit | undefined {
  const code = Number.parseInt(token.slice(0, codeLength), radix);
  const state = Math.floor(code / 2 ** flags.length);
  const outcome = outcomes[state % outcomes.length];
  const change = changes[Math.floor(state / outcomes.length) % changes.length];
  const shows = marks[Math.floor(state / outcomes.length / changes.length)];
  if (outcome === undefined || shows === undefined) return undefined;
  const commit = Buffer.from(token.slice(codeLength), "base64url").toString("hex");
  const setFlags = flags.filter((_, index) => (code & (2 ** index)) !== 0).map((flag) => [flag, true]);
  return { commit, outcome, shows, ...(change && { change }), ...Object.fromEntries(setFlags) };
}

/** Packs the oldest reflog entries, as long as each ran from the same branch as the next. Only their commits are stored. */
export function packReflog({ reflog }: Journal): { reflog?: readonly ReflogEntry[]; packedVisits?: string } {
  const isPlain = ({ commit, ref, state }: ReflogEntry, next: ReflogEntry | undefined) =>
    state !== "ran" || next?.state !== "ran" || ref !== next.ref || commit.includes(" ");
  const count = reflog?.findIndex((it, index) => isPlain(it, reflog[index + 1])) ?? 0;
  if (reflog === undefined || count <= 0) return {};
  const commits = reflog.slice(0, count).map((it) => it.commit);
  return { reflog: reflog.slice(count), packedVisits: commits.join(" ") };
}

export function unpackReflog(packed: string | undefined, plainEntries: readonly ReflogEntry[]): readonly ReflogEntry[] {
  const ref = plainEntries[0]?.ref ?? "";
  return [...(packed?.split(" ") ?? []).map((commit): ReflogEntry => ({ commit, ref, state: "ran" })), ...plainEntries];
}
