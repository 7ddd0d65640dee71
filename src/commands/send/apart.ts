import { randomBytes } from "node:crypto";
import type { Rule } from "../../core/notification/rule.ts";
import { trialInstance } from "../../settings/trial-instance.ts";
import type { Trial } from "../render/trial.ts";
import { hostKinds } from "../../core/destination/kinds.ts";

/**
 * Makes a trial safe to send while `run` is running. It gets its own stream and environment, `sequence` 0 and a new id, so that
 * neither GitHub nor a receiver confuses it with a message from `run`.
 */
export function apart({ rule, message, stream, unfit }: Trial, now: number): Trial {
  const id = `msg_${randomBytes(20).toString("base64url")}`;
  return {
    rule: inOwnEnvironment(rule),
    message: { ...message, id, sequence: 0, createdMs: now },
    stream: `${trialInstance}/${stream}`,
    unfit,
  };
}

/** The instance is already in the name of a `place`, and of a default environment. */
function inOwnEnvironment(rule: Rule): Rule {
  const { config } = rule;
  if (!("environment" in config) || hostKinds[config.type].naming !== null || config.environment === "") return rule;
  return { ...rule, config: { ...config, environment: `${trialInstance}/${config.environment}` } };
}
