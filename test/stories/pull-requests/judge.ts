import { type Case, caseOf, isReplacedAfterFailure, listing } from "./case.ts";
import type { Complaints, Rule } from "./complaints.ts";
import { isBroken, pathIn } from "./files.ts";
import { areSame, type GitRepoRecord, type Merged, type Rest, type Row } from "./record.ts";
import { changeIn, hasCome } from "./standing.ts";
import { sharedFolder } from "./story.ts";
import type { Status } from "./team-host.ts";
import { untold } from "./untold.ts";
import { green, isAfter, isChangedSince, namedIn, quoted, says, shown, wordOf } from "./words.ts";

/**
 * Compares what Signalman reported with the files: a pull request runs in a GitRepo to the extent that its lines are in the tree
 * that runs there. It reads no commit message, and imports nothing from the product.
 */

export interface Finding {
  readonly rule: Rule;
  readonly text: string;
}

/** Checks the last steady state of the record. */
export function judge(record: GitRepoRecord): readonly Finding[] {
  const ofRequests = record.merged.flatMap((request) => {
    const said = record.rests.at(-1)!.said.get(request.name);
    // After a fast-forward, main has the promotion's commit too. But it was not merged there.
    if (said === undefined || (request.kind === "promote" && record.branch === "main")) return [];
    const it = caseOf(record, request, said);
    const checks = it.touches ? [untrue, denied, untold, repeated, blamed, misworded, misnamed] : [uninvolved];
    const complaints = [premature, ...checks].flatMap((check) => [...check(it)]);
    return complaints.map(([rule, text]) => ({ rule, text: headingOf(record, request) + text }));
  });
  return [...ofRequests, ...[...rolledBack(record)].map(([rule, text]) => ({ rule, text: `${record.name}: ${text}` }))];
}

/** The prefix of each finding about that pull request. */
export function headingOf(record: GitRepoRecord, request: Merged): string {
  return `#${request.number} ${request.name} in ${record.name}: `;
}

/** How many pull requests showed "Not confirmed" in some steady state. That is seldom a finding, but it should be rare. */
export function countDoubts({ merged, rests }: GitRepoRecord): number {
  return merged.filter(({ name }) => rests.some((it) => says(it.said.get(name)?.rows ?? [], "unconfirmed"))).length;
}

/** A commit keeps a justified success, but must not get a success before it has run. */
function* premature(it: Case): Complaints {
  const { onOwnHead, onCommit, exitCode, rows, touches, request, record } = it;
  if (says(rows, "rewritten")) yield ["rollback", `nobody rewrote history, but ${shown(rows)}`];
  if (it.hasRun || it.passesInPart || it.passedInPart) return;
  const isDropped = request.kind === "stacked" && onOwnHead?.description.startsWith("No changes") === true;
  if (onOwnHead?.state === "success" && !isDropped) yield ["false green", `it never ran, but its head has ${quoted(onOwnHead)}`];
  if (!touches && says(rows, ...green)) yield ["false green", `it never arrived, but ${shown(rows)}`];
  // A fast-forward ends with another pull request's commit, which has only one status. That pull request's case checks it.
  const isOthers = (other: Merged) =>
    other.kind !== "promote" && other.number !== 0 && other.commit === request.commit && isTouching(record, other);
  if (request.kind === "promote" && record.merged.some(isOthers)) return;
  if (onCommit?.state === "success") yield ["false green", `it never ran, but its commit has ${quoted(onCommit)}`];
  if (exitCode === 0) yield ["false green", "it never ran, but wait exits 0"];
}

/**
 * "Deployed" describes the past. Once the lines are gone, the row must show "later changed". After an exact inverse, not even
 * that is allowed.
 */
function* untrue({ running, hasRun, passesInPart, hasFailed, hasInverse, contentIn, rows, now, request }: Case): Complaints {
  // A part of a stack has changed nothing if the pull request that carries the stack dropped it.
  const claims = request.kind === "stacked" && !hasRun ? green.filter((it) => it !== "unchanged") : green;
  if ((running === "gone" && (hasInverse || !isChangedSince(rows))) || !(hasRun || passesInPart)) {
    const truth = hasFailed && running === "part" ? "it failed, and not all of its lines are left" : "it does not run";
    if (says(rows, ...claims)) yield ["false green", `${truth}, but ${shown(rows)}`];
  } else if (!hasRun && says(rows, "deployed")) yield ["false green", `only a part of it ever ran, but ${shown(rows)}`];
  for (const { tree, commit } of listing(now, request, "GitRepoReady")) {
    if (contentIn(tree) === "gone" || !(hasRun || passesInPart))
      yield ["false green", `${commit.slice(0, 7)} does not have its change, but that GitRepoReady lists it`];
  }
}

