import type { LookupAddress } from "node:dns";
import { isIP } from "node:net";
import { toName, toObject } from "../../core/fleet/raw-value.ts";
import { systemLookups } from "../../http/checked-lookup.ts";
import type { DnsResolver } from "../../http/resolve.ts";
import { type UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import { resources } from "../../kubernetes/resources.ts";

/** NAME, NAME.NAMESPACE, or that with .svc and any cluster domain. */
const serviceName = /^([-a-z0-9]+)(?:\.([-a-z0-9]+)(\.svc(?:\..*)?)?)?$/;

interface LookupContext {
  readonly reader: UserReader;
  /** The namespace of Signalman's Pods, in which a name without dots is looked up. */
  readonly namespace: string;
  readonly resolve: DnsResolver | undefined;
}

/**
 * The addresses that Signalman's Pods would get for a host; empty if they are not known. The cluster's DNS cannot be reached from
 * here, so a Service's address is read from the API server. Other names are resolved on this machine.
 */
export async function findHostAddresses(host: string, context: LookupContext): Promise<readonly LookupAddress[]> {
  if (isIP(host) !== 0) return [{ address: host, family: isIP(host) }];
  const [, name, namespace, svc] = serviceName.exec(host) ?? [];
  if (name === undefined) return await resolveHere(host, context);
  const service = await context.reader.get(resources.services, { namespace: namespace ?? context.namespace, name });
  if (service === null || service === forbidden) return svc === undefined ? await resolveHere(host, context) : [];
  const { clusterIP, externalName } = toObject(service["spec"]);
  if (toName(externalName) !== "") return await resolveHere(toName(externalName), context);
  // A headless Service has "None".
  const address = toName(clusterIP);
  return isIP(address) === 0 ? [] : [{ address, family: isIP(address) }];
}

function resolveHere(name: string, { resolve = systemLookups }: LookupContext): Promise<readonly LookupAddress[]> {
  return new Promise((done) => resolve(name, (error, addresses) => done(error === null ? addresses : [])));
}
