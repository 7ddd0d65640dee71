import { buildMessageRow } from "../../core/reports/comments/rollout-row.ts";
import type { SendOutcome } from "../../core/delivery/stream/outcome.ts";
import type { DestinationIo, Instance } from "../../destinations/destination.ts";
import { sendToDestination } from "../../hosts/index.ts";
import { SlotMemories } from "../../engine/slot-memories.ts";
import { createDryRunIo, type ShownRequest } from "../dry-run-io.ts";
import { explainSkip, type TestMessage } from "./test-message.ts";
import { runTestSteps } from "./test-steps.ts";
import { DryRunHosts } from "../../hosts/dry-run-hosts.ts";
import type { GitHubUrlSettings } from "../../core/destination/hosts/github-urls.ts";
import { parseRepository } from "../../core/git/parse-repository.ts";

/** The requests that a rule would send. `skipReason` is set if it sends nothing, and is otherwise "". */
export interface RenderResult {
  readonly requests: readonly ShownRequest[];
  readonly skipReason: string;
  /** What the requests depend on, although it could not be read. */
  readonly assumptions: readonly string[];
  /** Why a request could not be made; null if nothing went wrong. */
  readonly failure: Extract<SendOutcome, { kind: "park" | "retry" | "unknown" }> | null;
}

export interface RenderTestOptions {
  readonly instance: Instance;
  readonly settings: GitHubUrlSettings;
  readonly signal: AbortSignal;
}

/** The problem code of a failure. Only a `park` outcome has its own code. */
export function getFailureCode(failure: NonNullable<RenderResult["failure"]>): string {
  return failure.kind === "park" ? failure.code : "Retrying";
}

/** The requests of all steps of a test message. */
export async function renderTestMessage(test: TestMessage, options: RenderTestOptions): Promise<RenderResult> {
  const skipReason = explainSkip(test);
  if (skipReason !== "") return { requests: [], skipReason, assumptions: [], failure: null };
  const requests: ShownRequest[] = [];
  const hosts = new DryRunHosts();
  const outcome = await runTestSteps(test, (step) => renderTestStep(step, { ...options, hosts }, requests));
  const wroteNothing = outcome.kind === "delivered" && requests.length === 0;
  return {
    requests,
    skipReason: wroteNothing ? `there is nothing to write for ${test.message.event}` : "",
    assumptions: hosts.listAssumptions(),
    failure: outcome.kind === "delivered" ? null : outcome,
  };
}

/** Performs a step with I/O that adds each write to `requests` and sends nothing. */
export async function renderTestStep(
  step: TestMessage,
  options: RenderTestOptions & { readonly hosts?: DryRunHosts },
  requests: ShownRequest[],
): Promise<SendOutcome> {
  const io = createDryRunIo({
    slots: new SlotMemories(),
    hosts: options.hosts ?? new DryRunHosts(),
    settings: options.settings,
    account: step.rule.account,
    onRequest: (request) => requests.push(step.thread === undefined ? request : { ...request, isFollowUp: true }),
  });
  return await applyTestStep(step, io, options);
}

/** Makes the attempt that `run` would make. */
export async function applyTestStep(
  step: TestMessage,
  io: Omit<DestinationIo, "getRows" | "now">,
  { instance, signal }: Pick<RenderTestOptions, "instance" | "signal">,
): Promise<SendOutcome> {
  const { rule, message, stream, thread } = step;
  const attempt = { rule, message, stream, instance, repository: parseRepository(message.gitRepo.repo), verify: false, thread };
  // A test message has no ledger, from which `run` takes the apps of a row.
  const row = { ...buildMessageRow(message), apps: message.apps };
  return await sendToDestination(attempt, { ...io, getRows: () => [row], now: () => message.createdMs }, signal);
}
