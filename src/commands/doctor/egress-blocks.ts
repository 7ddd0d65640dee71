import type { LookupAddress } from "node:dns";
import { isIP } from "node:net";
import type { PreflightRuleUse } from "../../core/active-rules/preflight/rule-uses.ts";
import { getAccountEgressUse, getRuleEgress } from "../../core/destination/egress-use.ts";
import { isOnHost, isWebhook } from "../../core/destination/kinds.ts";
import { toObject } from "../../core/fleet/raw-value.ts";
import type { Rule, SecretReference } from "../../core/notification/rule.ts";
import { type EgressTarget, findEgressBlock, guessEgressBlock } from "../../http/check-egress.ts";
import { type EgressSettings, exposedCredentialsReason, tenantUrlReason, toConnectionUse } from "../../http/egress.ts";
import type { DnsResolver } from "../../http/resolve.ts";
import { stripBrackets } from "../../http/strip-brackets.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import { type UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import { resources } from "../../kubernetes/resources.ts";
import { findHostAddresses } from "./host-addresses.ts";

export interface EgressContext {
  readonly reader: UserReader;
  readonly install: Install;
  readonly resolve: DnsResolver | undefined;
}

/** It has only the URL's host, because the rest may be a secret. */
export interface EgressBlock {
  readonly host: string;
  readonly reason: string;
  /** False if the host's address is not known, and would decide. */
  readonly isCertain: boolean;
  readonly uses: readonly PreflightRuleUse[];
}

/** Asks the egress guard of `run` about each URL, with the install's settings. It connects to none of them. */
export async function findEgressBlocks(
  uses: readonly PreflightRuleUse[],
  context: EgressContext,
): Promise<readonly EgressBlock[]> {
  const targeted = [];
  for (const use of uses) {
    const target = await readTarget(use.rule, context);
    if (target !== null) targeted.push({ use, target });
  }
  const groups = Map.groupBy(targeted, (it) => JSON.stringify(it.target));
  const blocks = [...groups.values()].map(async (group) => {
    const [{ target }] = group as [(typeof group)[number]];
    const block = await judgeTarget(target, context);
    return block === null ? [] : [{ ...block, uses: group.map((it) => it.use) }];
  });
  return (await Promise.all(blocks)).flat();
}

interface RuleTarget extends EgressTarget {
  /** True for the git host in Signalman's settings, which may have any address. */
  readonly isOwnHost: boolean;
}

/** The URL is reduced to its origin. null if the rule sends no requests, or if its URL is not known. */
async function readTarget(rule: Rule, { reader, install }: EgressContext): Promise<RuleTarget | null> {
  const { config } = rule;
  const egress = getRuleEgress(rule);
  if (egress === null) {
    if (!isOnHost(config) || install.gitHub === forbidden) return null;
    return { url: install.gitHub.urls.apiUrl, use: getAccountEgressUse({}), isOwnHost: true };
  }
  const urlSecret = isWebhook(config) ? config.urlSecret : null;
  const text = urlSecret === null ? egress.url : await readUrlSecret(reader, urlSecret);
  const url = URL.parse(text?.trim() ?? "");
  if (url === null || !/^https?:$/.test(url.protocol)) return null;
  return { url: url.origin, use: egress.use, isOwnHost: false };
}

/** Ignores the label, so that one run lists all steps. Another check reports a Secret that cannot be read. */
async function readUrlSecret(reader: UserReader, reference: SecretReference): Promise<string | null> {
  const secret = await reader.get(resources.secrets, reference);
  const value = toObject(toObject(secret)["data"])[reference.key];
  return typeof value === "string" ? Buffer.from(value, "base64").toString() : null;
}

async function judgeTarget(target: RuleTarget, context: EgressContext): Promise<Omit<EgressBlock, "uses"> | null> {
  const { hostname = "", protocol = "" } = URL.parse(target.url) ?? {};
  const host = stripBrackets(hostname).replace(/\.$/, "");
  const { isTenantUrl, exposesCredentials } = toConnectionUse(target.use, protocol);
  // Any other name may have a public or a private address, so it needs no lookup.
  if (!isTenantUrl && !exposesCredentials && isIP(host) === 0) return null;
  const { strictEgress: strict, allowEgress: allow } = context.install.settings;
  const settings = { strict, allow };
  const addresses = await findHostAddresses(host, { ...context, namespace: context.install.namespace });
  const verdict = addresses.length > 0 ? await judgeAddresses(target, settings, addresses) : await judgeName(target, settings);
  if (verdict === null || (target.isOwnHost && verdict.reason !== exposedCredentialsReason)) return null;
  return { host, ...verdict };
}

type Verdict = Pick<EgressBlock, "reason" | "isCertain">;

async function judgeAddresses(
  target: EgressTarget,
  settings: EgressSettings,
  addresses: readonly LookupAddress[],
): Promise<Verdict | null> {
  const reason = await findEgressBlock(target, settings, (_, callback) => callback(null, addresses));
  return reason === null ? null : { reason, isCertain: true };
}

/** Stands for the unknown address of a name. Nothing connects to it. */
const anyPrivateAddress = [{ address: "fd00::", family: 6 }];

/** For a name without a known address. */
async function judgeName(target: EgressTarget, settings: EgressSettings): Promise<Verdict | null> {
  const guessed = guessEgressBlock(target, settings)?.reason;
  if (guessed === exposedCredentialsReason) return { reason: guessed, isCertain: false };
  // A name such as *.svc has a private address, but an allowed range may contain it.
  const allowsRanges = settings.allow.some((it) => isIP(it.split("/")[0] ?? "") !== 0);
  if (guessed === tenantUrlReason) return { reason: guessed, isCertain: !allowsRanges };
  // A company's internal hosts often have names that look public.
  const ifPrivate = await judgeAddresses(target, settings, anyPrivateAddress);
  return ifPrivate?.reason === tenantUrlReason ? { ...ifPrivate, isCertain: false } : null;
}
