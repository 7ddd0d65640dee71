import { isIP } from "node:net";
import ipaddr from "ipaddr.js";
import type { EgressUse } from "../core/destination/egress-use.ts";

/** Where requests may go (docs/guide/security.md#outbound-requests). */
export interface EgressSettings {
  /** If true, private ranges are blocked for the platform's URLs too (`--strict-egress`). */
  readonly strict: boolean;
  /**
   * `--allow-egress`: CIDRs or addresses ("10.0.0.0/8", "::1") and host suffixes ("corp.example.com": that host and all below
   * it).
   */
  readonly allow: readonly string[];
  /** True if the person who reads the error has typed the command, and can add the flag. */
  readonly isInteractive?: boolean;
}

/** A connection that the guard blocked before it was made. `reason` has the remedy. */
export class EgressRefusedError extends Error {
  override readonly name = "EgressRefusedError";
  readonly code = "EgressRefused";
  readonly reason: string;

  constructor(receiver: string, reason: string) {
    super(`${receiver} is blocked: ${reason}`);
    this.reason = reason;
  }
}

export interface EgressGuard {
  /** Why an address is blocked, or null. `host` is the requested name, or the address itself. */
  getBlockReason(host: string, address: string): string | null;
  /** True if the administrator allows the name itself (a host suffix of `--allow-egress`), so that a proxy may look it up. */
  trustsName(host: string): boolean;
}

/** What a guard knows about the connections that it checks. */
export interface ConnectionUse {
  readonly isTenantUrl: boolean;
  /** True if credentials are sent without TLS. */
  readonly exposesCredentials: boolean;
}

/** `protocol` is "http:" or "https:". */
export function toConnectionUse({ isTenantUrl, hasCredentials }: EgressUse, protocol: string): ConnectionUse {
  return { isTenantUrl, exposesCredentials: hasCredentials && protocol !== "https:" };
}

// These name neither the host, which may come from a Secret, nor its address, which a tenant could use to map the network.
const allowRemedy = "An administrator can add the host to egress.allow (--allow-egress).";
export const tenantUrlReason = `a tenant's own URL may not reach a private address. ${allowRemedy}`;
export const exposedCredentialsReason = `credentials are not sent over http:// to a public address. Use https://. ${allowRemedy}`;

type Cidr = readonly [ipaddr.IPv4 | ipaddr.IPv6, number];

/**
 * Addresses of cloud metadata services outside the link-local range: AWS over IPv6, Alibaba Cloud, Oracle Cloud (classic) and
 * Azure's WireServer. Their providers document them as reachable from every machine.
 */
const metadataAddresses = new Set(["fd00:ec2::254", "fd20:ce::254", "100.100.100.200", "192.0.0.192", "168.63.129.16"]);

/**
 * The local-use NAT64 prefix (RFC 8215). The position of the embedded IPv4 address depends on the local network (RFC 6052 §2.2),
 * so the guard cannot check the real destination.
 */
const localNat64 = ipaddr.IPv6.parse("64:ff9b:1::");

/** The ipaddr.js ranges of ordinary hosts. All other ranges are blocked for every URL. */
const publicRanges = new Set(["unicast"]);
const privateRanges = new Set(["private", "uniqueLocal", "carrierGradeNat", "benchmarking"]);

/** Returns a valid `allow` entry unchanged. Otherwise throws an Error whose message completes "--allow-egress "x" …". */
export function parseAllowedEgress(entry: string): string {
  if (parseCidr(entry) === null && tryParseSuffix(entry) === null) throw new Error(invalidEntryText);
  return entry;
}

/** @throws RangeError naming the entry of `allow` that is neither an address, a CIDR nor a host name. */
export function createEgressGuard(
  settings: EgressSettings,
  use: ConnectionUse = { isTenantUrl: false, exposesCredentials: false },
): EgressGuard {
  const cidrs: Cidr[] = [];
  const suffixes: string[] = [];
  for (const entry of settings.allow) {
    const cidr = parseCidr(entry);
    if (cidr === null) suffixes.push(parseSuffix(entry));
    else cidrs.push(cidr);
  }
  const trustsName = (name: string) => {
    const host = name.toLowerCase().replace(/\.$/, "");
    return suffixes.some((it) => host === it || host.endsWith(`.${it}`));
  };

  function getBlockReason(host: string, address: string): string | null {
    if (!ipaddr.isValid(address)) return `"${address}" is not an IP address`;
    const parsed = ipaddr.parse(address);
    const inner = extractEmbeddedAddress(parsed);
    if (cidrs.some((cidr) => matches(inner, cidr) || matches(parsed, cidr))) return null;
    const range = getAddressRange(inner);
    if (publicRanges.has(range)) return use.exposesCredentials && !trustsName(host) ? exposedCredentialsReason : null;
    const remedy = `${settings.isInteractive === true ? "Add" : "Only an administrator can allow it:"} --allow-egress ${address}.`;
    if (!privateRanges.has(range)) return `${address} is ${describeRange(range)} address. ${remedy}`;
    if (trustsName(host)) return null;
    if (use.isTenantUrl) return tenantUrlReason;
    if (!settings.strict) return null;
    return `${address} is ${describeRange(range)} address, and --strict-egress is set. ${remedy}`;
  }
  return { getBlockReason, trustsName };
}

