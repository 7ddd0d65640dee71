import { appSubjectPrefix } from "../../core/delivery/stream/reported-apps.ts";
import { createSampleMessage } from "../../core/message/sample-message.ts";
import {
  buildBehindIdentity,
  buildBundleIdentity,
  buildClusterIdentity,
  buildGitRepoIdentity,
} from "../../core/reports/events/event-identity.ts";
import { toStreamKey, buildStreamIdentity } from "../../core/delivery/stream/stream.ts";
import type { ConditionResult } from "../../core/notification/conditions/condition.ts";
import { buildFilterData } from "../../core/message/event-document.ts";
import type { Message } from "../../core/message/message.ts";
import type { WebhookThread } from "../../core/message/webhook/webhook-thread.ts";
import type { Notification, NotificationProblem } from "../../core/notification/schema/notification.ts";
import type { Rule } from "../../core/notification/rule.ts";
import { evaluateRuleFilter } from "../../core/message/rule-filter.ts";
import { behindEvents, pollingEvents } from "../../core/notification/schema/destination-events.ts";

/** A rule, and the message that it would send. */
export interface TestMessage {
  readonly rule: Rule;
  readonly message: Message;
  /** The key of the message's stream. */
  readonly stream: string;
  /** A reason not to send the message, apart from `events` and `when`; "" if there is none. */
  readonly skipReason: string;
  /** Set in the step that tests a webhook's follow-ups (test-steps.ts). */
  readonly thread?: WebhookThread;
}

export interface TestMessageSet {
  readonly tests: readonly TestMessage[];
  /** The Notifications that the rules are made of, each with its namespace. */
  readonly notifications: readonly Notification[];
  /** Conflicts between the Notifications. */
  readonly problems: readonly NotificationProblem[];
  /** Notes on facts that could not be determined. */
  readonly notes: readonly string[];
  /** For comment markers: the uid of the cluster in which the installation began, or a placeholder for a sample. */
  readonly clusterUid: string;
}

/** The key of the stream that `run` would use. Assumes that a cluster's display name is its object name. */
export function getTestStreamKey(rule: Rule, { event, gitRepo, cluster, bundle, appUpdate }: MessageSubject): string {
  if (appUpdate !== undefined)
    return toStreamKey(buildStreamIdentity(rule, gitRepo, appSubjectPrefix + (appUpdate.listed[0]?.bundle ?? "")));
  if (cluster !== undefined && bundle !== undefined) {
    return toStreamKey(buildBundleIdentity(rule, { gitRepo, bundleName: bundle.name, cluster }));
  }
  if (cluster !== undefined) return toStreamKey(buildClusterIdentity(rule, cluster));
  if (event === "GitRepoAdded" || event === "GitRepoRemoved") return toStreamKey(buildGitRepoIdentity(rule, gitRepo));
  if (event === "GitRepoBehind" || event === "GitRepoCaughtUp") return toStreamKey(buildBehindIdentity(rule, gitRepo));
  const { notification, destination, target } = rule;
  const named = { gitRepoNamespace: gitRepo.namespace, gitRepoName: gitRepo.name };
  return toStreamKey({ notification, destination, target, ...named, subject: "" });
}

interface MessageSubject extends Pick<Message, "event" | "cluster" | "bundle" | "appUpdate"> {
  readonly gitRepo: Pick<Message["gitRepo"], "namespace" | "name">;
}

const wholeGitRepoEvents = new Set<Message["event"]>(["GitRepoAdded", ...pollingEvents, ...behindEvents]);

/** Why nothing would be sent; "" if something would. */
export function explainSkip({ rule, message, skipReason }: TestMessage): string {
  if (rule.suspended) return "it is suspended";
  if (!rule.events.has(message.event)) return `it does not subscribe to ${message.event}, only to ${[...rule.events].join(", ")}`;
  if (skipReason !== "") return skipReason;
  if (rule.target !== "" && wholeGitRepoEvents.has(message.event))
    return "events about the entire GitRepo are not sent per target";
  const result = evaluateFilter({ rule, message });
  if (result.kind === "error") return `"when" cannot be evaluated: ${result.error}`;
  return result.kind === "no" ? `"when" is false for ${describeFilterInput(message)}` : "";
}

/** True if only `when` keeps the message from being sent. */
export function isFilteredOut(test: TestMessage): boolean {
  return explainSkip(test) !== "" && explainSkip({ ...test, rule: { ...test.rule, when: null } }) === "";
}

/** A preset sends the recovery of each failure that it has sent. So a recovery also passes if the failure before it would. */
function evaluateFilter({ rule, message }: Pick<TestMessage, "rule" | "message">): ConditionResult {
  const evaluate = (it: Message): ConditionResult => evaluateRuleFilter({ ...rule, events: new Set([it.event]) }, it);
  const { endsFailure, ...before } = message;
  const result = evaluate(message);
  const endsAlert = rule.alwaysResolvesAlerts === true && endsFailure === true && message.appUpdate !== undefined;
  if (result.kind === "yes" || !endsAlert) return result;
  return evaluate({ ...before, event: "AppFailed", rollout: createSampleMessage("AppFailed").rollout });
}

/** The fields that a team's filter usually reads, with their values. */
function describeFilterInput(message: Message): string {
  if (message.appUpdate === undefined) return "this event";
  const { app, stage } = buildFilterData(message);
  const fields = { "app.name": app.name, "app.namespace": app.namespace, "app.labels": app.labels, stage };
  return Object.entries(fields)
    .map(([name, value]) => `${name} ${JSON.stringify(value)}`)
    .join(", ");
}
