import { summarizeError } from "../../core/message/errors/error-text.ts";
import { toIsoTime } from "../../core/message/event-document.ts";
import { reasonCodes } from "../../core/verdict/reasons/reason-codes.ts";
import { formatReasonSentence } from "../../core/verdict/reasons/reason-sentence.ts";
import { formatRemedyIntro, remedySentences } from "../../core/verdict/failures/remedies.ts";
import type { Reason, Rollout } from "../../core/verdict/rollout.ts";
import { formatRoughDuration } from "./duration.ts";
import type { LiveVerdict } from "./verdicts.ts";
import { getSourceTerms } from "../../core/fleet/helm-op.ts";
import { formatClusterCount } from "../../core/message/sentences/app-text.ts";
import { verdictTexts } from "../../core/message/sentences/verdict-labels.ts";
import { uncapitalize } from "../../core/text/letter-case.ts";

/** Facts about the rollout that its evaluation does not include. */
export interface ExplainContext {
  readonly now: number;
  /** False if `run` has stored no state for the rollout. */
  readonly hasStoredMemory: boolean;
  /** See `LiveVerdict.hasRun`. */
  readonly hasRun: boolean | null;
}

/** One paragraph for each verdict. It names the Notifications only if their verdicts differ. */
export function formatExplanations(verdicts: readonly LiveVerdict[], context: Omit<ExplainContext, "hasRun">): string {
  const listNotifications = (group: readonly LiveVerdict[]) => [...new Set(group.flatMap((it) => it.notifications))];
  const byText = Map.groupBy(verdicts, ({ rollout, hasRun }) => formatExplanation(rollout, { ...context, hasRun }));
  const paragraphs = [...byText].map(([text, group]) => {
    const names = listNotifications(group);
    return names.length === listNotifications(verdicts).length ? text : `${text}  according to ${names.join(", ")}\n`;
  });
  return paragraphs.join("\n");
}

/**
 * The evaluation as text: the verdict, the cluster counts, and each unmet condition with its part of the rule. A failure is not
 * repeated under "waiting for".
 */
export function formatExplanation(rollout: Rollout, context: ExplainContext): string {
  const { gitRepo, target, key, failure, waitingFor, startedMs } = rollout;
  const { now } = context;
  const since = startedMs < now ? `; rollout started ${formatRoughDuration(now - startedMs)} ago` : "";
  const subject = `${gitRepo.namespace}/${gitRepo.name}${target === "" ? "" : ` (${target})`}`;
  const lines = [
    `${subject}  ${key.commit === "" ? `(no ${getSourceTerms(gitRepo.name).commit} yet)` : key.commit}`,
    ...formatPollingError(rollout, now),
    `  ${formatStateLine(rollout, context)}${since}`,
  ];
  const failed = failure?.clusters ?? [];
  if (failure !== null && failed.length === 0) lines.push(`  cause: ${summarizeError(failure.message)}`);
  for (const it of failed) lines.push(`    ${it.bundle} on ${it.cluster}: ${summarizeError(it.message)}`);
  const others = waitingFor.filter((it) => !isCoveredByFailure(it, failure));
  if (others.length > 0) lines.push("  waiting for:");
  for (const reason of others) lines.push(`    ${formatReasonLine(reason, gitRepo, now)}`);
  if (rollout.workloadUrl !== undefined) lines.push(`  in Rancher: ${rollout.workloadUrl}`);
  if (needsOnlyConfirmation(rollout, context)) {
    lines.push(`  "signalman run" has no stored state for this rollout yet. Try again after it has observed the rollout.`);
  }
  return `${[...lines, ...formatRemedies(rollout)].join("\n")}\n`;
}

/** The YAML is not indented, so that it can be pasted. */
function formatRemedies({ remedies, gitRepo }: Rollout): readonly string[] {
  if (remedies === undefined) return [];
  const advice = remedySentences.map((it) => `  ${it}`);
  return [...advice, ...remedies.map((it) => `  ${formatRemedyIntro(it, gitRepo.name)}\n\n${it.yaml}\n`)];
}

/** Without new commits, everything else can look healthy for ever, so a polling error is always shown. */
export function formatPollingError({ gitRepo: { name, gitPolling, gitPollingMs } }: Rollout, now: number): readonly string[] {
  if (gitPolling?.status !== "False") return [];
  const since = gitPollingMs === 0 ? "" : ` (for ${formatRoughDuration(now - gitPollingMs)})`;
  const detail = `Fleet cannot read the repository to detect new ${getSourceTerms(name).commit}s`;
  return [`  ${detail}: ${summarizeError(gitPolling.message)}${since}`];
}

