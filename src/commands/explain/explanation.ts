import { errorLine } from "../../core/message/errors/error-text.ts";
import { isoTime } from "../../core/message/event-document.ts";
import { reasonCodes } from "../../core/verdict/reasons/reason-codes.ts";
import { reasonSentence } from "../../core/verdict/reasons/reason-sentence.ts";
import { remedyPlace, remedySentences } from "../../core/verdict/failures/remedies.ts";
import type { Reason, Rollout } from "../../core/verdict/rollout.ts";
import { duration } from "./duration.ts";
import type { Verdict } from "./verdicts.ts";
import { termsOf } from "../../core/fleet/helm-op.ts";
import { clustersText } from "../../core/message/sentences/app-words.ts";
import { verdictWords } from "../../core/message/sentences/verdict-words.ts";
import { lowered } from "../../core/text/letter-case.ts";

/** Facts about the rollout that the judgement does not hold. */
export interface Explained {
  readonly now: number;
  /** False if `run` has stored no state for the rollout. */
  readonly isRemembered: boolean;
  /** See `Verdict.hasRun`. */
  readonly hasRun: boolean | null;
}

/** One paragraph for each verdict. It names the Notifications only if they do not all say the same. */
export function explanations(verdicts: readonly Verdict[], known: Omit<Explained, "hasRun">): string {
  const namesIn = (some: readonly Verdict[]) => [...new Set(some.flatMap((it) => it.notifications))];
  const byText = Map.groupBy(verdicts, ({ rollout, hasRun }) => explanation(rollout, { ...known, hasRun }));
  const paragraphs = [...byText].map(([text, same]) => {
    const names = namesIn(same);
    return names.length === namesIn(verdicts).length ? text : `${text}  according to ${names.join(", ")}\n`;
  });
  return paragraphs.join("\n");
}

/**
 * The judgement as text: the verdict, the cluster counts, and each unmet condition with its part of the rule. A failure is not
 * repeated under "waiting for".
 */
export function explanation(rollout: Rollout, explained: Explained): string {
  const { gitRepo, target, key, failure, waitingFor, startedMs } = rollout;
  const { now } = explained;
  const since = startedMs < now ? `; rollout started ${duration(now - startedMs)} ago` : "";
  const subject = `${gitRepo.namespace}/${gitRepo.name}${target === "" ? "" : ` (${target})`}`;
  const lines = [
    `${subject}  ${key.commit === "" ? `(no ${termsOf(gitRepo.name).commit} yet)` : key.commit}`,
    ...unreadable(rollout, now),
    `  ${stateLine(rollout, explained)}${since}`,
  ];
  const failed = failure?.clusters ?? [];
  if (failure !== null && failed.length === 0) lines.push(`  cause: ${errorLine(failure.message)}`);
  for (const it of failed) lines.push(`    ${it.bundle} on ${it.cluster}: ${errorLine(it.message)}`);
  const others = waitingFor.filter((it) => !isInFailure(it, failure));
  if (others.length > 0) lines.push("  waiting for:");
  for (const reason of others) lines.push(`    ${reasonLine(reason, gitRepo, now)}`);
  if (rollout.workloadUrl !== undefined) lines.push(`  in Rancher: ${rollout.workloadUrl}`);
  if (lacksOnlyProof(rollout, explained)) {
    lines.push(`  "signalman run" has no stored state for this rollout yet. Try again after it has observed the rollout.`);
  }
  return `${[...lines, ...remedyLines(rollout)].join("\n")}\n`;
}

/** The YAML is not indented, so that it can be pasted. */
function remedyLines({ remedies, gitRepo }: Rollout): readonly string[] {
  if (remedies === undefined) return [];
  const advice = remedySentences.map((it) => `  ${it}`);
  return [...advice, ...remedies.map((it) => `  ${remedyPlace(it, gitRepo.name)}\n\n${it.yaml}\n`)];
}

/** Reports a polling error. Without new commits, everything else can look healthy for ever. */
export function unreadable({ gitRepo: { name, gitPolling, gitPollingMs } }: Rollout, now: number): readonly string[] {
  if (gitPolling?.status !== "False") return [];
  const since = gitPollingMs === 0 ? "" : ` (for ${duration(now - gitPollingMs)})`;
  const detail = `Fleet cannot read the repository to detect new ${termsOf(name).commit}s`;
  return [`  ${detail}: ${errorLine(gitPolling.message)}${since}`];
}

