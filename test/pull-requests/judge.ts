import { areSame, type GitRepoRecord, isBroken, type Merged, type Rest, type Said } from "./record.ts";
import { changeIn, type Standing, standingOf } from "./standing.ts";
import type { Status } from "./team-host.ts";

/**
 * Holds what Signalman said against the files: a pull request runs in a GitRepo if its marker is in the tree that runs there. It
 * reads no commit's message, and imports nothing from the product.
 */

export type Rule = "false green" | "false red" | "silence" | "twice" | "bystander" | "blame" | "revert" | "rollback";

export interface Finding {
  readonly rule: Rule;
  readonly text: string;
}

/** One pull request in one GitRepo. */
interface Case extends Standing, Said {
  readonly record: GitRepoRecord;
  readonly request: Merged;
  readonly now: Rest;
  readonly before: Rest;
  /** The GitRepo runs what Fleet wants. */
  readonly isHealthy: boolean;
  /** The status of its head, unless that is also a commit of a branch that Fleet follows. */
  readonly onOwnHead: Status | undefined;
}

type Complaints = Iterable<readonly [Rule, string]>;

/** Judges the last rest of the record. */
export function judge(record: GitRepoRecord): readonly Finding[] {
  const [before, now] = record.rests.slice(-2) as [Rest, Rest];
  const ofRequests = record.merged.flatMap((request) => {
    const said = now.said.get(request.name);
    // After a fast-forward, main has the promotion's commit too. But it was not merged there.
    if (said === undefined || (request.kind === "promote" && record.branch === "main")) return [];
    const isShared = record.merged.some((it) => it.commit === request.head);
    const onOwnHead = isShared ? undefined : said.onHead;
    const it = {
      ...standingOf(record, request),
      ...said,
      record,
      request,
      now,
      before,
      onOwnHead,
      isHealthy: !isBroken(now.wanted),
    };
    const checks = it.touches ? [untrue, untold, repeated, blamed, reverted] : [uninvolved];
    const complaints = [...premature(it), ...checks.flatMap((check) => [...check(it)])];
    return complaints.map(([rule, text]) => ({ rule, text: `#${request.number} ${request.name} in ${record.name}: ${text}` }));
  });
  return [...ofRequests, ...[...rolledBack(record)].map(([rule, text]) => ({ rule, text: `${record.name}: ${text}` }))];
}

/** A success that a commit has earned stays. But it must have earned it. */
function* premature({ hasRun, hasRunInPart, onOwnHead, onCommit, exitCode, rows, touches }: Case): Complaints {
  if (rows.some((it) => it.words.includes("History was rewritten")))
    yield ["rollback", `nobody rewrote history, but ${shown(rows)}`];
  if (hasRun || (hasRunInPart && touches)) return;
  if (onOwnHead?.state === "success") yield ["false green", `it never ran, but its head has ${quoted(onOwnHead)}`];
  if (onCommit?.state === "success") yield ["false green", `it never ran, but its commit has ${quoted(onCommit)}`];
  if (exitCode === 0) yield ["false green", "it never ran, but wait exits 0"];
  if (!touches && rows.some(isGreen)) yield ["false green", `it never arrived, but ${shown(rows)}`];
}

function* untrue(it: Case): Complaints {
  const { runs, hasRun, holdsIn, rows, now, request, isHealthy, isWanted, hasArrived, owedSince, isOwedAsCopy } = it;
  if (!runs && rows.some(isGreen)) yield ["false green", `it does not run, but ${shown(rows)}`];
  for (const { markers, commit } of listing(now, request, "GitRepoReady")) {
    if (!(hasRun || it.hasRunInPart) || (request.kind !== "promote" && !holdsIn(markers)))
      yield ["false green", `${commit.slice(0, 7)} does not have its change, but that GitRepoReady lists it`];
  }
  if (runs && isWanted && hasArrived && isHealthy && rows.length > 0 && !rows.some(isGreen) && !rows.some(isInPart))
    yield ["false red", `it runs, but ${shown(rows)}`];
  // A revert that arrives together with what it reverts does change nothing.
  const hasChanged = owedSince !== null || isOwedAsCopy;
  if (runs && hasChanged && rows.some(isUnchanged)) yield ["silence", `its change runs, but ${shown(rows)}`];
  if (isHealthy && rows.some(({ words }) => words.startsWith("⏳"))) yield ["silence", `the rollout is over, but ${shown(rows)}`];
}