/** True if every cluster is ready, and only `run` could have seen that they run this commit. */
export function isReadyButUnconfirmed(rollout: Rollout, context: Pick<ExplainContext, "hasStoredMemory">): boolean {
  return needsOnlyConfirmation(rollout, context) && rollout.clusters.ready === rollout.clusters.total;
}

function needsOnlyConfirmation({ waitingFor }: Rollout, { hasStoredMemory }: Pick<ExplainContext, "hasStoredMemory">): boolean {
  return !hasStoredMemory && waitingFor.length > 0 && waitingFor.every((it) => reasonCodes[it.code].work === "proof");
}

/** The state with the cluster counts: "failed on 2 of 3 clusters, 1 ready", or "deployed; 3 of 3 clusters ready". */
export function formatStateLine(rollout: Rollout, context: ExplainContext): string {
  const { phase, clusters } = rollout;
  const state = describeVerdict(rollout, context);
  const isFailureCounted = phase === "failed" && clusters.failed > 0 && !hasOnlyDrifted(rollout, context);
  const first = isFailureCounted ? "failed" : "ready";
  const fraction = `${clusters[first]} of ${formatClusterCount(clusters.total)}`;
  const others = (["ready", "updating", "failed", "offline", "paused"] as const).filter((it) => it !== first && clusters[it] > 0);
  const prefix = isFailureCounted ? `${state} on ${fraction}` : `${state}; ${fraction} ready`;
  return [prefix, ...others.map((it) => `${clusters[it]} ${it}`)].join(", ");
}

function describeVerdict(rollout: Rollout, context: ExplainContext): string {
  const { phase } = rollout;
  const { hasRun } = context;
  if (phase === "ready") return "deployed";
  if (isReadyButUnconfirmed(rollout, context)) return "ready, but not confirmed by Signalman";
  if (hasOnlyDrifted(rollout, context)) return `deployed, then ${uncapitalize(verdictTexts.edited.label)}`;
  if (hasRun === true) return phase === "failed" ? "degraded" : "deployed, but currently unhealthy";
  return phase === "failed" ? "failed" : "deploying";
}

/** True if the commit was deployed, and the only problem is that its resources were modified afterwards. */
function hasOnlyDrifted({ phase, waitingFor }: Rollout, { hasRun }: ExplainContext): boolean {
  return waitingFor.length > 0 && waitingFor.every((it) => it.code === "Modified") && (hasRun ?? phase !== "failed");
}

export function isCoveredByFailure({ bundle, cluster, message }: Reason, failure: Rollout["failure"]): boolean {
  if (failure === null) return false;
  if (failure.clusters.length > 0) return failure.clusters.some((it) => it.bundle === bundle && it.cluster === cluster);
  return message !== "" && failure.message.includes(message);
}

export function formatReasonLine(reason: Reason, { name }: { readonly name: string }, now: number): string {
  const { code, message, sinceMs } = reason;
  const sentence = formatReasonSentence(reason, getSourceTerms(name));
  const ago = formatRoughDuration(now - sinceMs);
  if (code === "Offline") return `${sentence}; ${sinceMs === 0 ? "it has never checked in" : `its last check-in was ${ago} ago`}`;
  const detail =
    code === "AwaitingAgent" ? `last error, from before this commit: ${summarizeError(message)}` : summarizeError(message);
  // A state that this command was the first to observe may be much older, so it gets no duration.
  return `${sentence}${message === "" ? "" : `: ${detail}`}${sinceMs < now ? ` (for ${ago})` : ""}`;
}

export function toVerdictJson({ key, phase, clusters, failure, remedies, workloadUrl, waitingFor, startedMs }: Rollout): object {
  return {
    commit: key.commit,
    phase,
    startedTime: toIsoTime(startedMs),
    clusters,
    failure,
    remedies,
    workloadUrl,
    waitingFor: waitingFor.map(({ sinceMs, ...reason }) => ({
      ...reason,
      text: `${reasonCodes[reason.code].part}  ${formatReasonSentence({ ...reason, sinceMs })}`,
      sinceTime: toIsoTime(sinceMs),
    })),
  };
}