/** True if every cluster is ready, and only `run` could have seen that they run this commit. */
export function isUnconfirmed(rollout: Rollout, explained: Pick<Explained, "isRemembered">): boolean {
  return lacksOnlyProof(rollout, explained) && rollout.clusters.ready === rollout.clusters.total;
}

function lacksOnlyProof({ waitingFor }: Rollout, { isRemembered }: Pick<Explained, "isRemembered">): boolean {
  return !isRemembered && waitingFor.length > 0 && waitingFor.every((it) => reasonCodes[it.code].work === "proof");
}

/** The state with the cluster counts: "failed on 2 of 3 clusters, 1 ready", or "deployed; 3 of 3 clusters ready". */
export function stateLine(rollout: Rollout, explained: Explained): string {
  const { phase, clusters } = rollout;
  const state = verdict(rollout, explained);
  const isFailureCounted = phase === "failed" && clusters.failed > 0 && !hasOnlyDrifted(rollout, explained);
  const first = isFailureCounted ? "failed" : "ready";
  const share = `${clusters[first]} of ${clustersText(clusters.total)}`;
  const others = (["ready", "updating", "failed", "offline", "paused"] as const).filter((it) => it !== first && clusters[it] > 0);
  const opening = isFailureCounted ? `${state} on ${share}` : `${state}; ${share} ready`;
  return [opening, ...others.map((it) => `${clusters[it]} ${it}`)].join(", ");
}

function verdict(rollout: Rollout, explained: Explained): string {
  const { phase } = rollout;
  const { hasRun } = explained;
  if (phase === "ready") return "deployed";
  if (isUnconfirmed(rollout, explained)) return "ready, but not confirmed by Signalman";
  if (hasOnlyDrifted(rollout, explained)) return `deployed, then ${lowered(verdictWords.edited.label)}`;
  if (hasRun === true) return phase === "failed" ? "degraded" : "deployed, but currently unhealthy";
  return phase === "failed" ? "failed" : "deploying";
}

/** True if the commit was deployed, and the only problem is that its resources were modified afterwards. */
function hasOnlyDrifted({ phase, waitingFor }: Rollout, { hasRun }: Explained): boolean {
  return waitingFor.length > 0 && waitingFor.every((it) => it.code === "Modified") && (hasRun ?? phase !== "failed");
}

export function isInFailure({ bundle, cluster, message }: Reason, failure: Rollout["failure"]): boolean {
  if (failure === null) return false;
  if (failure.clusters.length > 0) return failure.clusters.some((it) => it.bundle === bundle && it.cluster === cluster);
  return message !== "" && failure.message.includes(message);
}

export function reasonLine(reason: Reason, { name }: { readonly name: string }, now: number): string {
  const { code, message, sinceMs } = reason;
  const sentence = reasonSentence(reason, termsOf(name));
  const ago = duration(now - sinceMs);
  if (code === "Offline") return `${sentence}; ${sinceMs === 0 ? "it has never checked in" : `its last check-in was ${ago} ago`}`;
  const detail = code === "AwaitingAgent" ? `last error, from before this commit: ${errorLine(message)}` : errorLine(message);
  // A state that this command saw first may be much older, so it gets no duration.
  return `${sentence}${message === "" ? "" : `: ${detail}`}${sinceMs < now ? ` (for ${ago})` : ""}`;
}

/** A verdict as it stands in the JSON output. */
export function rolloutJson({ key, phase, clusters, failure, remedies, workloadUrl, waitingFor, startedMs }: Rollout): object {
  return {
    commit: key.commit,
    phase,
    startedTime: isoTime(startedMs),
    clusters,
    failure,
    remedies,
    workloadUrl,
    waitingFor: waitingFor.map(({ sinceMs, ...reason }) => ({
      ...reason,
      text: `${reasonCodes[reason.code].part}  ${reasonSentence({ ...reason, sinceMs })}`,
      sinceTime: isoTime(sinceMs),
    })),
  };
}
