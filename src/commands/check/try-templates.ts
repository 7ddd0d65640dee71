import { eventDocument } from "../../core/message/event-document.ts";
import type { Message } from "../../core/message/message.ts";
import { sampleMessage } from "../../core/message/sample-message.ts";
import { webhookBody } from "../../core/message/webhook/webhook-body.ts";
import { followUpBody } from "../../core/message/webhook/webhook-follow-up.ts";
import { webhookStatuses } from "../../core/message/webhook/webhook-statuses.ts";
import { compileCondition } from "../../core/notification/conditions/condition.ts";
import { eventsOf } from "../../core/notification/schema/destination-events.ts";
import { looksLikeText, plainTextHint } from "../../core/notification/schema/hints.ts";
import { incompletenessOf } from "../../core/notification/schema/incomplete.ts";
import { makeWebhookConfig } from "../../core/notification/resolving/make-webhook-config.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import type { EventType, Problem, WebhookConfig } from "../../core/notification/rule.ts";
import { wholeDestination } from "../../core/notification/resolving/target-set.ts";
import { presetOf } from "../../core/notification/schema/with-preset.ts";
import type { WrittenDestination } from "../../core/notification/schema/written-destination.ts";
import type { WrittenSpec } from "../../core/notification/schema/written-target.ts";
import type { WrittenWebhook } from "../../core/notification/schema/webhook-schema.ts";
import { TemplateError } from "../../core/template/template-problem.ts";
import { placedDestinations } from "../../core/notification/schema/placed-destinations.ts";

/**
 * Finds bodies that do not render for one of their destination's events. A template may produce valid JSON for most events, but
 * not for a list with two entries. `above` are the levels that the Notification builds on.
 */
export function tryTemplates({ spec }: Notification, above: readonly Notification[]): readonly Problem[] {
  const levels = [...above.map((it) => it.spec), spec];
  return webhooksIn(spec).flatMap(({ destination, target, path, written }) => {
    const whole = wholeDestination(levels, { target, destination });
    if (whole === null || incompletenessOf(whole).length > 0) return [];
    return bodiesOf(written, makeWebhookConfig(whole.webhook ?? {}, "")).flatMap((body) => {
      const problem = firstProblem(whole, body);
      return problem === null ? [] : [{ ...problem, path: [...path, "webhook", ...body.path] }];
    });
  });
}

interface PlacedWebhook {
  readonly destination: string;
  readonly target: string;
  readonly path: Problem["path"];
  readonly written: WrittenWebhook;
}

function webhooksIn(spec: WrittenSpec): readonly PlacedWebhook[] {
  return placedDestinations(spec).flatMap(({ written: { name, webhook }, ...place }) =>
    webhook === undefined ? [] : { ...place, written: webhook, destination: name },
  );
}

interface Body {
  /** Below `webhook`. */
  readonly path: Problem["path"];
  readonly source: string;
  /** A condition of its own, beside the destination's. */
  readonly when: string;
  readonly render: (message: Message) => unknown;
}

/** The bodies that are written at this level. `config` is the merge of all levels. */
function bodiesOf(written: WrittenWebhook, config: WebhookConfig): readonly Body[] {
  const requestsOf = (message: Message) =>
    config.perCommit === true ? webhookStatuses(message, ["0".repeat(40)]) : [{ message }];
  const first: Body = {
    path: ["body"],
    source: config.body,
    when: "",
    render: (message) => requestsOf(message).map((it) => webhookBody(config, { ...it, stream: "" })),
  };
  const requests = written.followUp === undefined ? [] : (config.followUp?.requests ?? []);
  const remembered = Object.fromEntries(Object.keys(written.remember ?? {}).map((it) => [it, "1"]));
  const later = requests.flatMap((request, index): Body[] => {
    const render = (message: Message) => followUpBody(config, { request, message, stream: "", remembered });
    return request.body === ""
      ? []
      : [{ path: ["followUp", "requests", index, "body"], source: request.body, when: request.when, render }];
  });
  return written.body === undefined ? later : [first, ...later];
}

const listHint = "Separate list items with {{#unless @last}},{{/unless}}, and use {{json x}} for a value that may be missing.";

function firstProblem(destination: WrittenDestination, body: Body): Omit<Problem, "path"> | null {
  const preset = presetOf(destination);
  const { when = "" } = destination;
  const conditions = [preset?.when ?? "", when, body.when].filter((it) => it !== "").map(compileCondition);
  for (const event of eventsOf(destination)) {
    for (const { words, message } of samplesOf(event)) {
      if (conditions.some((it) => it.ask(eventDocument(message)).kind !== "yes")) continue;
      try {
        body.render(message);
      } catch (error) {
        if (!(error instanceof TemplateError)) throw error;
        const { code, line, column, message: what } = error.problem;
        const hint = looksLikeText(body.source) ? plainTextHint : listHint;
        const text = code === "TemplateJson" ? `${what.replace(/\.?$/, ".")} ${hint}` : what;
        return { code, message: `Line ${line}, column ${column}: For ${event}${words}: ${text}`, at: { line, column } };
      }
    }
  }
  return null;
}

/** The sample that `render` uses for an event, plus variants with shorter and longer lists. */
function samplesOf(event: EventType): readonly { readonly words: string; readonly message: Message }[] {
  const sample = sampleMessage(event);
  const { pullRequests, rollout } = sample;
  const failure = rollout.failure && { ...rollout.failure, clusters: [] };
  const noNames = { updatingNames: [], failedNames: [], offlineNames: [], pausedNames: [] };
  const bundles = [{ name: "shop-cache" }, ...(rollout.changes?.changed ?? [])];
  const lists = { added: bundles, changed: bundles, removed: bundles, addedCount: 2, changedCount: 2, removedCount: 2 };
  const twoNames = { offline: 2, offlineNames: ["c7", "c9"], paused: 2, pausedNames: ["c4", "c5"] };
  return [
    { words: "", message: sample },
    ...(event === "GitRepoReady" ? [{ words: " after a failure", message: sampleMessage(event, { endsFailure: true }) }] : []),
    {
      words: " without pull requests or cluster names",
      message: sampleMessage(event, { pullRequests: [], rollout: { failure, waitingFor: [], clusters: noNames } }),
    },
    {
      words: " with two pull requests, and clusters that are offline and paused",
      message: sampleMessage(event, { pullRequests: [...pullRequests, ...pullRequests], rollout: { clusters: twoNames } }),
    },
    ...(rollout.changes === undefined
      ? []
      : [
          { words: " with two bundles in each list of changes", message: sampleMessage(event, { rollout: { changes: lists } }) },
          { words: " with unknown changes", message: sampleMessage(event, { rollout: { changes: undefined } }) },
        ]),
  ];
}
