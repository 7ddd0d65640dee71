import type { z } from "zod";
import type { SecretRefSpec } from "../fields/secret-reference.ts";
import { type HostName, hostNames, hosts } from "./hosts.ts";
import type { HostConfig, HostKindName, hostKinds } from "./kinds.ts";

/** The address of a host, and the credentials for it. */
export interface AccountSpec {
  readonly apiUrl?: string | undefined;
  readonly sshHost?: string | undefined;
  readonly auth?:
    | { readonly tokenSecretRef?: SecretRefSpec | undefined; readonly appSecretRef?: Omit<SecretRefSpec, "key"> | undefined }
    | undefined;
  readonly tls?: { readonly caSecretRef: SecretRefSpec } | undefined;
}

/** A host's field in a destination. After validation it has exactly one kind. */
export type HostSpec = AccountSpec & {
  readonly [Name in HostKindName]?: z.output<(typeof hostKinds)[Name]["schema"]> | undefined;
};

export type HostSpecs = { readonly [Name in HostName]?: HostSpec | undefined };

export interface ConfiguredHost {
  readonly name: HostName;
  readonly spec: HostSpec;
  /** The field that selects the kind; null if there is none. */
  readonly kind: HostKindName | null;
}

/** Returns null if the destination configures no host. */
export function findConfiguredHost(destination: HostSpecs): ConfiguredHost | null {
  for (const name of hostNames) {
    const spec = destination[name];
    if (spec === undefined) continue;
    const fields = Object.keys(hosts[name].kinds) as readonly HostKindName[];
    return { name, spec, kind: fields.find((it) => spec[it] !== undefined) ?? null };
  }
  return null;
}

/** Builds the configuration of the destination's kind. Throws if it has none, because the schema requires one. */
export function buildHostConfig(destination: HostSpecs): HostConfig {
  const host = findConfiguredHost(destination);
  const config = host?.kind && hosts[host.name].kinds[host.kind]?.config(host.spec[host.kind] as never);
  if (!config) throw new Error("a destination without a kind came through the schema");
  return config;
}

/** The field under a host that selects this kind, such as "deployment" for the type "environment" on GitLab. */
export function getKindField(host: HostName, { type }: HostConfig): string {
  return Object.entries(hosts[host].kinds).find(([, kind]) => kind.type === type)?.[0] ?? type;
}
