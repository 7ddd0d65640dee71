import { eventsOf } from "../schema/destination-events.ts";
import { presetOf } from "../schema/with-preset.ts";
import { makeWebhookConfig } from "./make-webhook-config.ts";
import type { Notification } from "../schema/notification.ts";
import type { WrittenDestination } from "../schema/written-destination.ts";
import type { WrittenTiming } from "../schema/written-target.ts";
import { accountOf } from "../../destination/account.ts";
import { type Condition, allOf } from "../conditions/condition.ts";
import { parseDuration } from "../../fields/duration.ts";
import { timingDefaults } from "./defaults.ts";
import type { DestinationConfig, Rule, Target, TargetSet, Timing } from "../rule.ts";
import { isPager } from "../../destination/receiver.ts";
import { traitsOf } from "../../destination/traits.ts";
import { hostConfig } from "../../destination/written-host.ts";

/** The merged settings of the levels above a destination. */
export interface RuleFrame {
  readonly generation: number;
  readonly suspend: boolean;
  readonly target: Target;
  readonly targets: TargetSet;
  /** The `timing` that each level writes for the target. Each of them has priority over a preset's timing. */
  readonly timings: readonly (WrittenTiming | undefined)[];
  /** Compiles `when`, with a cache. */
  readonly conditionOf: (source: string) => Condition;
  /** The default namespace for Secrets. */
  readonly namespace: string;
}

/** A complete destination (see `incompletenessOf`) with every default filled in. */
export function makeRule(owner: Notification, frame: RuleFrame, destination: WrittenDestination): Rule {
  const config = configOf(destination, frame.namespace);
  const { order = traitsOf(config.type).keepsRollouts ? "every" : "latest", suspend = false } = destination;
  const preset = presetOf(destination);
  const conditions = [preset?.when, destination.when].filter((it) => it !== undefined);
  return {
    notification: owner.identity,
    generation: frame.generation,
    creationMs: owner.creationMs,
    destination: destination.name,
    target: frame.target.name,
    targets: frame.targets,
    events: new Set(eventsOf(destination)),
    when: allOf(conditions.map((it) => frame.conditionOf(it))),
    ...(preset !== undefined && { alwaysEndsAlerts: true }),
    ...(preset !== undefined && destination.events === undefined && { hasPresetEvents: true }),
    unchanged: destination.unchanged ?? (traitsOf(config.type).skipsUnchanged ? "skip" : "report"),
    ...(destination.untargeted === "failure" && { untargeted: "failure" }),
    order,
    timing: preset?.timing === undefined ? frame.target.timing : mergeTiming(...frame.timings, preset.timing),
    modified: frame.target.modified,
    suspended: frame.suspend || suspend,
    config,
    ...(isPager(config) && { pager: { events: destination.events, webhook: destination.webhook } }),
    account: accountOf(destination, frame.namespace),
  };
}

/** Takes each duration from the first level that sets it, else from the defaults. */
export function mergeTiming(...levels: readonly (WrittenTiming | undefined)[]): Timing {
  const pick = (field: keyof WrittenTiming, fallback: number) => {
    const text = levels.map((it) => it?.[field]).find((it) => it !== undefined);
    return (text === undefined ? null : parseDuration(text)) ?? fallback;
  };
  return {
    settleMs: pick("settle", timingDefaults.settleMs),
    errorGraceMs: pick("errorGrace", timingDefaults.errorGraceMs),
    ...(levels.some((it) => it?.errorGrace !== undefined) && { isErrorGraceChosen: true }),
    notReadyDeadlineMs: pick("notReadyDeadline", timingDefaults.notReadyDeadlineMs),
    maxHoldMs: pick("maxHold", timingDefaults.maxHoldMs),
  };
}

function configOf({ webhook, history, ...onHosts }: WrittenDestination, namespace: string): DestinationConfig {
  if (history !== undefined) return { type: "history" };
  if (webhook !== undefined) return makeWebhookConfig(webhook, namespace);
  return hostConfig(onHosts);
}