function* untold(it: Case): Complaints {
  const { owedSince, rows, request, record, onOwnHead, exitCode } = it;
  if ((owedSince !== null || it.isOwedAsCopy) && rows.length === 0)
    yield ["silence", "its change has arrived, but it has no row"];
  if (owedSince === null) return;
  if (!it.isHealthy) {
    const isFirstFailure = it.breaks && !isBroken(it.before.wanted) && !it.before.arrived.has(request.name);
    if (isFirstFailure && rows.length > 0 && !rows.some(isRed)) yield ["silence", `it broke the GitRepo, but ${shown(rows)}`];
    return;
  }
  // A rollback has no GitRepoReady, and its event lists only the pull requests that it takes away.
  const hasReturned = record.rests[owedSince]!.webhooks.some(({ type }) => type === "GitRepoRolledBack");
  if (!hasReturned && !record.rests.slice(owedSince).some((rest) => listing(rest, request, "GitRepoReady").length > 0))
    yield ["silence", "it runs, but no GitRepoReady has listed it"];
  const hasOwnHead = record.hasHeadStatuses && record.merged.every(({ commit }) => commit !== request.head);
  if (hasOwnHead && onOwnHead?.state !== "success") yield [ruleFor(onOwnHead), `it runs, but its head has ${quoted(onOwnHead)}`];
  // A commit keeps its own failure, also if another pull request had put the broken marker into its tree.
  if (exitCode !== undefined && exitCode !== 0 && !hasBrokenTree(record, request))
    yield [
      exitCode === 1 ? "false red" : "silence",
      `it runs, but wait exits ${exitCode}; its commit has ${quoted(it.onCommit)}`,
    ];
}

function* repeated({ rows, now, request, record, owedSince }: Case): Complaints {
  if (rows.filter((it) => !it.words.includes("(as ")).length > 1) yield ["twice", shown(rows)];
  // A revert of its revert brings it a second time.
  const isShaken = newcomers(record).some((it) => it.kind !== "change" && it !== request && isAbout(it, request));
  const count = record.rests.slice(owedSince ?? -1).flatMap((it) => listing(it, request, "GitRepoReady")).length;
  if (!isShaken && count > 1 && listing(now, request, "GitRepoReady").length > 0)
    yield ["twice", "it was deployed once, but GitRepoReady has listed it again"];
}

/** A sound change may fail together with a broken one, but then the words name the other. */
function* blamed({ breaks, rows, onOwnHead }: Case): Complaints {
  if (breaks) return;
  if (rows.some((it) => isRed(it) && !isShared(it.words))) yield ["blame", `its change is sound, but ${shown(rows)}`];
  if (isPlainFailure(onOwnHead)) yield ["blame", `its change is sound, but its head has ${quoted(onOwnHead)}`];
}

