import { appPrefix } from "../../core/delivery/stream/told-apps.ts";
import { sampleMessage } from "../../core/message/sample-message.ts";
import { behindIdentity, bundleIdentity, clusterIdentity, gitRepoIdentity } from "../../core/reports/events/news-identity.ts";
import { streamKey, identityOf } from "../../core/delivery/stream/stream.ts";
import type { Answer } from "../../core/notification/conditions/condition.ts";
import { eventDocument } from "../../core/message/event-document.ts";
import type { Message } from "../../core/message/message.ts";
import type { Thread } from "../../core/message/webhook/webhook-thread.ts";
import { ruleTitle } from "../explain/rule-origins.ts";
import type { Notification, NotificationProblem } from "../../core/notification/schema/notification.ts";
import type { Rule } from "../../core/notification/rule.ts";
import { asksFor } from "../../core/message/asks-for.ts";
import { behindEvents, pollingEvents } from "../../core/notification/schema/destination-events.ts";

/** A rule, and the message that it would send. */
export interface Trial {
  readonly rule: Rule;
  readonly message: Message;
  /** The key of the message's stream. */
  readonly stream: string;
  /** A reason not to send the message, apart from `events` and `when`; "" if there is none. */
  readonly unfit: string;
  /** Set in the step that tries a webhook's follow-ups (trial-steps.ts). */
  readonly thread?: Thread;
}

export interface Trials {
  readonly trials: readonly Trial[];
  /** The Notifications that the rules are made of, each with its namespace. */
  readonly notifications: readonly Notification[];
  /** Conflicts between the Notifications. */
  readonly problems: readonly NotificationProblem[];
  /** Facts that could not be found out. */
  readonly remarks: readonly string[];
  /** For comment markers: the uid of the cluster in which the installation began, or a placeholder for a sample. */
  readonly clusterUid: string;
}

/** The key of the stream that `run` would use. Assumes that a cluster's display name is its object name. */
export function streamKeyOf(rule: Rule, { event, gitRepo, cluster, bundle, appNews }: MessageSubject): string {
  if (appNews !== undefined) return streamKey(identityOf(rule, gitRepo, appPrefix + (appNews.listed[0]?.bundle ?? "")));
  if (cluster !== undefined && bundle !== undefined) {
    return streamKey(bundleIdentity(rule, { gitRepo, bundleName: bundle.name, cluster }));
  }
  if (cluster !== undefined) return streamKey(clusterIdentity(rule, cluster));
  if (event === "GitRepoAdded" || event === "GitRepoRemoved") return streamKey(gitRepoIdentity(rule, gitRepo));
  if (event === "GitRepoBehind" || event === "GitRepoCaughtUp") return streamKey(behindIdentity(rule, gitRepo));
  const { notification, destination, target } = rule;
  const named = { gitRepoNamespace: gitRepo.namespace, gitRepoName: gitRepo.name };
  return streamKey({ notification, destination, target, ...named, subject: "" });
}

interface MessageSubject extends Pick<Message, "event" | "cluster" | "bundle" | "appNews"> {
  readonly gitRepo: Pick<Message["gitRepo"], "namespace" | "name">;
}

const ofWholeGitRepo = new Set<Message["event"]>(["GitRepoAdded", ...pollingEvents, ...behindEvents]);

/** Why nothing would be sent; "" if something would. */
export function silenceOf({ rule, message, unfit }: Trial): string {
  if (rule.suspended) return "it is suspended";
  if (!rule.events.has(message.event)) return `it does not subscribe to ${message.event}, only to ${[...rule.events].join(", ")}`;
  if (unfit !== "") return unfit;
  if (rule.target !== "" && ofWholeGitRepo.has(message.event)) return "events about the entire GitRepo are not sent per target";
  const answer = filterAnswer({ rule, message });
  if (answer.kind === "error") return `"when" cannot be evaluated: ${answer.error}`;
  return answer.kind === "no" ? `"when" is false for ${subjectOf(message)}` : "";
}

/** True if only `when` keeps the trial from being sent. */
export function isFilteredOut(trial: Trial): boolean {
  return silenceOf(trial) !== "" && silenceOf({ ...trial, rule: { ...trial.rule, when: null } }) === "";
}

/** A preset sends the end of each failure that it has sent. So for an end, the failure before it counts too. */
function filterAnswer({ rule, message }: Pick<Trial, "rule" | "message">): Answer {
  const ask = (it: Message): Answer => asksFor({ ...rule, events: new Set([it.event]) }, it);
  const { endsFailure, ...before } = message;
  const answer = ask(message);
  const endsAlert = rule.alwaysEndsAlerts === true && endsFailure === true && message.appNews !== undefined;
  if (answer.kind === "yes" || !endsAlert) return answer;
  return ask({ ...before, event: "AppFailed", rollout: sampleMessage("AppFailed").rollout });
}

/** The fields that a team's filter usually reads, with their values. */
function subjectOf(message: Message): string {
  if (message.appNews === undefined) return "this event";
  const { app, stage } = eventDocument(message);
  const fields = { "app.name": app.name, "app.namespace": app.namespace, "app.labels": app.labels, stage };
  return Object.entries(fields)
    .map(([name, value]) => `${name} ${JSON.stringify(value)}`)
    .join(", ");
}

export function titleOf({ rule }: Pick<Trial, "rule">): string {
  return ruleTitle(rule);
}