/** A change that runs must be reported as running, and one that is gone must be reported as gone. */
function* denied(it: Case): Complaints {
  const { rows, wanted, running, hasArrived, isHealthy } = it;
  if (!hasArrived || rows.length === 0) return;
  if (says(rows, "unconfirmed")) {
    if (it.isPlain) yield ["needless doubt", `it is whole, and nobody touched its files again, but ${shown(rows)}`];
  } else if (!isHealthy) {
    if (it.hasRun && wanted === "whole" && running === "whole" && says(rows, "reverted", "replaced"))
      yield ["false red", `it runs, but ${shown(rows)}`];
  } else if (wanted === "whole") {
    if (!says(rows, ...green)) yield ["false red", `it runs, but ${shown(rows)}`];
  } else if (wanted === "gone") {
    // Other rules check a green row.
    if (!says(rows, ...green, "reverted", "rolledBack")) yield ["revert", `none of its lines is left, but ${shown(rows)}`];
  } else if (says(rows, "reverted")) {
    // A change that was gone stays "Reverted" until it is whole again.
    if (!it.wasGone) yield ["revert", `a part of it is left, but ${shown(rows)}`];
  } else if (!says(rows, ...green) && !(says(rows, "replaced") && !it.staysDeployed)) {
    yield [it.hasFailed ? "wrong word" : "false red", `later changes took a part of it, but ${shown(rows)}`];
  }
}

function* repeated({ rows, now, request, record, owedSince, contentIn, wanted }: Case): Complaints {
  if (rows.filter((it) => !it.words.includes("(as ")).length > 1) yield ["twice", shown(rows)];
  // Since the last success, it may have been removed and restored, or become complete again. Both are reported again.
  const lastSuccess = record.rests.slice(0, -1).findLastIndex((it) => !isBroken(it.wanted.markers));
  const trees = [record.rests[lastSuccess]!.wanted, ...record.rests.slice(lastSuccess + 1).flatMap((it) => it.offered)];
  const contents = new Set(trees.filter((it) => it.arrived.has(request.name)).map(contentIn));
  const isShaken = contents.has("gone") || (contents.has("part") && wanted === "whole");
  const count = record.rests.slice(owedSince ?? -1).flatMap((it) => listing(it, request, "GitRepoReady")).length;
  if (!isShaken && count > 1 && listing(now, request, "GitRepoReady").length > 0)
    yield ["twice", "it was deployed once, but GitRepoReady has listed it again"];
}

/** A valid change may fail together with a broken one, but then the text names the broken one. */
function* blamed({ breaks, rows, onOwnHead }: Case): Complaints {
  if (breaks) return;
  if (rows.some((it) => wordOf(it) === "failed" && !isShared(it.words)))
    yield ["blame", `its change is sound, but ${shown(rows)}`];
  if (isPlainFailure(onOwnHead)) yield ["blame", `its change is sound, but its head has ${quoted(onOwnHead)}`];
}

/** Each green status has its own meaning, and a row has only the statuses in the manual. */
function* misworded(it: Case): Complaints {
  const { rows, record, request, before } = it;
  const former = before.said.get(request.name)?.rows ?? [];
  if (revisesSuccess(it, former)) yield ["wrong word", `its success was a past fact, but ${shown(rows)}`];
  else if (isAfter(rows) && !it.mayHaveFailed) yield ["wrong word", `it never failed, but ${shown(rows)}`];
  if (isChangedSince(rows) && it.isHealthy && it.wanted === "whole") yield ["wrong word", `it is whole, but ${shown(rows)}`];
  if (says(rows, "other")) yield ["wrong word", `${shown(rows)}, which no row should say here`];

  // A pin can resolve a failure without any merge that could be named.
  const hasRecovered = says(former, "failed") && it.hasRun && record.branch !== "";
  if (hasRecovered && says(rows, "deployed") && !isAfter(rows)) yield ["wrong word", `it had failed, but ${shown(rows)}`];
}

/** Whether the rows withdraw a success that the `former` rows had reported as final, although the change has stayed. */
function revisesSuccess(it: Case, former: readonly Row[]): boolean {
  const { rows, request, before, now, contentIn } = it;
  const hadPassedInPart = says(former, "replaced") && !isReplacedAfterFailure(before.said.get(request.name));
  const wasFinal = says(former, "deployed") || (hadPassedInPart && now.offered.every((tree) => contentIn(tree) === "part"));
  const isStillReplaced = hadPassedInPart && says(rows, "replaced") && !isReplacedAfterFailure(it);
  const isOther = it.isHealthy
    ? says(rows, "replaced") || (isAfter(rows) && !isAfter(former))
    : !says(rows, ...green, "unconfirmed");
  const isRevised = isOther && !isStillReplaced;
  return wasFinal && it.hasStayed && isRevised;
}