function* reverted({ request, record, rows, hasArrived, isWanted, isHealthy, runs }: Case): Complaints {
  const later = record.merged.slice(record.merged.indexOf(request) + 1);
  if (rows.some(isInPart) && (request.kind !== "promote" || later.every((it) => it.kind !== "revert")))
    yield ["revert", `nobody reverted a part of it, but ${shown(rows)}`];
  if (request.kind === "promote") return;
  const [, number] = /Reverted by [#!](\d+)/.exec(rows.map((it) => it.words).join()) ?? [];
  const by = record.merged.find((it) => it.number === Number(number));
  // A pushed revert has no number, so the promotion that brought it may stand for it.
  const isPromotedPush = by?.kind === "promote" && record.merged.some((it) => it.number === 0 && isAbout(it, request));
  if (number !== undefined && !isPromotedPush && (by === undefined || !isAbout(by, request)))
    yield ["revert", `${shown(rows)}, which did not revert it`];
  // Other rules speak of a green row.
  if (hasArrived && !isWanted && isHealthy && rows.some((it) => !isGreen(it) && !it.words.startsWith("↩️")))
    yield ["revert", `its revert runs, but ${shown(rows)}`];
  if (runs && isWanted && hasArrived && !isHealthy && rows.some((it) => it.words.includes("Reverted")))
    yield ["false red", `it runs, but ${shown(rows)}`];
}

/** A pull request for another app. */
function* uninvolved({ record, request, rows, onOwnHead, now }: Case): Complaints {
  // Only another pull request's files can clear it. If a push changed the GitRepo in the same round, nobody can tell.
  // A revert, and its revert, bring it into a further round.
  const rounds = record.rests.slice(1).map((_, index) => newcomers(record, index + 1));
  const isInDoubt = (round: readonly Merged[]) =>
    round.some((it) => isAbout(it, request)) && round.some((it) => it.number === 0 && isTouching(record, it));
  if (request.adds.length + request.removes.length === 0 || rounds.some(isInDoubt)) return;
  const complaint = (text: string) => ["bystander", `it did not touch the GitRepo, but ${text}`] as const;
  if (record.unchanged === "report") {
    if (rows.some((it) => isRed(it) || (isGreen(it) && !it.isFolded))) yield complaint(shown(rows));
    if (onOwnHead?.state === "failure" && !/^(No changes|Rolled back|Reverted|No longer deployed)/.test(onOwnHead.description))
      yield complaint(`its head has ${quoted(onOwnHead)}`);
    return;
  }
  if (rows.length > 0) yield complaint(shown(rows));
  if (onOwnHead !== undefined) yield complaint(`its head has ${quoted(onOwnHead)}`);
  const types = now.webhooks.filter((it) => it.pullRequests.includes(request.number)).map((it) => it.type);
  if (types.length > 0) yield complaint(`${types.join(" and ")} lists it`);
}

/** A pin that returns to a commit that ran before is a rollback, on whichever branch that commit is. */
function* rolledBack({ rests }: GitRepoRecord): Complaints {
  const [before, now] = rests.slice(-2) as [Rest, Rest];
  // A release that was itself taken back is no older than those after it: to try it again is no rollback.
  const last = rests.slice(0, -1).findLastIndex((it) => it.commit === now.commit);
  const firstOf = (rest: Rest | undefined) => rests.findIndex((it) => it.commit === rest?.commit);
  const ranBefore = last !== -1 && firstOf(rests[last + 1]) > firstOf(now);
  if (now.left === undefined || !ranBefore || areSame(before.wanted, now.wanted) || isBroken(now.wanted)) return;
  const types = now.webhooks.map((it) => it.type);
  if (!types.includes("GitRepoRolledBack"))
    yield ["rollback", `the pin went back, but the webhooks were: ${types.join(", ") || "none"}`];
  if (now.left.status?.state === "success") yield ["rollback", `the withdrawn release still has ${quoted(now.left.status)}`];
}

/** What arrived in the round before a rest. */
function newcomers({ merged, rests }: GitRepoRecord, index = rests.length - 1): readonly Merged[] {
  return merged.filter(({ name }) => rests[index]!.arrived.has(name) && !rests[index - 1]!.arrived.has(name));
}

function isTouching({ app }: GitRepoRecord, merged: Merged): boolean {
  return Object.values(changeIn(app, merged)).flat().length > 0;
}

/** Whether the two add or remove a marker in common. */
function isAbout(one: Merged, other: Merged): boolean {
  return [...one.adds, ...one.removes].some((it) => other.adds.includes(it) || other.removes.includes(it));
}

/** Whether a broken marker was on main when the request was merged. */
function hasBrokenTree({ app, merged }: GitRepoRecord, request: Merged): boolean {
  const changes = merged.slice(0, merged.indexOf(request) + 1).filter((it) => it.kind === "change" || it.kind === "revert");
  const count = (field: "adds" | "removes") => changes.filter((it) => isBroken(changeIn(app, it)[field])).length;
  return count("adds") > count("removes");
}

function listing({ webhooks }: Rest, { number }: Merged, type: string): Rest["webhooks"] {
  return webhooks.filter((it) => it.type === type && it.pullRequests.includes(number));
}

function isPlainFailure(status: Status | undefined): boolean {
  return status?.state === "failure" && /^\S+ clusters? failed/.test(status.description) && !isShared(status.description);
}

const isGreen = ({ words }: { words: string }) => words.startsWith("✅") || isUnchanged({ words });
const isUnchanged = ({ words }: { words: string }) => words.startsWith("➖ No changes");
const isInPart = ({ words }: { words: string }) => words.includes("reverted a part of it");
const isRed = ({ words }: { words: string }) => words.startsWith("❌");
const isShared = (words: string) => words.includes("in one rollout with");
const ruleFor = (status: Status | undefined): Rule => (status?.state === "failure" ? "false red" : "silence");
const shown = (rows: Said["rows"]) => `its row says ${rows.map((it) => `"${it.words}"`).join(" and ")}`;
const quoted = (status: Status | undefined) => (status === undefined ? "no status" : `${status.state} "${status.description}"`);
