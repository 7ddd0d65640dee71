import { rowOf } from "../../core/delivery/sending/rollout-row.ts";
import type { Outcome } from "../../core/delivery/stream/outcome.ts";
import type { Instance } from "../../destinations/destination.ts";
import { applyTo } from "../../hosts/index.ts";
import { SlotMemories } from "../../engine/slot-memories.ts";
import { assumedIo, type ShownRequest } from "../assumed-io.ts";
import type { GitHubSettings } from "../assumed-site.ts";
import { attemptOf, silenceOf, type Trial } from "./trial.ts";
import { inSteps } from "./trial-steps.ts";
import { AssumedHosts } from "../../hosts/assumed-hosts.ts";

/** The requests that a rule would send. `silence` is the reason if it sends nothing, otherwise "". */
export interface RenderedTrial {
  readonly requests: readonly ShownRequest[];
  readonly silence: string;
  /** Why a request could not be made; null if nothing went wrong. */
  readonly failure: Extract<Outcome, { kind: "park" | "retry" | "unknown" }> | null;
}

interface RenderOptions {
  readonly instance: Instance;
  readonly settings: GitHubSettings;
  readonly signal: AbortSignal;
}

/** The problem code of a failure. Only a `park` outcome has its own code. */
export function codeOf(failure: NonNullable<RenderedTrial["failure"]>): string {
  return failure.kind === "park" ? failure.code : "Retrying";
}

/** The requests of all steps of a trial. */
export async function renderTrial(trial: Trial, options: RenderOptions): Promise<RenderedTrial> {
  const silence = silenceOf(trial);
  if (silence !== "") return { requests: [], silence, failure: null };
  const requests: ShownRequest[] = [];
  const outcome = await inSteps(trial, (step) => renderStep(step, options, requests));
  const isSilent = outcome.kind === "delivered" && requests.length === 0;
  return {
    requests,
    silence: isSilent ? `there is nothing to write for ${trial.message.event}` : "",
    failure: outcome.kind === "delivered" ? null : outcome,
  };
}

/** Passes a message to the same `apply` that `run` uses, with I/O that adds each write to `requests` and sends nothing. */
export async function renderStep(
  step: Trial,
  { instance, settings, signal }: RenderOptions,
  requests: ShownRequest[],
): Promise<Outcome> {
  const { message, rule, thread } = step;
  const io = assumedIo({
    slots: new SlotMemories(),
    hosts: new AssumedHosts(),
    settings,
    account: rule.account,
    onRequest: (request) => requests.push(thread === undefined ? request : { ...request, isFollowUp: true }),
  });
  const ours = { rows: () => [rowOf(message)], now: () => message.createdMs };
  return await applyTo(attemptOf(step, instance), { ...io, ...ours }, signal);
}
