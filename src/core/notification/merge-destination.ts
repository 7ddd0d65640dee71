import { mergeWebhook } from "./merge-webhook.ts";
import { gitHubTypeOf, type WrittenGitHub } from "./github/git-hub-types.ts";
import type { WrittenDestination } from "./written-destination.ts";

/**
 * Overrides a destination with the destination of the same name on a lower level, field by field. A list or map is one field. An
 * override of another type inherits nothing. An override that changes the URL of the webhook or of GitHub inherits no
 * credentials.
 */
export function mergeDestination(upper: WrittenDestination, lower: WrittenDestination): WrittenDestination {
  const upperType = typeOf(upper);
  const lowerType = typeOf(lower);
  // A level without a type only changes fields. It does not count as another type.
  if (lowerType !== null && upperType !== null && lowerType !== upperType) return lower;
  return {
    ...upper,
    ...given(lower),
    ...(upper.github !== undefined && { github: mergeGitHub(upper.github, lower.github) }),
    ...(upper.webhook !== undefined && { webhook: mergeWebhook(upper.webhook, lower.webhook) }),
  };
}

function typeOf({ github, webhook }: WrittenDestination): string | null {
  if (webhook !== undefined) return "webhook";
  return github === undefined ? null : gitHubTypeOf(github);
}

/** An override that changes `apiUrl` inherits neither `auth` nor `tls`, for the same reason as in `mergeWebhook`. */
function mergeGitHub(upper: WrittenGitHub, lower: WrittenGitHub | undefined): WrittenGitHub {
  const type = gitHubTypeOf(upper);
  if (type === null || lower === undefined) return upper;
  const isMoved = lower.apiUrl !== undefined && lower.apiUrl !== upper.apiUrl;
  const { auth, tls, ...inherited } = upper;
  return {
    ...inherited,
    ...(!isMoved && given({ auth, tls })),
    ...given(lower),
    [type]: { ...upper[type], ...given(lower[type] ?? {}) },
  };
}

/** The fields that are set: `undefined` overrides nothing. */
function given<T extends object>(fields: T): Partial<T> {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as Partial<T>;
}
