import { buildFilterData } from "../../core/message/event-document.ts";
import type { Message } from "../../core/message/message.ts";
import { createSampleMessage } from "../../core/message/sample-message.ts";
import { renderWebhookBody } from "../../core/message/webhook/webhook-body.ts";
import { renderFollowUpBody } from "../../core/message/webhook/webhook-follow-up.ts";
import { listWebhookStatuses } from "../../core/message/webhook/webhook-statuses.ts";
import { compileCondition } from "../../core/notification/conditions/condition.ts";
import { getDestinationEvents } from "../../core/notification/schema/destination-events.ts";
import { looksLikeText, plainTextHint } from "../../core/notification/schema/hints.ts";
import { validateMergedDestination } from "../../core/notification/schema/validate-merged.ts";
import { buildWebhookConfig } from "../../core/notification/resolving/build-webhook-config.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import type { EventType, Problem, WebhookConfig } from "../../core/notification/rule.ts";
import { getMergedDestination } from "../../core/notification/resolving/target-set.ts";
import { getDestinationPreset } from "../../core/notification/schema/apply-preset.ts";
import type { DestinationSpec } from "../../core/notification/schema/destination-spec.ts";
import type { LevelSpec } from "../../core/notification/schema/target-spec.ts";
import type { WebhookSpec } from "../../core/notification/schema/webhook-schema.ts";
import { TemplateError } from "../../core/template/template-problem.ts";
import { listSpecDestinations } from "../../core/notification/schema/list-destinations.ts";

/**
 * Finds bodies that do not render for one of their destination's events. A template may produce valid JSON for most events, but
 * not for a list with two entries. `above` are the levels that the Notification builds on.
 */
export function tryTemplates({ spec }: Notification, above: readonly Notification[]): readonly Problem[] {
  const levels = [...above.map((it) => it.spec), spec];
  return listWebhooks(spec).flatMap(({ destination, target, path, webhookSpec }) => {
    const merged = getMergedDestination(levels, { target, destination });
    if (merged === null || validateMergedDestination(merged).length > 0) return [];
    return listBodies(webhookSpec, buildWebhookConfig(merged.webhook ?? {}, "")).flatMap((body) => {
      const problem = findFirstProblem(merged, body);
      return problem === null ? [] : [{ ...problem, path: [...path, "webhook", ...body.path] }];
    });
  });
}

interface LocatedWebhook {
  readonly destination: string;
  readonly target: string;
  readonly path: Problem["path"];
  readonly webhookSpec: WebhookSpec;
}

function listWebhooks(spec: LevelSpec): readonly LocatedWebhook[] {
  return listSpecDestinations(spec).flatMap(({ configured: { name, webhook }, ...location }) =>
    webhook === undefined ? [] : { ...location, webhookSpec: webhook, destination: name },
  );
}

interface Body {
  /** Relative to `webhook`. */
  readonly path: Problem["path"];
  readonly source: string;
  /** The body's own condition, in addition to the destination's. */
  readonly when: string;
  readonly render: (message: Message) => unknown;
}

/** The bodies that are configured at this level. `config` is the merge of all levels. */
function listBodies(webhookSpec: WebhookSpec, config: WebhookConfig): readonly Body[] {
  const listRequests = (message: Message) =>
    config.perCommit === true ? listWebhookStatuses(message, ["0".repeat(40)]) : [{ message }];
  const first: Body = {
    path: ["body"],
    source: config.body,
    when: "",
    render: (message) => listRequests(message).map((it) => renderWebhookBody(config, { ...it, stream: "" })),
  };
  const requests = webhookSpec.followUp === undefined ? [] : (config.followUp?.requests ?? []);
  const remembered = Object.fromEntries(Object.keys(webhookSpec.remember ?? {}).map((it) => [it, "1"]));
  const followUps = requests.flatMap((request, index): Body[] => {
    const render = (message: Message) => renderFollowUpBody(config, { request, message, stream: "", remembered });
    return request.body === ""
      ? []
      : [{ path: ["followUp", "requests", index, "body"], source: request.body, when: request.when, render }];
  });
  return webhookSpec.body === undefined ? followUps : [first, ...followUps];
}

const listHint = "Separate list items with {{#unless @last}},{{/unless}}, and use {{json x}} for a value that may be missing.";

function findFirstProblem(destination: DestinationSpec, body: Body): Omit<Problem, "path"> | null {
  const preset = getDestinationPreset(destination);
  const { when = "" } = destination;
  const conditions = [preset?.when ?? "", when, body.when].filter((it) => it !== "").map(compileCondition);
  for (const event of getDestinationEvents(destination)) {
    for (const { description, message } of buildSamples(event)) {
      if (conditions.some((it) => it.evaluate(buildFilterData(message)).kind !== "yes")) continue;
      try {
        body.render(message);
      } catch (error) {
        if (!(error instanceof TemplateError)) throw error;
        const { code, line, column, message: detail } = error.problem;
        const hint = looksLikeText(body.source) ? plainTextHint : listHint;
        const text = code === "TemplateJson" ? `${detail.replace(/\.?$/, ".")} ${hint}` : detail;
        return { code, message: `Line ${line}, column ${column}: For ${event}${description}: ${text}`, at: { line, column } };
      }
    }
  }
  return null;
}

/** The sample that `render` uses for an event, plus variants with shorter and longer lists. */
function buildSamples(event: EventType): readonly { readonly description: string; readonly message: Message }[] {
  const sample = createSampleMessage(event);
  const { pullRequests, rollout } = sample;
  const failure = rollout.failure && { ...rollout.failure, clusters: [] };
  const noNames = { updatingNames: [], failedNames: [], offlineNames: [], pausedNames: [] };
  const bundles = [{ name: "shop-cache" }, ...(rollout.changes?.changed ?? [])];
  const lists = { added: bundles, changed: bundles, removed: bundles, addedCount: 2, changedCount: 2, removedCount: 2 };
  const twoNames = { offline: 2, offlineNames: ["c7", "c9"], paused: 2, pausedNames: ["c4", "c5"] };
  return [
    { description: "", message: sample },
    ...(event === "GitRepoReady"
      ? [{ description: " after a failure", message: createSampleMessage(event, { endsFailure: true }) }]
      : []),
    {
      description: " without pull requests or cluster names",
      message: createSampleMessage(event, { pullRequests: [], rollout: { failure, waitingFor: [], clusters: noNames } }),
    },
    {
      description: " with two pull requests, and clusters that are offline and paused",
      message: createSampleMessage(event, { pullRequests: [...pullRequests, ...pullRequests], rollout: { clusters: twoNames } }),
    },
    ...(rollout.changes === undefined
      ? []
      : [
          {
            description: " with two bundles in each list of changes",
            message: createSampleMessage(event, { rollout: { changes: lists } }),
          },
          { description: " with unknown changes", message: createSampleMessage(event, { rollout: { changes: undefined } }) },
        ]),
  ];
}