/**
 * The guard for the git host in Signalman's settings. The administrator chose it, so it may have any address, as long as its
 * credentials are not exposed.
 */
export function createOwnHostGuard(settings: EgressSettings, protocol: string): EgressGuard {
  const use = toConnectionUse({ isTenantUrl: false, hasCredentials: true }, protocol);
  if (!use.exposesCredentials) return { getBlockReason: () => null, trustsName: () => true };
  const guard = createEgressGuard(settings, use);
  return {
    ...guard,
    getBlockReason: (host, address) => (isPublicAddress(address) ? guard.getBlockReason(host, address) : null),
  };
}

function isPublicAddress(address: string): boolean {
  return ipaddr.isValid(address) && publicRanges.has(getAddressRange(extractEmbeddedAddress(ipaddr.parse(address))));
}

function getAddressRange(address: ipaddr.IPv4 | ipaddr.IPv6): string {
  if (metadataAddresses.has(address.toString())) return "metadata";
  return address.kind() === "ipv6" && address.match(localNat64, 48) ? "localNat64" : address.range();
}

/**
 * The IPv4 address that an IPv6 one stands for (IPv4-mapped, -compatible and -translated, NAT64, 6to4), or the address itself.
 */
function extractEmbeddedAddress(address: ipaddr.IPv4 | ipaddr.IPv6): ipaddr.IPv4 | ipaddr.IPv6 {
  if (address.kind() === "ipv4") return address;
  const bytes = address.toByteArray();
  const isZero = (from: number, to: number) => bytes.slice(from, to).every((byte) => byte === 0);
  const readIpv4At = (offset: number) => new ipaddr.IPv4(bytes.slice(offset, offset + 4));
  const startsWith = (...prefix: number[]) => prefix.every((byte, index) => bytes[index] === byte);
  const isMapped = isZero(0, 10) && bytes[10] === 0xff && bytes[11] === 0xff; // ::ffff:a.b.c.d
  const isUnspecifiedOrLoopback = isZero(0, 15) && (bytes[15] ?? 0) <= 1; // :: and ::1
  const isCompatible = isZero(0, 12) && !isUnspecifiedOrLoopback; // ::a.b.c.d
  const isTranslated = isZero(0, 8) && bytes[8] === 0xff && bytes[9] === 0xff && isZero(10, 12); // ::ffff:0:a.b.c.d
  const isNat64 = startsWith(0x00, 0x64, 0xff, 0x9b) && isZero(4, 12); // 64:ff9b::a.b.c.d
  if (isMapped || isCompatible || isTranslated || isNat64) return readIpv4At(12);
  const is6to4 = startsWith(0x20, 0x02);
  return is6to4 ? readIpv4At(2) : address;
}

function matches(address: ipaddr.IPv4 | ipaddr.IPv6, [network, bits]: Cidr): boolean {
  return address.kind() === network.kind() && address.match(network, bits);
}

function parseCidr(entry: string): Cidr | null {
  if (ipaddr.isValidCIDR(entry)) return ipaddr.parseCIDR(entry);
  if (isIP(entry) === 0) return null;
  const address = ipaddr.parse(entry);
  return [address, address.kind() === "ipv4" ? 32 : 128];
}

const invalidEntryText =
  'is not a CIDR, an IP address or a host suffix. Allowed: "10.0.0.0/8", "fd00::/8", "192.0.2.7", "corp.example.com".';

function parseSuffix(entry: string): string {
  const suffix = tryParseSuffix(entry);
  if (suffix === null) throw new RangeError(`"${entry}" ${invalidEntryText}`);
  return suffix;
}

function tryParseSuffix(entry: string): string | null {
  const suffix = entry.toLowerCase().replace(/^\*?\./, "");
  return /^[a-z0-9_]([a-z0-9_.-]*[a-z0-9_])?$/.test(suffix) && !/^[0-9.]+$/.test(suffix) ? suffix : null;
}

function describeRange(range: string): string {
  const descriptions: Record<string, string> = {
    linkLocal: "a link-local",
    unspecified: "an unspecified",
    metadata: "a cloud metadata",
    private: "a private",
    uniqueLocal: "a private (unique local)",
    carrierGradeNat: "a carrier-grade NAT",
    localNat64: "a NAT64",
    teredo: "a Teredo",
  };
  return descriptions[range] ?? `a ${range}`;
}
