import { mergeWebhook } from "./merge-webhook.ts";
import type { WrittenDestination } from "../schema/written-destination.ts";
import { type WrittenHost, type ChosenHost, chosenHost } from "../../destination/written-host.ts";

/**
 * Overrides a destination with the destination of the same name on a lower level, field by field. A list or map is one field. An
 * override of another type inherits nothing. An override that changes the URL of the webhook or of the git host inherits no
 * credentials.
 */
export function mergeDestination(upper: WrittenDestination, lower: WrittenDestination): WrittenDestination {
  const upperType = typeOf(upper);
  const lowerType = typeOf(lower);
  // A level without a type only changes fields. It does not count as another type.
  if (lowerType !== null && upperType !== null && lowerType !== upperType) return lower;
  // Another preset is another service, with its own address. The inherited token must not go there, nor a body in the wrong form.
  const preset = lower.webhook?.preset;
  if (preset !== undefined && upper.webhook !== undefined && preset !== upper.webhook.preset) return lower;
  const host = chosenHost(upper);
  return {
    ...upper,
    ...given(lower),
    ...(host !== null && { [host.name]: mergeHost(host, lower[host.name]) }),
    ...(upper.webhook !== undefined && { webhook: mergeWebhook(upper.webhook, lower.webhook) }),
  };
}

function typeOf({ webhook, history, ...onHosts }: WrittenDestination): string | null {
  if (history !== undefined) return "history";
  if (webhook !== undefined) return "webhook";
  const host = chosenHost(onHosts);
  return host && `${host.name} ${host.kind}`;
}

/**
 * Overrides the fields of a git host. An override that changes `apiUrl` inherits neither `auth` nor `tls`, or a tenant could have
 * the platform's token sent to its own server. The same holds for `sshHost`: a tenant could use a grant for another host to write
 * with the inherited token.
 */
function mergeHost({ written: upper, kind: type }: ChosenHost, lower: WrittenHost | undefined): WrittenHost {
  if (type === null || lower === undefined) return upper;
  const isMoved = (["apiUrl", "sshHost"] as const).some((it) => lower[it] !== undefined && lower[it] !== upper[it]);
  const { auth, tls, sshHost, ...inherited } = upper;
  return {
    ...inherited,
    ...(!isMoved && given({ auth, tls, sshHost })),
    ...given(lower),
    [type]: { ...upper[type], ...given(lower[type] ?? {}) },
  };
}

/** The fields that are set: `undefined` overrides nothing. */
function given<T extends object>(fields: T): Partial<T> {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as Partial<T>;
}
