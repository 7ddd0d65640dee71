import type { Entry } from "../../pull-requests/entry.ts";
import { isEntryOpen, formatEntryName } from "../../pull-requests/ledger.ts";
import { getNumberPrefix } from "../changes/pull-request-rules.ts";
import type { AppChange, AppReportContext } from "./app-report-context.ts";
import { type ComparedApp, compareContentWith, hashVersions } from "./compared-app.ts";

/** True if a commit has replaced the content that the app's failure or warning was about. A forced sync replaces nothing. */
export function isProblemReplaced({ bundle, reported }: ComparedApp, { isForced }: AppReportContext): boolean {
  return !isForced && compareContentWith((reported?.failure ?? reported?.warning)?.stamp ?? "", bundle) !== "none";
}

/**
 * Adds what ended a failure or a warning: the changes that were reverted, and whether the app is back on its previous version. It
 * also removes the culprits from the changes to cite, because below a success they would read as the fix.
 */
export function explainRecovery(change: AppChange, compared: ComparedApp, context: AppReportContext): AppChange {
  const { bundle, health, reported, isNew } = compared;
  const { rollout, stream, appRecords } = context;
  const entries = change.entries.filter(({ state }) => change.event !== "AppRecovered" || state.status !== "failed");
  if (!isProblemReplaced(compared, context)) return { ...change, entries };
  // Until the git host has listed Fleet's commit, a reverted change looks as if it were still there.
  const mayBeUndone = ({ state }: Entry) => stream.ledger.commit !== rollout.key.commit && isEntryOpen(state) && state.hasFailed;
  const reverted = context
    .getEntries(bundle.facts.name)
    .filter(({ state }) => state.status === "reverted" && state.hasFailed === true)
    .filter(({ state }) => state.isRevertPending === true || state.ms >= rollout.startedMs)
    .map((it) => formatEntryName(it, getNumberPrefix(appRecords.rule)));
  const isBack = !isNew && health.kind === "ready";
  const failedVersions = (reported?.failure ?? reported?.warning)?.versions;
  const hadOtherVersion = failedVersions !== undefined && failedVersions !== hashVersions(bundle, context);
  return {
    ...change,
    entries: entries.filter((it) => mayBeUndone(it) !== true),
    details: { reverted, ...(isBack && { restores: hadOtherVersion ? "version" : "content" }) },
  };
}
