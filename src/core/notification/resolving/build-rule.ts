import { getDestinationEvents } from "../schema/destination-events.ts";
import { getDestinationPreset } from "../schema/apply-preset.ts";
import { buildWebhookConfig } from "./build-webhook-config.ts";
import type { Notification } from "../schema/notification.ts";
import type { DestinationSpec } from "../schema/destination-spec.ts";
import type { TimingSpec } from "../schema/target-spec.ts";
import { buildHostAccount } from "../../destination/account.ts";
import { type CelCondition, combineConditions } from "../conditions/condition.ts";
import { parseDuration } from "../../fields/duration.ts";
import { timingDefaults } from "./defaults.ts";
import type { DestinationConfig, Rule, Target, TargetSet, Timing } from "../rule.ts";
import { isPager } from "../../destination/receiver.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { buildHostConfig } from "../../destination/host-spec.ts";

/** The merged settings of the levels above a destination. */
export interface RuleSettings {
  readonly generation: number;
  readonly suspend: boolean;
  readonly target: Target;
  readonly targets: TargetSet;
  /** The `timing` that each level sets for the target. Each of them has priority over a preset's timing. */
  readonly timings: readonly (TimingSpec | undefined)[];
  /** Compiles `when`, with a cache. */
  readonly compileCached: (source: string) => CelCondition;
  /** The default namespace for Secrets. */
  readonly namespace: string;
}

/** Builds the rule of a complete destination (see `validateMergedDestination`), with every default filled in. */
export function buildRule(owner: Notification, settings: RuleSettings, destination: DestinationSpec): Rule {
  const config = buildConfig(destination, settings.namespace);
  const { order = getDestinationTraits(config.type).keepsRollouts ? "every" : "latest", suspend = false } = destination;
  const preset = getDestinationPreset(destination);
  const conditions = [preset?.when, destination.when].filter((it) => it !== undefined);
  return {
    notification: owner.identity,
    generation: settings.generation,
    creationMs: owner.creationMs,
    destination: destination.name,
    target: settings.target.name,
    targets: settings.targets,
    events: new Set(getDestinationEvents(destination)),
    when: combineConditions(conditions.map((it) => settings.compileCached(it))),
    ...(preset !== undefined && { alwaysResolvesAlerts: true }),
    ...(preset !== undefined && destination.events === undefined && { hasPresetEvents: true }),
    unchanged: destination.unchanged ?? (getDestinationTraits(config.type).skipsUnchanged ? "skip" : "report"),
    ...(destination.untargeted === "failure" && { untargeted: "failure" }),
    errors: destination.errors ?? preset?.errors,
    order,
    timing: preset?.timing === undefined ? settings.target.timing : mergeTiming(...settings.timings, preset.timing),
    modified: settings.target.modified,
    suspended: settings.suspend || suspend,
    config,
    ...(isPager(config) && { pager: { events: destination.events, webhook: destination.webhook } }),
    account: buildHostAccount(destination, settings.namespace),
  };
}

/** Takes each duration from the first level that sets it, else from the defaults. */
export function mergeTiming(...levels: readonly (TimingSpec | undefined)[]): Timing {
  const pick = (field: keyof TimingSpec, fallback: number) => {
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

function buildConfig({ webhook, history, ...onHosts }: DestinationSpec, namespace: string): DestinationConfig {
  if (history !== undefined) return { type: "history" };
  if (webhook !== undefined) return buildWebhookConfig(webhook, namespace);
  return buildHostConfig(onHosts);
}
