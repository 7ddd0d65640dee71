import { hash } from "node:crypto";
import { Agent, type buildConnector } from "undici";
import type { EgressUse } from "../core/destination/egress-use.ts";
import type { TlsIdentity } from "../secrets/tls-identity.ts";
import type { ConnectorOptions } from "./guarded-connector.ts";

/** The maximum number of separate connection pools for tenants, and for receivers with their own CAs or client certificate. */
export const tlsIdentitiesMax = 64;
/** Idle connections to receivers are kept this long, then closed: most servers close theirs after 5 s or more. */
const keepAliveMs = 4_000;

/** Creates a connector with these TLS options, and the guard for this use. */
export type ConnectorFactory = (tls: ConnectorOptions["tls"], use: EgressUse) => buildConnector.connector;

/**
 * One connection pool for each TLS identity and tenant. Requests with different CAs or client certificates must never share a
 * connection, and a tenant's hanging requests must not use up those of others. A rotated Secret is a new identity.
 * The guard checks only new connections, so requests with different uses never share one either.
 * Above `tlsIdentitiesMax` identities, the least recently used is evicted.
 */
export class ConnectionPools {
  readonly #connector: ConnectorFactory;
  /** The pools of the platform without a TLS identity, by use. They are never evicted. */
  readonly #system = new Map<string, Agent>();
  /** By identity, the least recently used first. At most `tlsIdentitiesMax`. */
  readonly #agents = new Map<string, Agent>();
  readonly #closing = new Set<Agent>();

  readonly #options: Agent.Options;

  constructor(connector: ConnectorFactory, options: Agent.Options) {
    this.#connector = connector;
    this.#options = options;
  }

  /** @throws if TLS cannot use the identity. */
  getAgent(identity: TlsIdentity | undefined, use: EgressUse, owner = ""): Agent {
    const useKey = `${use.isTenantUrl} ${use.hasCredentials}`;
    if (identity === undefined && owner === "") {
      const system = this.#system.get(useKey) ?? this.#newAgent({}, use);
      this.#system.set(useKey, system);
      return system;
    }
    const key = `${useKey} ${owner} ${identity === undefined ? "" : hashIdentity(identity)}`;
    const agent = this.#agents.get(key) ?? this.#newAgent(identity === undefined ? {} : toTlsOptions(identity), use);
    this.#agents.delete(key);
    this.#agents.set(key, agent);
    const [oldest] = this.#agents;
    if (oldest !== undefined && this.#agents.size > tlsIdentitiesMax) this.#retire(...oldest);
    return agent;
  }

  /** Closes every connection at once. */
  async close(): Promise<void> {
    const agents = [...this.#system.values(), ...this.#agents.values(), ...this.#closing];
    await Promise.all(agents.map((it) => it.destroy()));
  }

  #newAgent(tls: ConnectorOptions["tls"], use: EgressUse): Agent {
    return new Agent({
      connect: this.#connector(tls, use),
      // One request at a time on a connection, so that we know which request a broken connection may have carried.
      allowH2: false,
      pipelining: 1,
      keepAliveTimeout: keepAliveMs,
      ...this.#options,
    });
  }

  /** Requests in flight are allowed to finish. */
  #retire(key: string, agent: Agent): void {
    this.#agents.delete(key);
    this.#closing.add(agent);
    const onClosed = () => this.#closing.delete(agent);
    void agent.close().then(onClosed, onClosed);
  }
}

function toTlsOptions({ ca, client }: TlsIdentity): ConnectorOptions["tls"] {
  return { ...(ca !== null && { ca }), ...(client !== null && { cert: client.certificate, key: client.key }) };
}

/** A hash, because the keys of a map are more visible in heap dumps than its values. */
function hashIdentity(identity: TlsIdentity): string {
  return hash("sha256", JSON.stringify([identity.ca, identity.client?.certificate, identity.client?.key]));
}
