import { appVersionOf } from "../../core/app/version.ts";
import { objectNameOf } from "../../core/fleet/helm-op.ts";
import type { App, Stage } from "../../core/history/questions/apps.ts";
import { troubleBesideBlock } from "../../core/history/questions/blocks.ts";
import { changedPartOf } from "../../core/history/questions/stage-names.ts";
import { shownOutcome } from "../../core/history/recognised.ts";
import type { PastRollout, Recognised } from "../../core/history/rollout-history.ts";
import { troubledCommitOf } from "./own-changes.ts";
import { sharedEnding, splitRemark, withoutEnding } from "./shared-ending.ts";
import { appAddressOf } from "./stages-now.ts";
import type { Lead, LeadApp } from "./views.ts";

/** With more apps than this, their cause would leave the first screen of a phone. */
const appsInGroupMax = 6;
const groupsMax = 20;

/** An app in one stage, under the name that it has on the front page. */
export interface Member {
  readonly name: string;
  readonly stage: Stage;
}

/** A stage that a page is about, with the apps in it. A whole GitRepo may have many; any other stage is its own only member. */
export interface Subject extends Member {
  readonly members: readonly Member[];
}

interface Row extends Omit<LeadApp, "detail"> {
  readonly cause: string;
  readonly error: string;
}

/** `shown` are the apps of the front page. */
export function subjectOf(own: Member, shown: readonly App[]): Subject {
  const { history } = own.stage;
  const isPart = (it: Stage) => it.history === history || it.history.whole === history;
  const members = shown.flatMap(({ name, stages }) => stages.filter(isPart).map((stage) => ({ name, stage })));
  return { ...own, members: members.length > 0 ? members : [own] };
}

/** The lead of an app's page: what is in trouble now, the worst first. */
export function presentLead(subjects: readonly Subject[]): Lead {
  const rows = subjects.flatMap((subject) => {
    const own = subject.members.filter(isTroubled).map(presentRow);
    const isBlocked = subject.stage.history.blocked !== undefined;
    if (!isDivided(subject) || !isTroubled(subject) || (own.length > 0 && !isBlocked)) return own;
    // The bundles of a blocked GitRepo may all be behind, and only the GitRepo has the cause.
    return [asWhole(presentRow(subject), subject, isBlocked), ...own.filter((it) => it.cause !== "")];
  });
  return leadOf(troubleFirst(rows));
}

/** What a commit did in one stage. */
export interface Outcome {
  readonly subject: Subject;
  /** null if it changed nothing. */
  readonly rollout: PastRollout | null;
  /** True if the present trouble of other apps is beside this rollout. */
  readonly isCurrent: boolean;
}

/** The lead of a rollout's page: the apps that it changed, and then the others that are in trouble. */
export function rolloutLead(outcomes: readonly Outcome[]): Lead {
  const rows = troubleFirst(outcomes.flatMap(rowsOf));
  return leadOf(rows.toSorted((one, other) => Number(one.isUnchanged ?? false) - Number(other.isUnchanged ?? false)));
}

function rowsOf({ subject, rollout, isCurrent }: Outcome): readonly Row[] {
  const rows = subject.members.flatMap((member): Row | [] => {
    const own = rollout && partOf(rollout, member, subject);
    if (own) return rolloutRow(member, own);
    const present = isCurrent && isTroubled(member) ? presentRow(member) : undefined;
    return present?.cause ? { ...present, before: undefined, isUnchanged: true } : [];
  });
  if (!isDivided(subject) || rollout === null) return rows;
  const isBlocked = isCurrent && subject.stage.history.blocked !== undefined && rollout.failure !== undefined;
  return isBlocked || isUnexplained(rollout, rows) ? [asWhole(rolloutRow(subject, rollout), subject, isBlocked), ...rows] : rows;
}

/** True if the apps' rows would hide that the GitRepo's rollout has failed, or is still on its way. */
function isUnexplained({ outcome, failure, isHeldUp }: PastRollout, rows: readonly Row[]): boolean {
  if (failure === undefined) return outcome === "deploying" && rows.every((it) => it.isUnchanged);
  // What held up an older rollout says nothing about the apps that it changed.
  return isHeldUp === true ? rows.length === 0 : rows.every((it) => it.cause === "");
}

/** A GitRepo of several apps has no version. If Fleet cannot read some of them, they are what fails. */
function asWhole(row: Row, { stage: { history } }: Subject, isBlocked: boolean): Row {
  const apps = isBlocked ? (history.blocked?.apps ?? []) : [];
  return { ...row, name: apps.join(", ") || row.name, before: undefined, version: undefined };
}

function isDivided({ stage, members }: Subject): boolean {
  return members.some((it) => it.stage.history !== stage.history);
}

function isTroubled({ stage: { state, history } }: Member): boolean {
  return state === "deploying" ? history.current.cause !== "" : !["deployed", "removed", "unknown"].includes(state);
}

