import type { CoreState } from "../../src/core/state/core-state.ts";
import type { DeliveryDocument } from "../../src/core/delivery/stream/delivery-document.ts";
import type { Send } from "../../src/core/delivery/stream/effect.ts";
import type { FleetChange } from "../../src/core/fleet/record.ts";
import type { CoreInput } from "../../src/core/step.ts";
import type { DestinationIo } from "../../src/destinations/destination.ts";
import type { HttpRequest, HttpResponse } from "../../src/http/request.ts";
import type { LeaseClient } from "../../src/kubernetes/lease.ts";
import type { RateLimits } from "../../src/hosts/github/rate-limits.ts";
import type { Clock } from "../../src/clock/clock.ts";
import type { DeliveryStore, RepositoryHost } from "../../src/ports/ports.ts";

type RememberedRates = Pick<RateLimits, "update" | "check">;
type Io = Omit<DestinationIo, "getRows" | "now">;

/** The points at which a sabotage can intercept calls between the product and its world. `noSeams` changes nothing. */
export interface Seams {
  readonly store: (store: DeliveryStore) => DeliveryStore;
  readonly host: (host: RepositoryHost) => RepositoryHost;
  readonly io: (io: Io, send: Send) => Io;
  /** Handles a webhook request that its receiver accepts, and returns the response. The response may still be lost. */
  readonly receiver: (request: HttpRequest) => HttpResponse;
  /** Sabotages damage the state here, because the engine reads the clock before each step of the core. */
  readonly clock: (clock: Clock, state: CoreState) => Clock;
  readonly notification: (object: unknown) => unknown;
  /** The changes of Fleet's objects that reach the product. */
  readonly fleet: (change: FleetChange) => FleetChange;
  /** The inputs of a second tenant that accompany one of the world's own inputs. */
  readonly beside: (input: CoreInput) => readonly CoreInput[];
  /** A process's record of GitHub's rate limits. */
  readonly rates: (rates: RememberedRates) => RememberedRates;
  /** A replica's client for its Lease. */
  readonly lease: (client: LeaseClient) => LeaseClient;
  /** The signal that notifies a process that it has lost its Lease. */
  readonly held: (held: AbortSignal) => AbortSignal;
  /** The Deliveries that a process loads at its start. */
  readonly loaded: (documents: readonly DeliveryDocument[]) => readonly DeliveryDocument[];
}

export const noSeams: Seams = {
  store: (store) => store,
  host: (host) => host,
  io: (io) => io,
  receiver: () => ({ status: 204, headers: {}, body: "" }),
  clock: (clock) => clock,
  notification: (object) => object,
  fleet: (change) => change,
  beside: () => [],
  rates: (rates) => rates,
  lease: (client) => client,
  held: (held) => held,
  loaded: (documents) => documents,
};
