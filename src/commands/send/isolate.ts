import { randomBytes } from "node:crypto";
import type { Message } from "../../core/message/message.ts";
import type { Rule } from "../../core/notification/rule.ts";
import { testInstanceName } from "../../settings/test-instance.ts";
import { explainSkip, type TestMessage } from "../render/test-message.ts";
import { hostKinds, isWebhook } from "../../core/destination/kinds.ts";

/**
 * Makes a test message safe to send while `run` is running. It gets its own stream, alert key and environment, `sequence` 0 and a
 * new id, so that neither GitHub nor a receiver confuses it with a message from `run`.
 */
export function isolateTestMessage(test: TestMessage, now: number): TestMessage {
  const id = `msg_${randomBytes(20).toString("base64url")}`;
  return {
    // The filter is evaluated before the names change, because it is written for the real ones.
    skipReason: explainSkip(test),
    rule: { ...isolateEnvironment(test.rule), when: null },
    message: { ...isolateAlertKey(test), id, sequence: 0, createdMs: now, isTest: true },
    stream: `${testInstanceName}/${test.stream}`,
  };
}

/**
 * Only App events have `alertKey`. For other events, a template makes its key from the GitRepo's name. No GitRepo or Bundle has
 * an underscore in its name, so neither key can be a real one.
 */
function isolateAlertKey({ rule: { config }, message }: TestMessage): Message {
  const { appUpdate, gitRepo } = message;
  const suffix = `_${testInstanceName}`;
  if (appUpdate !== undefined) return { ...message, appUpdate: { ...appUpdate, alertKey: appUpdate.alertKey + suffix } };
  const mayMakeKey = isWebhook(config) && config.format === "template" && gitRepo.name !== "";
  return mayMakeKey ? { ...message, gitRepo: { ...gitRepo, name: gitRepo.name + suffix } } : message;
}

/** Prefixes a configured environment. A default environment, or a name built by `naming`, already includes the instance. */
function isolateEnvironment(rule: Rule): Rule {
  const { config } = rule;
  if (!("environment" in config) || hostKinds[config.type].naming !== null || config.environment === "") return rule;
  return { ...rule, config: { ...config, environment: `${testInstanceName}/${config.environment}` } };
}
