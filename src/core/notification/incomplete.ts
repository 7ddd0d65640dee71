import { foreignEvents } from "./destination-events.ts";
import { gateComplaints } from "./gate-complaints.ts";
import { namesGitRepo } from "./github/commit-status.ts";
import type { Complaint } from "./schema-parts.ts";
import type { WrittenDestination } from "./written-destination.ts";
import type { WrittenWebhook } from "./written-webhook.ts";

interface Origin {
  /** The destination as one level wrote it, if `destination` is the merge of all levels. */
  readonly written?: WrittenDestination;
  /** The last sentence of the complaint. It names the level that could have given the missing field. */
  readonly remedy?: string;
}

/** Finds missing fields, unused fields and unsupported events in a destination, after all levels are merged. */
export function incompletenessOf(destination: WrittenDestination, origin: Origin = {}): readonly Complaint[] {
  const { written = destination, remedy = "" } = origin;
  const { github, webhook } = destination;
  const end = remedy === "" ? "" : ` ${remedy}`;
  if (github === undefined && webhook === undefined) {
    return [
      { code: "DestinationType", message: `A destination needs exactly one of github and webhook. Add one of them.${end}` },
    ];
  }
  if (webhook === undefined)
    return [
      ...foreignEvents(destination),
      ...missingAuth(destination),
      ...unusedTls(destination),
      ...splitGroup(destination),
      ...gateComplaints(destination),
    ];
  const { url, urlSecretRef, format = "event", body } = webhook;
  const complaints: Complaint[] = [];
  if (url === undefined && urlSecretRef === undefined) {
    const message = `A webhook needs a url. Add webhook.url, or webhook.urlSecretRef.${end}`;
    complaints.push({ code: "MissingField", path: ["webhook", "url"], message });
  }
  if (format === "template") {
    if (body !== undefined) return complaints;
    const message = `format template needs a body. Add webhook.body.${end}`;
    return [...complaints, { code: "MissingField", path: ["webhook", "body"], message }];
  }
  return [...complaints, ...unusedFields(written.webhook ?? {})];
}

/** Requires `auth` with `apiUrl`. Otherwise an author of Notifications could have Signalman's credentials sent to any server. */
function missingAuth({ github }: WrittenDestination): readonly Complaint[] {
  if (github?.apiUrl === undefined || github.auth !== undefined) return [];
  const message =
    "github.apiUrl needs github.auth: Signalman's own App or token is not sent to that URL. Add github.auth, or remove apiUrl.";
  return [{ code: "MissingField", path: ["github", "auth"], message }];
}

/** Refuses `tls` without an https `apiUrl`. All destinations share the trust settings for Signalman's own GitHub. */
function unusedTls({ github }: WrittenDestination): readonly Complaint[] {
  if (github?.tls === undefined || github.apiUrl?.startsWith("https://") === true) return [];
  const message =
    "github.tls is for the certificate of an apiUrl that begins with https://. Add github.apiUrl, or remove tls. For the default GitHub, set NODE_EXTRA_CA_CERTS for signalman run.";
  return [{ code: "UnusedField", path: ["github", "tls"], message }];
}

/** Refuses `gitRepo.name` in a group's context, because all GitRepos of the group share one status. */
function splitGroup({ github }: WrittenDestination): readonly Complaint[] {
  const { group, context = "" } = github?.commitStatus ?? {};
  if (group !== "repository" || context === "" || !namesGitRepo(context)) return [];
  const message =
    "group: repository is one status for all GitRepos, so its context cannot use gitRepo.name. Remove it from the context.";
  return [{ code: "UnusedField", path: ["github", "commitStatus", "context"], message }];
}

/** Checks only a webhook without `format`. If `format` is set, the schema has already reported the unused fields. */
function unusedFields(webhook: WrittenWebhook): readonly Complaint[] {
  if (webhook.format !== undefined) return [];
  return (["body", "contentType"] as const).flatMap((field): Complaint[] => {
    if (webhook[field] === undefined) return [];
    const message = `${field} is used only with format template. Add format: template, or remove ${field}.`;
    return [{ code: "UnusedField", path: ["webhook", field], message }];
  });
}
