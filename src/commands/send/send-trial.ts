import { rowOf } from "../../core/delivery/sending/rollout-row.ts";
import type { Outcome } from "../../core/delivery/stream/outcome.ts";
import { isHistory } from "../../core/notification/resolving/context-conflicts.ts";
import type { DestinationIo, Instance } from "../../destinations/destination.ts";
import { applyTo } from "../../hosts/index.ts";
import { SlotMemories } from "../../engine/slot-memories.ts";
import { shownHeaders } from "../../hosts/github/assumed-github.ts";
import type { ShownRequest } from "../assumed-io.ts";
import type { GitHubSettings } from "../assumed-site.ts";
import type { Connections } from "../connections.ts";
import { destinationIo } from "../destination-io.ts";
import { renderStep, renderTrial } from "../render/render-trial.ts";
import { attemptOf, type Trial } from "../render/trial.ts";
import { inSteps } from "../render/trial-steps.ts";

/** A request that was sent, and the status of its answer; null if none came. */
export interface SentRequest {
  readonly request: ShownRequest;
  readonly status: number | null;
}

export interface SentTrial {
  readonly requests: readonly SentRequest[];
  /** Why nothing was sent although there was no error; otherwise "". */
  readonly silence: string;
  readonly outcome: Outcome;
}

const onlyRunWrites = 'only run writes a history, so that it holds no trial; "signalman render" shows the write';

interface SendOptions {
  readonly instance: Instance;
  readonly settings: GitHubSettings;
  readonly connections: Connections;
  readonly signal: AbortSignal;
}

/**
 * Sends a trial once. It is rendered first, and not sent if that fails. Webhooks are shown as rendered, because the renderer
 * never sees secrets. GitHub writes are shown as sent, because they depend on what GitHub already has.
 */
export async function sendTrial(trial: Trial, { instance, settings, connections, signal }: SendOptions): Promise<SentTrial> {
  if (isHistory(trial.rule)) return { requests: [], silence: onlyRunWrites, outcome: { kind: "delivered" } };
  const options = { instance, settings, signal };
  const { silence, failure } = await renderTrial(trial, options);
  if (silence !== "" || failure !== null) return { requests: [], silence, outcome: failure ?? { kind: "delivered" } };
  const requests: SentRequest[] = [];
  const rendered: ShownRequest[] = [];
  const { message } = trial;
  const io: DestinationIo = {
    ...(await wireIo({ connections, signal }))(trial.rule.account),
    rows: () => [rowOf(message)],
    now: () => message.createdMs,
  };
  const http: DestinationIo["http"] = async (request, abort) => {
    const value = rendered.shift();
    if (value === undefined) throw new Error("the destination sends more requests than were rendered");
    try {
      const answer = await io.http(request, abort);
      requests.push({ request: value, status: answer.status });
      return answer;
    } catch (error) {
      requests.push({ request: value, status: null });
      throw error;
    }
  };
  connections.onHostWrite = ({ method, url, headers, body, status }) => {
    requests.push({ request: { method, url, headers: shownHeaders(headers), body }, status });
  };
  const outcome = await inSteps(trial, async (step) => {
    // A follow-up is rendered again, with the values that the receiver has really given.
    await renderStep(step, options, rendered);
    return await applyTo(attemptOf(step, instance), { ...io, http }, signal);
  });
  const isSilent = outcome.kind === "delivered" && requests.length === 0;
  return { requests, outcome, silence: isSilent ? `${io.host.title} is already up to date` : "" };
}

/** Connects to GitHub, and to the cluster for Secrets, only if the destination needs them. */
async function wireIo({ connections, signal }: Pick<SendOptions, "connections" | "signal">) {
  return destinationIo({
    hostOf: await connections.hosts(signal),
    http: await connections.http(),
    secrets: () => connections.secrets(signal),
    slots: new SlotMemories(),
  });
}
