import type { FleetRecord } from "../../src/core/fleet/record.ts";
import type { CoreInput } from "../../src/core/step.ts";
import type { DeliveryStore } from "../../src/ports/ports.ts";
import { tenantsApart } from "../checkers/tenants-apart.ts";
import type { Violation } from "../checkers/violation.ts";
import { Dice } from "./dice.ts";
import { type PlayOptions, play } from "./play.ts";
import { type Seams, noSeams } from "./seams.ts";
import { shardsOf } from "./shards-of.ts";
import type { SimulatedWorld } from "./simulated-world.ts";
import { TenantServer, manners, tenantNamespace } from "./tenant-server.ts";

/** The host of every world's repositories. */
const sharedHost = "github.com";

interface TenantOptions extends PlayOptions {
  readonly endMs: number;
  /** The host of the tenant's repositories. */
  readonly host?: string;
}

interface TenantWorld {
  readonly world: SimulatedWorld;
  readonly server: TenantServer;
}

/** True if the world is run a second time, with a second tenant. */
export function hasTenantWorld(seed: number): boolean {
  return seed % 50 === 7 && shardsOf(seed).length === 1;
}

/**
 * Runs the world of `alone` again with a second tenant, and compares the two runs.
 *
 * Any busy namespace shifts the time of a few process-wide events: the update of the Notifications' status, and the end of a
 * shutdown. The faults then hit other requests. So a difference counts only if the run also differs from a control run, in which
 * the same tenant has its repositories on another host.
 */
export async function judgeWithTenant(
  alone: SimulatedWorld,
  options: PlayOptions,
): Promise<{ readonly world: SimulatedWorld; readonly violations: readonly Violation[] }> {
  const endMs = alone.nowMs;
  const { world } = await playWithTenant({ ...options, endMs });
  if (tenantsApart({ without: alone, beside: world, endMs }).length === 0) return { world, violations: [] };
  const control = await playWithTenant({ ...options, endMs, host: "elsewhere.example.com" });
  return { world, violations: tenantsApart({ without: control.world, beside: world, endMs }) };
}

/**
 * Runs the seed's story and faults until `endMs`, together with another namespace that has a copy of each Fleet object and its
 * own git server. Nothing that this tenant does draws a fault or is recorded in the ledger.
 */
export async function playWithTenant({ seams = noSeams, host = sharedHost, ...options }: TenantOptions): Promise<TenantWorld> {
  const server = new TenantServer(new Dice(options.seed).fork("tenant").pick(manners), host);
  const withTenant: Seams = {
    ...seams,
    beside: (input) => inputsOfTenant(input, host),
    store: (store) => withoutTenant(seams.store(store)),
    host: (real) => server.before(seams.host(real)),
    io: (io, send) =>
      send.message.gitRepo.namespace === tenantNamespace ? server.io(io, send.message.event) : seams.io(io, send),
  };
  const onWorld = (world: SimulatedWorld) => {
    server.clock = world.clock;
    world.tell(`${tenantNamespace} deploys the repositories of ${host}, and its git server is ${server.manner}`);
    options.onWorld?.(world);
  };
  return { world: await play({ ...options, seams: withTenant, onWorld }), server };
}

function inputsOfTenant(input: CoreInput, host: string): readonly CoreInput[] {
  if (input.kind === "loaded") return [{ kind: "notification", change: { kind: "put", object: notificationFor(host) } }];
  if (input.kind !== "fleet" || input.change.kind === "elsewhere") return [];
  const { change } = input;
  const twin =
    change.kind === "put" ? { ...change, record: twinOf(change.record, host) } : { ...change, uid: twinName(change.uid) };
  return [{ kind: "fleet", change: twin }];
}

/** The tenant's `apiUrl` has the same hostname as the repositories, but another port. */
function notificationFor(host: string): unknown {
  const gitlab = { apiUrl: `https://${host}:8443`, auth: { tokenSecretRef: { name: "git", key: "token" } }, commitStatus: {} };
  const destinations = [
    { name: "chat", webhook: { url: "https://tenant.example.com/hook" } },
    { name: "status", gitlab },
  ];
  return {
    apiVersion: "signalman.dev/v1alpha1",
    kind: "Notification",
    metadata: { namespace: tenantNamespace, name: "own", uid: "own", generation: 1, creationTimestamp: "2026-11-22T00:00:00Z" },
    spec: { timing: { settle: "1s", maxHold: "30s" }, destinations },
  };
}

function twinOf(record: FleetRecord, host: string): FleetRecord {
  const twin = { ...record, uid: twinName(record.uid), namespace: tenantNamespace };
  if (twin.kind === "GitRepo") return { ...twin, repo: twin.repo.replace(sharedHost, host) };
  if (twin.kind === "Job") return { ...twin, gitRepoUid: twinName(twin.gitRepoUid) };
  if (twin.kind !== "BundleDeployment") return twin;
  const namespace = `cluster-${tenantNamespace}-${twin.clusterName}`;
  return { ...twin, namespace, bundleNamespace: tenantNamespace, clusterNamespace: tenantNamespace };
}

function twinName(name: string): string {
  return `${tenantNamespace}-${name}`;
}

/** The tenant's Deliveries are accepted and not kept, so each process sees its GitRepos for the first time. */
function withoutTenant(store: DeliveryStore): DeliveryStore {
  const saved = Promise.resolve({ kind: "saved" } as const);
  return {
    ...store,
    save: (document, signal) => (document.namespace === tenantNamespace ? saved : store.save(document, signal)),
    remove: (identity, signal) => (identity.namespace === tenantNamespace ? saved : store.remove(identity, signal)),
  };
}
