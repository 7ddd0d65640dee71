import { validateHostEvents } from "./destination-events.ts";
import { validateGate } from "./validate-gate.ts";
import { looksLikeText, plainTextHint } from "./hints.ts";
import { validateHistoryDestination } from "./validate-history.ts";
import { dependsOnGitRepoName } from "../../destination/kinds/commit-status.ts";
import type { FieldError } from "../../fields/shared-schemas.ts";
import { validatePreset } from "./validate-preset.ts";
import { applyPreset } from "./apply-preset.ts";
import type { DestinationSpec } from "./destination-spec.ts";
import type { WebhookSpec } from "./webhook-schema.ts";
import { validateRememberMethod } from "./webhook-follow-up-schema.ts";
import { type ConfiguredHost, findConfiguredHost } from "../../destination/host-spec.ts";
import { hostNames } from "../../destination/hosts.ts";
import { validateAccount } from "../../destination/host-schema.ts";

interface MergeOrigin {
  /** The destination as one level configures it, if `destination` is the merge of all levels. */
  readonly configured?: DestinationSpec;
  /** The last sentence of the error message. It names the level that could have provided the missing field. */
  readonly remedy?: string;
}

/** Finds missing fields, unused fields and unsupported events in a destination, after all levels are merged. */
export function validateMergedDestination(destination: DestinationSpec, origin: MergeOrigin = {}): readonly FieldError[] {
  const { configured = destination, remedy = "" } = origin;
  const { webhook } = destination;
  const suffix = remedy === "" ? "" : ` ${remedy}`;
  if (destination.history !== undefined) return validateHistoryDestination(destination);
  if (webhook === undefined) {
    const host = findConfiguredHost(destination);
    if (host !== null)
      return [
        ...validateHostEvents(destination),
        ...validateAccount(host),
        ...validateGroupContext(host),
        ...validateGate(destination, host),
      ];
    const message = `A destination requires exactly one of ${hostNames.join(", ")}, webhook and history. Add one of them.${suffix}`;
    return [{ code: "DestinationType", message }];
  }
  const { url, urlSecretRef, auth, remember, format = "event", body } = applyPreset(webhook);
  const errors = [...validatePreset(destination)];
  if (url === undefined && urlSecretRef === undefined) {
    const message = `A webhook requires a url. Add webhook.url, or webhook.urlSecretRef.${suffix}`;
    errors.push({ code: "MissingField", path: ["webhook", "url"], message });
  }
  if (auth?.body !== undefined && auth.body.field === undefined) {
    const message = "auth.body requires a field name. Add it, for example field: routing_key.";
    errors.push({ code: "MissingField", path: ["webhook", "auth", "body", "field"], message });
  }
  if (remember !== undefined)
    errors.push(...validateRememberMethod(webhook.method ?? "POST").map((it) => ({ ...it, path: ["webhook", "remember"] })));
  if (format === "template") {
    if (body !== undefined) return errors;
    const message = `format: template requires a body. Add webhook.body.${suffix}`;
    return [...errors, { code: "MissingField", path: ["webhook", "body"], message }];
  }
  return [...errors, ...findUnusedFields(configured.webhook ?? {})];
}

/** Rejects `gitRepo.name` in a group's context, because all GitRepos of the group share one status. */
function validateGroupContext({ name, spec }: ConfiguredHost): readonly FieldError[] {
  const { group, context = "" } = spec.commitStatus ?? {};
  if (group !== "repository" || context === "" || !dependsOnGitRepoName(context)) return [];
  const message =
    "group: repository creates one status for all GitRepos, so its context cannot use gitRepo.name. Remove it from the context.";
  return [{ code: "UnusedField", path: [name, "commitStatus", "context"], message }];
}

/** Checks only a webhook without `format`. If `format` is set, the schema has already reported the unused fields. */
function findUnusedFields(webhook: WebhookSpec): readonly FieldError[] {
  if (webhook.format !== undefined) return [];
  return (["body", "contentType"] as const).flatMap((field): FieldError[] => {
    if (webhook[field] === undefined) return [];
    const isText = webhook.contentType === undefined && looksLikeText(webhook.body ?? "");
    const message = `${field} is used only with format: template. Add format: template, or remove ${field}.${isText ? ` ${plainTextHint}` : ""}`;
    return [{ code: "UnusedField", path: ["webhook", field], message }];
  });
}