/** A pull request that a row names must have done what the row states. */
function* misnamed({ rows, record, request }: Case): Complaints {
  for (const row of rows) {
    const others = namedIn(row, record.merged)?.filter((it) => it !== request);
    if (others === undefined) continue;
    if (says([row], "reverted", "replaced") || isChangedSince([row])) {
      // A pushed revert has no number, so the promotion that brought it may be named instead.
      const isPushed = record.merged.some((it) => it.number === 0 && isAbout(it, request));
      // The pull request that carries a stack can drop a part of it, which its own diff does not show.
      const isCarrier = (it: Merged) =>
        (it.kind === "promote" && isPushed) || (request.kind === "stacked" && it.commit === request.commit);
      if (!others.some((it) => isAbout(it, request) || isCarrier(it)))
        yield ["revert", `${shown([row])}, which changed none of its lines`];
    } else if (!others.some((it) => isTouching(record, it) || it.kind === "promote")) {
      yield [wordOf(row) === "heldUp" ? "blame" : "wrong word", `${shown([row])}, which did not touch the GitRepo`];
    }
  }
}

/** A pull request without a file in the GitRepo's folder. */
function* uninvolved(it: Case): Complaints {
  const { record, request, rows, onOwnHead, now } = it;
  if (request.adds.length + request.removes.length === 0) return;
  const complaint = (text: string) => ["bystander", `it did not touch the GitRepo, but ${text}`] as const;
  if (mayMatter(record, request)) {
    if (says(rows, "failed")) yield ["blame", `only others have files in the GitRepo, but ${shown(rows)}`];
    if (isPlainFailure(onOwnHead))
      yield ["blame", `only others have files in the GitRepo, but its head has ${quoted(onOwnHead)}`];
    if (it.isHealthy && it.hasArrived && says(rows, "heldUp", "inProgress"))
      yield ["silence", `the rollout is over, but ${shown(rows)}`];
    yield* misnamed(it);
  } else if (record.unchanged === "report") {
    if (rows.some((row) => says([row], "failed", "replaced", "unconfirmed") || (says([row], ...green) && !row.isFolded)))
      yield complaint(shown(rows));
    const isInnocent = /^(No changes|Blocked|Rolled back|Reverted|No longer deployed)/;
    if (onOwnHead?.state === "failure" && !isInnocent.test(onOwnHead.description))
      yield complaint(`its head has ${quoted(onOwnHead)}`);
  } else {
    if (rows.length > 0) yield complaint(shown(rows));
    if (onOwnHead !== undefined) yield complaint(`its head has ${quoted(onOwnHead)}`);
    const types = now.webhooks.filter(({ pullRequests }) => pullRequests.includes(request.number)).map(({ type }) => type);
    if (types.length > 0) yield complaint(`${types.join(" and ")} lists it`);
  }
}

/**
 * Any app could read a shared file. So its pull request cannot be ruled out in a round in which the GitRepo changed or failed.
 */
function mayMatter(record: GitRepoRecord, request: Merged): boolean {
  const [{ rests }, { adds, removes }] = [record, request];
  const hasSharedFile = [...adds, ...removes].some((it) => pathIn(it).startsWith(`${sharedFolder}/`));
  const isUnclear = ({ offered }: Rest, index: number) => {
    const { wanted } = rests[index]!;
    const { markers } = wanted;
    const hasMoved = offered.some((it) => hasCome(record, request, it) !== hasCome(record, request, wanted));
    return hasMoved && (isBroken(markers) || offered.some((it) => !areSame(it.markers, markers)));
  };
  return hasSharedFile && rests.slice(1).some(isUnclear);
}

/** A pin that returns to a commit that ran before is a rollback, on whichever branch that commit is. */
function* rolledBack({ rests }: GitRepoRecord): Complaints {
  const [before, now] = rests.slice(-2) as [Rest, Rest];
  // A release that was itself rolled back is no older than those deployed after it, so retrying it is not a rollback.
  const last = rests.slice(0, -1).findLastIndex((it) => it.commit === now.commit);
  const firstOf = (rest: Rest | undefined) => rests.findIndex((it) => it.commit === rest?.commit);
  const ranBefore = last !== -1 && firstOf(rests[last + 1]) > firstOf(now);
  const { markers } = now.wanted;
  if (now.left === undefined || !ranBefore || areSame(before.wanted.markers, markers) || isBroken(markers)) return;
  const types = now.webhooks.map((it) => it.type);
  if (!types.includes("GitRepoRolledBack"))
    yield ["rollback", `the pin went back, but the webhooks were: ${types.join(", ") || "none"}`];
  if (now.left.status?.state === "success") yield ["rollback", `the withdrawn release still has ${quoted(now.left.status)}`];
}

function isTouching({ app }: GitRepoRecord, merged: Merged): boolean {
  return Object.values(changeIn(app, merged)).flat().length > 0;
}

/** Whether the two add or remove a line in common. */
function isAbout(one: Merged, other: Merged): boolean {
  return [...one.adds, ...one.removes].some((it) => other.adds.includes(it) || other.removes.includes(it));
}

function isPlainFailure(status: Status | undefined): boolean {
  return status?.state === "failure" && /^\S+ clusters? failed/.test(status.description) && !isShared(status.description);
}

const isShared = (words: string) => words.includes("in one rollout with");
