import { crashLoopEndMs } from "../../app/health.ts";
import { findCrashSuspects } from "../../app/changes.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { narrowed } from "../../pull-requests/ledger.ts";
import { reasonOf } from "../../verdict/reasons/find-reasons.ts";
import type { PodTrouble } from "../../verdict/rollout.ts";
import type { AppChange, AppPass } from "./app-pass.ts";
import { type ComparedApp, changeTo, differenceSince, hashVersions, stampOf } from "./compared-app.ts";
import { crashLoopOf } from "../../verdict/bundles/bundle-trouble.ts";
import { storeCause } from "../../released/cause.ts";

// A warning says that Pods show a fault, while the app's grace period is not over. It opens no alert.

/** Warns once for each content. Only a rule that asks for warnings has them recorded. */
export function warningOfApp(compared: ComparedApp, pass: AppPass): AppChange | undefined {
  const { bundle, health, told, isNew } = compared;
  const pods = mayWarn(compared, pass) ? faultToTell(compared) : undefined;
  if (pods === undefined) return undefined;
  const change = changeTo("AppWarning", compared, pass);
  const { fault, text: message } = pods;
  const own = health.ofCommit ?? pass.rollout;
  const reason = { ...reasonOf("NotReady", pass.alarm.now), bundle: bundle.facts.name, message };
  // The warning puts the cause into a message that is edited in place, so no AppWaiting is needed for the same cause.
  const underWay = told?.underWay && { stamp: bundle.facts.revision, cause: own.causeId ?? told.underWay.cause };
  // These are the changes whose comments show the fault.
  const isTroubled = ({ troubled = [] }: Entry) => troubled.some((it) => it.name === bundle.facts.name);
  return {
    ...change,
    after: { ...change.after, warning: { stamp: stampOf(bundle), versions: hashVersions(bundle, pass), fault }, underWay },
    entries: isNew
      ? narrowed(change.entries, isTroubled)
      : findCrashSuspects(pass.entriesOf(bundle.facts.name), bundle, pass.alarm.now),
    verdict: { ...own, waitingFor: [reason] },
    details: { podFault: fault, ...(!isNew && { isLater: true }) },
  };
}

export function mayWarn({ bundle, health, told }: ComparedApp, { appRecords }: AppPass): boolean {
  const isWarned = told?.warning !== undefined && differenceSince(told.warning.stamp, bundle) === "none";
  return appRecords.rule.events.has("AppWarning") && health.kind !== "failed" && !isWarned;
}

/** In a rollout, any fault of Pods is news. Afterwards only a crash loop is. */
function faultToTell({ bundle, told, isNew }: ComparedApp): PodTrouble | undefined {
  const { pods, isStanding = true } = bundle.trouble ?? {};
  const isKnownDown = told?.failure !== undefined && told.failure.harm !== "edited";
  if (isKnownDown) return isNew && !isStanding && differenceSince(told.failure.stamp, bundle) !== "none" ? pods : undefined;
  return isNew ? pods : crashLoopOf(bundle);
}

/** Takes back the warning about an app that has no rollout, and so gets no other outcome. */
export function endOfWarning(compared: ComparedApp, pass: AppPass): AppChange | undefined {
  const { bundle, told, isNew } = compared;
  if (told?.warning === undefined || isNew || !bundle.isOnTarget || !pass.alarm.passed(crashLoopEndMs(bundle))) return undefined;
  const change = changeTo("AppRecovered", compared, pass);
  return {
    ...change,
    after: { ...change.after, warning: undefined, ...(bundle.phase === "ready" && { ran: bundle.facts }) },
    cause: "warning",
    details: { podFault: told.warning.fault },
  };
}

/**
 * Warns once that an app has lacked some of its Pods for the whole deadline, and takes that back when it has had them all for a
 * while. A node that reboots is back sooner. No change is cited, because the cause is mostly in the cluster.
 */
export function changeOfCapacity(compared: ComparedApp, pass: AppPass): AppChange | undefined {
  const { bundle, told, health } = compared;
  const { alarm, appRecords } = pass;
  if (told === undefined || (bundle.phase === "ready" && told.isReduced !== true)) return undefined;
  const ofCapacity = { entries: [], changedBy: "", details: { isReduced: true, isLater: true } } as const;
  if (told.isReduced === true) {
    if (!bundle.isOnTarget || !alarm.passed(crashLoopEndMs(bundle))) return undefined;
    const change = changeTo("AppRecovered", compared, pass);
    return { ...change, ...ofCapacity, after: { ...change.after, isReduced: undefined }, cause: "reduced" };
  }
  const isKnown = told.warning !== undefined || told.failure?.harm === "down";
  const first = bundle
    .clusters()
    .find(({ reduced }) => reduced !== undefined && alarm.passed(reduced.sinceMs + appRecords.rule.timing.notReadyDeadlineMs));
  if (first?.reduced === undefined || isKnown || !mayWarn(compared, pass)) return undefined;
  const change = changeTo("AppWarning", compared, pass);
  const message = storeCause({ text: first.reduced.message, seenOn: first.name });
  const reason = { ...reasonOf("NotReady", first.reduced.sinceMs), bundle: bundle.facts.name, cluster: first.name, message };
  const verdict = { ...(health.ofCommit ?? pass.rollout), waitingFor: [reason] };
  return { ...change, ...ofCapacity, after: { ...change.after, isReduced: true }, verdict };
}
