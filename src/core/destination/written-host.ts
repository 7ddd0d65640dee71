import type { z } from "zod";
import type { WrittenSecret } from "../fields/secret-reference.ts";
import { type HostName, hostNames, hosts } from "./hosts.ts";
import type { HostConfig, HostKindName, hostKinds } from "./kinds.ts";

/** The fields that say where a host is, and who writes to it. */
export interface WrittenAccount {
  readonly apiUrl?: string | undefined;
  readonly sshHost?: string | undefined;
  readonly auth?:
    | { readonly tokenSecretRef?: WrittenSecret | undefined; readonly appSecretRef?: Omit<WrittenSecret, "key"> | undefined }
    | undefined;
  readonly tls?: { readonly caSecretRef: WrittenSecret } | undefined;
}

/** A host's field of a destination, as it is written: exactly one kind, once everything is checked. */
export type WrittenHost = WrittenAccount & {
  readonly [Name in HostKindName]?: z.output<(typeof hostKinds)[Name]["schema"]> | undefined;
};

export type WrittenHosts = { readonly [Name in HostName]?: WrittenHost | undefined };

export interface ChosenHost {
  readonly name: HostName;
  readonly written: WrittenHost;
  /** The field that names the kind; null if there is none. */
  readonly kind: HostKindName | null;
}

/** The host that a destination names; null if it names none. */
export function chosenHost(destination: WrittenHosts): ChosenHost | null {
  for (const name of hostNames) {
    const written = destination[name];
    if (written === undefined) continue;
    const fields = Object.keys(hosts[name].kinds) as readonly HostKindName[];
    return { name, written, kind: fields.find((it) => written[it] !== undefined) ?? null };
  }
  return null;
}

/** The configuration of the kind that is written. Throws if none is: the schema asks for one. */
export function hostConfig(destination: WrittenHosts): HostConfig {
  const host = chosenHost(destination);
  const config = host?.kind && hosts[host.name].kinds[host.kind]?.config(host.written[host.kind] as never);
  if (!config) throw new Error("a destination without a kind came through the schema");
  return config;
}

/** The field under a host that gives this configuration. */
export function kindField(host: HostName, { type }: HostConfig): string {
  return Object.entries(hosts[host].kinds).find(([, kind]) => kind.config({} as never).type === type)?.[0] ?? type;
}
