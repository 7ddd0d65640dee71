import type { Entry } from "../../pull-requests/entry.ts";
import { isOpen, nameOf } from "../../pull-requests/ledger.ts";
import { numberPrefixOf } from "../changes/pull-request-news.ts";
import type { AppChange, AppPass } from "./app-pass.ts";
import { type ComparedApp, differenceSince, hashVersions } from "./compared-app.ts";

/** True if a commit has replaced the content that the app's failure or warning was about. A forced sync replaces nothing. */
export function isProblemReplaced({ bundle, told }: ComparedApp, { isForced }: AppPass): boolean {
  return !isForced && differenceSince((told?.failure ?? told?.warning)?.stamp ?? "", bundle) !== "none";
}

/**
 * Adds what ended a failure or a warning: the changes that were reverted, and whether the app is back on its former version.
 * It also removes the culprits from the changes to cite, because below a success they would read as the fix.
 */
export function explainRecovery(change: AppChange, compared: ComparedApp, pass: AppPass): AppChange {
  const { bundle, health, told, isNew } = compared;
  const { rollout, stream, appRecords } = pass;
  const entries = change.entries.filter(({ state }) => change.event !== "AppRecovered" || state.word !== "failed");
  if (!isProblemReplaced(compared, pass)) return { ...change, entries };
  // Until the git host has listed Fleet's commit, a reverted change looks as if it were still there.
  const mayBeUndone = ({ state }: Entry) => stream.ledger.commit !== rollout.key.commit && isOpen(state) && state.hasFailed;
  const reverted = pass
    .entriesOf(bundle.facts.name)
    .filter(({ state }) => state.word === "reverted" && state.hasFailed === true)
    .filter(({ state }) => state.isUnderWay === true || state.ms >= rollout.startedMs)
    .map((it) => nameOf(it, numberPrefixOf(appRecords.rule)));
  const isBack = !isNew && health.kind === "ready";
  const hadOtherVersion = ![undefined, hashVersions(bundle, pass)].includes((told?.failure ?? told?.warning)?.versions);
  return {
    ...change,
    entries: entries.filter((it) => mayBeUndone(it) !== true),
    details: { reverted, ...(isBack && { restores: hadOtherVersion ? "version" : "content" }) },
  };
}
