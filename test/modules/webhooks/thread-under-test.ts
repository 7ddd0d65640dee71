import type { Send } from "../../../src/core/delivery/stream/effect.ts";
import type { SendOutcome } from "../../../src/core/delivery/stream/outcome.ts";
import { buildWebhookConfig } from "../../../src/core/notification/resolving/build-webhook-config.ts";
import type { Rule } from "../../../src/core/notification/rule.ts";
import type { WebhookSpec } from "../../../src/core/notification/schema/webhook-schema.ts";
import type { RolloutPhase } from "../../../src/core/verdict/rollout.ts";
import type { DestinationIo } from "../../../src/destinations/destination.ts";
import { webhookDestination } from "../../../src/destinations/webhook.ts";
import type { HttpRequest, HttpResponse } from "../../../src/http/request.ts";
import { sampleRollout, sampleRule } from "../../support/samples/rollout.ts";
import { streamPlayer } from "../../support/samples/stream-player.ts";
import { attemptWith, never } from "./webhook-under-test.ts";

export const json = (status: number, body: object = {}): HttpResponse => ({ status, headers: {}, body: JSON.stringify(body) });

/**
 * One stream with the real core, store format and webhook. The receiver responds with `{"id": N}`, where N is the request's
 * number.
 */
export class ThreadUnderTest {
  readonly player = streamPlayer("webhook");
  readonly requests: HttpRequest[] = [];
  readonly outcomes: SendOutcome[] = [];
  /** Responses that replace the default for the next requests. */
  readonly answers: (HttpResponse | Error)[] = [];

  constructor(written: WebhookSpec, rule: Partial<Rule> = {}) {
    this.configure(written, rule);
  }

  configure(written: WebhookSpec, rule: Partial<Rule> = {}): void {
    const events = new Set(["GitRepoDeploying", "GitRepoReady", "GitRepoFailed", "GitRepoDegraded"] as const);
    this.player.rule(sampleRule("webhook", { events, config: buildWebhookConfig(written, "fleet-default"), ...rule }));
  }

  /**
   * Passes a rollout to the stream, a minute after the last one. Returns the requests that this causes, like "PATCH /posts/1".
   */
  async look(commit: string, phase: RolloutPhase): Promise<readonly string[]> {
    return await this.perform(this.player.look(sampleRollout(commit, phase)));
  }

  async perform(sends: readonly Send[]): Promise<readonly string[]> {
    const before = this.requests.length;
    for (const send of sends) {
      const outcome = await this.apply(send);
      await this.perform(this.player.answer(send.stream, outcome));
    }
    return this.requests.slice(before).map(({ method, url }) => `${method} ${url.replace("https://chat.example.com", "")}`);
  }

  /** Sends without reporting the outcome to the core. */
  async apply({ rule: { config }, message, thread }: Send): Promise<SendOutcome> {
    const http: DestinationIo["http"] = async (request) => {
      const id = this.requests.push(request);
      const answer = this.answers.shift() ?? json(200, { id });
      if (answer instanceof Error) throw answer;
      return answer;
    };
    const io = { http, now: this.player.now, readSecret: async () => "hunter2-hunter2" } as unknown as DestinationIo;
    const outcome = await webhookDestination.apply(
      { ...attemptWith(config.type === "webhook" ? config : {}, message), thread },
      io,
      never,
    );
    this.outcomes.push(outcome);
    return outcome;
  }
}
