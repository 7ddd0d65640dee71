import { rowOf } from "../../core/reports/comments/rollout-row.ts";
import type { Outcome } from "../../core/delivery/stream/outcome.ts";
import type { DestinationIo, Instance } from "../../destinations/destination.ts";
import { applyTo } from "../../hosts/index.ts";
import { SlotMemories } from "../../engine/slot-memories.ts";
import { assumedIo, type ShownRequest } from "../assumed-io.ts";
import { silenceOf, type Trial } from "./trial.ts";
import { inSteps } from "./trial-steps.ts";
import { AssumedHosts } from "../../hosts/assumed-hosts.ts";
import type { SiteSettings } from "../../core/destination/hosts/github-site.ts";
import { parseRepository } from "../../core/git/parse-repository.ts";

/** The requests that a rule would send. `silence` is the reason if it sends nothing, otherwise "". */
export interface RenderedTrial {
  readonly requests: readonly ShownRequest[];
  readonly silence: string;
  /** Why a request could not be made; null if nothing went wrong. */
  readonly failure: Extract<Outcome, { kind: "park" | "retry" | "unknown" }> | null;
}

export interface RenderOptions {
  readonly instance: Instance;
  readonly settings: SiteSettings;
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

/** Performs a step with I/O that adds each write to `requests` and sends nothing. */
export async function renderStep(step: Trial, options: RenderOptions, requests: ShownRequest[]): Promise<Outcome> {
  const io = assumedIo({
    slots: new SlotMemories(),
    hosts: new AssumedHosts(),
    settings: options.settings,
    account: step.rule.account,
    onRequest: (request) => requests.push(step.thread === undefined ? request : { ...request, isFollowUp: true }),
  });
  return await applyStep(step, io, options);
}

/** Makes the attempt that `run` would make. */
export async function applyStep(
  step: Trial,
  io: Omit<DestinationIo, "rows" | "now">,
  { instance, signal }: Pick<RenderOptions, "instance" | "signal">,
): Promise<Outcome> {
  const { rule, message, stream, thread } = step;
  const attempt = { rule, message, stream, instance, repository: parseRepository(message.gitRepo.repo), verify: false, thread };
  // A trial has no ledger, from which `run` takes the apps of a row.
  const row = { ...rowOf(message), apps: message.apps };
  return await applyTo(attempt, { ...io, rows: () => [row], now: () => message.createdMs }, signal);
}
