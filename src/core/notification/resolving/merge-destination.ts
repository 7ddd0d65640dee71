import { mergeWebhook } from "./merge-webhook.ts";
import type { DestinationSpec } from "../schema/destination-spec.ts";
import { type HostSpec, type ConfiguredHost, findConfiguredHost } from "../../destination/host-spec.ts";

/**
 * Overrides a destination with the destination of the same name on a lower level, field by field. A list or map is one field. An
 * override of another type inherits nothing. An override that changes the URL of the webhook or of the git host inherits no
 * credentials.
 */
export function mergeDestination(upper: DestinationSpec, lower: DestinationSpec): DestinationSpec {
  const upperType = getDestinationType(upper);
  const lowerType = getDestinationType(lower);
  // A level without a type only changes fields. It does not count as another type.
  if (lowerType !== null && upperType !== null && lowerType !== upperType) return lower;
  // Another preset is another service, with its own address. It must receive neither the inherited token nor a body in the wrong
  // format.
  const preset = lower.webhook?.preset;
  if (preset !== undefined && upper.webhook !== undefined && preset !== upper.webhook.preset) return lower;
  const host = findConfiguredHost(upper);
  return {
    ...upper,
    ...pickDefined(lower),
    ...(host !== null && { [host.name]: mergeHost(host, lower[host.name]) }),
    ...(upper.webhook !== undefined && { webhook: mergeWebhook(upper.webhook, lower.webhook) }),
  };
}

function getDestinationType({ webhook, history, ...onHosts }: DestinationSpec): string | null {
  if (history !== undefined) return "history";
  if (webhook !== undefined) return "webhook";
  const host = findConfiguredHost(onHosts);
  return host && `${host.name} ${host.kind}`;
}

/**
 * Overrides the fields of a git host. An override that changes `apiUrl` inherits neither `auth` nor `tls`, or a tenant could have
 * the platform's token sent to its own server. The same holds for `sshHost`: a tenant could use a grant for another host to write
 * with the inherited token.
 */
function mergeHost({ spec: upper, kind: type }: ConfiguredHost, lower: HostSpec | undefined): HostSpec {
  if (type === null || lower === undefined) return upper;
  const isMoved = (["apiUrl", "sshHost"] as const).some((it) => lower[it] !== undefined && lower[it] !== upper[it]);
  const { auth, tls, sshHost, ...inherited } = upper;
  return {
    ...inherited,
    ...(!isMoved && pickDefined({ auth, tls, sshHost })),
    ...pickDefined(lower),
    [type]: { ...upper[type], ...pickDefined(lower[type] ?? {}) },
  };
}

/** The fields that are set: `undefined` overrides nothing. */
function pickDefined<T extends object>(fields: T): Partial<T> {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as Partial<T>;
}
