import { isIP } from "node:net";
import type { EgressUse } from "../core/destination/egress-use.ts";
import { createCheckedLookup } from "./checked-lookup.ts";
import { type EgressGuard, EgressRefusedError, type EgressSettings, createEgressGuard, toConnectionUse } from "./egress.ts";
import type { DnsResolver } from "./resolve.ts";
import { stripBrackets } from "./strip-brackets.ts";

// The verdict of the guard on a URL, for commands that do not connect to it.

export interface EgressTarget {
  /** Its path and query may be templates. */
  readonly url: string;
  readonly use: EgressUse;
}

/** Why a request would be blocked; null if it would not be, or if the host does not resolve. Never rejects. */
export async function findEgressBlock(
  target: EgressTarget,
  settings: EgressSettings,
  resolve: DnsResolver,
): Promise<string | null> {
  const { host, guard } = prepareGuard(target, settings);
  if (host === "") return null;
  if (isIP(host) !== 0) return guard.getBlockReason(host, host);
  const error = await new Promise((done) => createCheckedLookup(guard, resolve)(host, done));
  return error instanceof EgressRefusedError ? error.reason : null;
}

export interface EgressGuess {
  readonly reason: string;
  /** False for a name, whose address is only assumed. */
  readonly isCertain: boolean;
}

/** Names that public DNS does not have: those of Services, and the domains that are reserved or usual for local networks. */
const internalName = /^[^.]+$|\.(?:svc|local|internal|home\.arpa|lan|corp|home|intranet)$/;

/** As `findEgressBlock`, without a lookup. A name counts as private if it looks internal, and otherwise as public. */
export function guessEgressBlock(target: EgressTarget, settings: EgressSettings): EgressGuess | null {
  const { host, guard } = prepareGuard(target, settings);
  if (host === "") return null;
  const isCertain = isIP(host) !== 0;
  const reason = guard.getBlockReason(host, isCertain ? host : assumeAddress(host));
  return reason === null ? null : { reason, isCertain };
}

/** Any address of the likely range. Nothing connects to it. */
function assumeAddress(name: string): string {
  const host = name.replace(/\.$/, "");
  if (/(?:^|\.)localhost$/.test(host)) return "127.0.0.1";
  return internalName.test(host) ? "10.0.0.0" : "1.0.0.0";
}

/** `host` is "" if the URL has none. */
function prepareGuard({ url, use }: EgressTarget, settings: EgressSettings): { host: string; guard: EgressGuard } {
  const { hostname = "", protocol = "" } = URL.parse(url.trim()) ?? {};
  return { host: stripBrackets(hostname), guard: createEgressGuard(settings, toConnectionUse(use, protocol)) };
}