/** An app's own rollout within that of its GitRepo. */
function partOf(rollout: PastRollout, { stage: { history } }: Member, { stage: whole }: Subject): PastRollout | undefined {
  if (history === whole.history) return rollout;
  // Most apps can be told by their times, which saves unpacking their rollouts.
  if (history.current.state === "deployed" && history.current.sinceMs < rollout.startedMs) return undefined;
  const { rollouts } = whole.history;
  const nextMs = rollouts.findLast((it) => it.commit === rollout.commit && it.startedMs > rollout.startedMs)?.startedMs;
  const own = history.rollouts.find((it) => it.commit === rollout.commit && it.startedMs < (nextMs ?? Infinity));
  return own?.wasFound === true ? undefined : own;
}

function presentRow(member: Member): Row {
  const { history, state } = member.stage;
  const { current, running, target, rollouts } = history;
  const failure = state === current.state ? rollouts[0]?.failure : undefined;
  return {
    ...named(member, { before: running, now: current }),
    address: { ...appAddressOf(history), target, commit: troubledCommitOf(history) ?? current.commit },
    state,
    sinceMs: state === current.state ? current.sinceMs : undefined,
    cause: current.cause || (troubleBesideBlock(member.stage) ?? ""),
    error: failure?.untilMs === undefined ? (failure?.error ?? "") : "",
  };
}

function rolloutRow(member: Member, rollout: PastRollout): Row {
  const { history, state: now } = member.stage;
  const { failure, startedMs, deployedMs, removedMs } = rollout;
  // A wait, or trouble that is no failure yet, is not recorded with the rollout.
  const isFailing = failure !== undefined && failure.untilMs === undefined;
  if (rollout === history.rollouts[0] && !isFailing && isTroubled(member) && now !== "behind") return presentRow(member);
  const before = history.rollouts.find((it) => it.startedMs < startedMs && it.deployedMs !== undefined);
  const isRemoval = removedMs !== undefined && removedMs === deployedMs;
  const app = named(member, { before, now: isRemoval ? {} : rollout });
  return {
    ...app,
    stages: app.stages.map((it) => changedPartOf(it, rollout)),
    address: appAddressOf(history),
    state: isRemoval ? "removed" : shownOutcome(rollout),
    cause: failure?.cause ?? "",
    error: failure?.error ?? "",
  };
}

function named({ name, stage }: Member, versions: { before: Recognised | undefined; now: Recognised }) {
  const own = objectNameOf(name);
  const [before, version] = [versions.before, versions.now].map((it) => appVersionOf(own, it?.versions));
  const hasMoved = version !== undefined && before?.of === version.of && before?.version !== version.version;
  return { name: own, stages: stage.name === "" ? [] : [stage.name], before: hasMoved ? before : undefined, version };
}

function troubleFirst(rows: readonly Row[]): readonly Row[] {
  const tests: readonly ((row: Row) => boolean)[] = [
    ({ state }) => state === "failed" || state === "degraded",
    ({ cause }) => cause !== "",
    ({ state }) => state !== "deployed",
    () => true,
  ];
  const rankOf = (row: Row) => tests.findIndex((it) => it(row));
  return rows.toSorted((one, other) => rankOf(one) - rankOf(other));
}

/** An app has one row for all stages in which it looks the same. */
function joinedStages(rows: readonly Row[]): readonly Row[] {
  const alike = Map.groupBy(rows, ({ name, address: { app, bundle }, state, before, version, cause, isUnchanged }) =>
    JSON.stringify([name, app, bundle, state, before, version, cause, isUnchanged]),
  );
  return [...alike.values()].flatMap((same) =>
    same.slice(0, 1).map((it) => ({ ...it, stages: same.flatMap((row) => row.stages) })),
  );
}

/** Puts the apps with the same cause together. A group stands where its first app would. */
function leadOf(rows: readonly Row[]): Lead {
  const groups: { cause: string; rows: Row[] }[] = [];
  let moreCount = 0;
  for (const row of joinedStages(rows)) {
    const { cause } = splitRemark(row.cause);
    const same = groups.find((it) => it.cause === cause || sharedEnding(it.cause, cause) !== "");
    if (same !== undefined) {
      same.cause = sharedEnding(same.cause, cause);
      same.rows.push(row);
    } else if (groups.length < groupsMax) groups.push({ cause, rows: [row] });
    else moreCount += 1;
  }
  return { groups: groups.map(shownGroup), moreCount };
}

function shownGroup({ cause, rows }: { cause: string; rows: readonly Row[] }): Lead["groups"][number] {
  const listed = rows.slice(0, appsInGroupMax);
  return {
    apps: listed.map(({ cause: own, error: _error, ...app }) => ({ ...app, detail: detailOf(own, cause) })),
    count: rows.length,
    cause,
    error: [...new Set(listed.map((it) => it.error))].filter(Boolean).join("\n\n"),
  };
}

/** What an app's cause says beyond that of its group. */
function detailOf(own: string, ofGroup: string): string {
  const { cause, remark } = splitRemark(own);
  return [withoutEnding(cause, ofGroup), remark].filter(Boolean).join(", ");
}
