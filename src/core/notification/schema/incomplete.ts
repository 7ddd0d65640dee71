import { foreignEvents } from "./destination-events.ts";
import { gateComplaints } from "./gate-complaints.ts";
import { looksLikeText, plainTextHint } from "./hints.ts";
import { historyComplaints } from "./history-complaints.ts";
import { namesGitRepo } from "../../destination/kinds/commit-status.ts";
import type { Complaint } from "../../fields/shared-schemas.ts";
import { presetComplaints } from "./preset-complaints.ts";
import { withPreset } from "./with-preset.ts";
import type { WrittenDestination } from "./written-destination.ts";
import type { WrittenWebhook } from "./webhook-schema.ts";
import { complainOfMethod } from "./webhook-follow-up-schema.ts";
import { type ChosenHost, chosenHost } from "../../destination/written-host.ts";
import { hostNames } from "../../destination/hosts.ts";
import { complainOfAccount } from "../../destination/host-schema.ts";

interface Origin {
  /** The destination as one level wrote it, if `destination` is the merge of all levels. */
  readonly written?: WrittenDestination;
  /** The last sentence of the complaint. It names the level that could have given the missing field. */
  readonly remedy?: string;
}

/** Finds missing fields, unused fields and unsupported events in a destination, after all levels are merged. */
export function incompletenessOf(destination: WrittenDestination, origin: Origin = {}): readonly Complaint[] {
  const { written = destination, remedy = "" } = origin;
  const { webhook } = destination;
  const end = remedy === "" ? "" : ` ${remedy}`;
  if (destination.history !== undefined) return historyComplaints(destination);
  if (webhook === undefined) {
    const host = chosenHost(destination);
    if (host !== null)
      return [
        ...foreignEvents(destination),
        ...complainOfAccount(host),
        ...splitGroup(host),
        ...gateComplaints(destination, host),
      ];
    const message = `A destination requires exactly one of ${hostNames.join(", ")}, webhook and history. Add one of them.${end}`;
    return [{ code: "DestinationType", message }];
  }
  const { url, urlSecretRef, auth, remember, format = "event", body } = withPreset(webhook);
  const complaints = [...presetComplaints(destination)];
  if (url === undefined && urlSecretRef === undefined) {
    const message = `A webhook requires a url. Add webhook.url, or webhook.urlSecretRef.${end}`;
    complaints.push({ code: "MissingField", path: ["webhook", "url"], message });
  }
  if (auth?.body !== undefined && auth.body.field === undefined) {
    const message = "auth.body requires a field name. Add it, for example field: routing_key.";
    complaints.push({ code: "MissingField", path: ["webhook", "auth", "body", "field"], message });
  }
  if (remember !== undefined)
    complaints.push(...complainOfMethod(webhook.method ?? "POST").map((it) => ({ ...it, path: ["webhook", "remember"] })));
  if (format === "template") {
    if (body !== undefined) return complaints;
    const message = `format: template requires a body. Add webhook.body.${end}`;
    return [...complaints, { code: "MissingField", path: ["webhook", "body"], message }];
  }
  return [...complaints, ...unusedFields(written.webhook ?? {})];
}

/** Refuses `gitRepo.name` in a group's context, because all GitRepos of the group share one status. */
function splitGroup({ name, written }: ChosenHost): readonly Complaint[] {
  const { group, context = "" } = written.commitStatus ?? {};
  if (group !== "repository" || context === "" || !namesGitRepo(context)) return [];
  const message =
    "group: repository creates one status for all GitRepos, so its context cannot use gitRepo.name. Remove it from the context.";
  return [{ code: "UnusedField", path: [name, "commitStatus", "context"], message }];
}

/** Checks only a webhook without `format`. If `format` is set, the schema has already reported the unused fields. */
function unusedFields(webhook: WrittenWebhook): readonly Complaint[] {
  if (webhook.format !== undefined) return [];
  return (["body", "contentType"] as const).flatMap((field): Complaint[] => {
    if (webhook[field] === undefined) return [];
    const isText = webhook.contentType === undefined && looksLikeText(webhook.body ?? "");
    const message = `${field} is used only with format: template. Add format: template, or remove ${field}.${isText ? ` ${plainTextHint}` : ""}`;
    return [{ code: "UnusedField", path: ["webhook", field], message }];
  });
}
