import { isBlocked } from "../../app/alert.ts";
import type { AppIdentity } from "../../app/apps-on.ts";
import { blockingFailure } from "../../app/health.ts";
import { appOfGitRepo } from "../../app/name.ts";
import { filteredOf } from "../../message/app-news.ts";
import { mayAskFor } from "../../message/asks-for.ts";
import { shortSha } from "../../message/sentences/names.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { hasLeft, idOf, mayHaveChanged } from "../../pull-requests/ledger.ts";
import { unreadableBundlesOf } from "../../pull-requests/unwritten-bundles.ts";
import { isPartlyApplied } from "../../verdict/bundles/target-bundles.ts";
import { type AppChange, type AppPass, nextRecord } from "./app-pass.ts";
import type { Held } from "./held-apps.ts";

/**
 * The failure of a commit that no bundle is known to be at fault for, such as that of Fleet's Job, and its end. It has the record of
 * the bundle "". The apps that run meanwhile keep their own records.
 */
export function changeOfGitRepo(pass: AppPass): AppChange | undefined {
  const { held, rollout, targetBundles, stream } = pass;
  const before = held.byBundle.get("");
  const told = before?.record.failure;
  const failure = blockingFailure(rollout);
  if (!pass.isAdmitted) return undefined;
  const common = { before, cause: "GitRepo", entries: [], changedBy: "" };
  if (failure === null) {
    if (before === undefined || told === undefined || isBlocked(rollout, true)) return undefined;
    const after = nextRecord(before, { identity: before.record.identity, failure: undefined, isGone: true });
    const details = { remark: `Fleet has applied ${shortSha(rollout.key.commit)}` };
    return { ...common, event: "AppRecovered", after, timing: targetBundles.isSettled ? "due" : "early", details };
  }
  // A later commit that fails in the same way has the same `causeCommit`.
  const stamp = failure.kind === "job" ? (failure.causeCommit ?? rollout.key.commit) : "";
  if (told !== undefined && told.isUnheard !== true && (stamp === "" || stamp === told.stamp)) return undefined;
  const isTold = told !== undefined && told.isUnheard !== true;
  const blocking = stream.ledger.entries.filter(
    (it) => it.state.word === "failed" && it.state.jobError !== undefined && !hasLeft(it),
  );
  const untold = blocking.filter((it) => !isTold || before?.record.landings.includes(idOf(it)) !== true);
  // The error also changes when one of several folders is mended.
  if (untold.length === 0 && blocking.length > 0 && stream.ledger.commit === rollout.key.commit) return undefined;
  const entries = untold.length > 0 || isPartlyApplied(rollout) ? untold : arrivedWith(stamp || rollout.key.commit, pass);
  const apps = unreadableApps(entries, pass);
  const identity = isTold ? (before as Held).record.identity : blamedApp(apps, pass);
  const after = nextRecord(before, {
    identity,
    landings: blocking.map(idOf),
    failure: { harm: "blocked", stamp, cause: common.cause },
  });
  const names = apps.length > 0 ? apps.map((it) => it.name) : undefined;
  return {
    ...common,
    event: "AppFailed",
    after,
    timing: "due",
    entries,
    changedBy: isPartlyApplied(rollout) && stream.ledger.commit === rollout.key.commit ? "" : stamp,
    verdict: rollout,
    names,
  };
}

function arrivedWith(commit: string, { stream }: AppPass): readonly Entry[] {
  return stream.ledger.entries.filter((it) => it.cameWith === commit && mayHaveChanged(it) && !hasLeft(it));
}

/** Without a change at fault, as when a chart's server is down, the bundles that the Job has skipped are named. */
function unreadableApps(
  entries: readonly Entry[],
  { rollout, targetBundles: { byName }, identityOf }: AppPass,
): readonly AppIdentity[] {
  const skipped = [...byName].flatMap(([name, it]) => (it.isSkipped ? name : []));
  const bundles = entries.length === 0 ? skipped : entries.flatMap((it) => unreadableBundlesOf(it, rollout));
  return [...new Set(bundles)].map((name) => identityOf(byName.get(name)?.record ?? { name }));
}

/** The team whose app was changed hears of it. But no app gets another commit until the fix, so muting that app must not hide it. */
function blamedApp(changed: readonly AppIdentity[], { held, rollout, targetBundles, identityOf }: AppPass): AppIdentity {
  const [only, ...others] =
    targetBundles.byName.size === 1 ? [...targetBundles.byName.values()].map((it) => identityOf(it.record)) : changed;
  const isOwn =
    only !== undefined && others.length === 0 && mayAskFor(held.rule, { type: "AppFailed", ...filteredOf(only, held.rule) });
  return isOwn ? { ...only, bundle: "" } : { bundle: "", ...appOfGitRepo(rollout.gitRepo), namespace: "" };
}
