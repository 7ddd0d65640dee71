import { eventTypes } from "../../src/core/event-schema/event-types.ts";
import type { Send } from "../../src/core/delivery/stream/effect.ts";
import type { RepositoryGrant } from "../../src/core/notification/resolving/repository-policy.ts";
import type { SecretReference } from "../../src/core/notification/rule.ts";
import { HttpError } from "../../src/http/http-error.ts";
import type { HttpRequest, HttpResponse } from "../../src/http/request.ts";
import { createAuthority } from "../world/certificates.ts";
import { Dice } from "./dice.ts";
import { type DrawnSpec, sharedUrl, specFields, specWith } from "./drawn-spec.ts";
import { gitWith, type PrivateWord, shas } from "./private-repository.ts";
import { platformNamespace, SharedCluster } from "./shared-cluster.ts";

export const tenantNamespace = "team-a";

const repo = "https://github.com/acme/shop";
const spellings = [repo, `${repo}.git`, "git@github.com:Acme/Shop.git", "ssh://git@ssh.github.com:443/acme/shop"];
const pollingIntervalMs = 60_000;
/** The time from one commit to the next. It is long enough for two polls, which confirm a commit. */
const roundMs = 150_000;

const overriding = { overrides: "all" };
const both = { gitRepos: { names: ["pinned", "joined"] } };
/** An override that changes nothing. It must not restore a secret that was dropped at another level. */
const harmless = { ...overriding, destinations: ["chat", "pager"].map((name) => ({ name, order: "latest" })) };

/** The tenant's overrides, by their names. */
export const layouts = {
  sameName: (spec: object) => ({ all: spec }),
  ownName: (spec: object) => ({ mine: { ...overriding, ...spec } }),
  belowAnother: (spec: object) => ({ theirs: harmless, mine: { ...overriding, ...both, ...spec } }),
  aboveAnother: (spec: object) => ({ mine: { ...overriding, ...spec }, theirs: { ...harmless, ...both } }),
};

export interface Tenant {
  /** The spec of the tenant's Notification, which overrides the ClusterNotification. */
  readonly spec: DrawnSpec;
  /**
   * Which override contains `spec`, and which other overrides the tenant has. By default the override has the
   * ClusterNotification's name.
   */
  readonly layout?: keyof typeof layouts;
  readonly repo: string;
  /** False if its Fleet has no credentials for the repository. */
  readonly canClone: boolean;
  /** True if the tenant writes a BundleDeployment with the same labels as the platform's BundleDeployment. */
  readonly imitates: boolean;
  /** The response to a request that the tenant has defined or changed. */
  readonly answer: 204 | 429 | 500 | "none";
  readonly grants: readonly RepositoryGrant[];
  /** True if the tenant's overrides are now invalid, so that the valid specs remain only in their statuses. */
  readonly isEditedBadly?: boolean;
  /** The spec of an additional override, which has no status yet. */
  readonly newOverride?: object;
}

/** The seed selects the field that the tenant sets. Each field is selected once in `specFields.length` consecutive seeds. */
export function drawTenant(seed: number): Tenant {
  const dice = new Dice(seed).fork("tenant");
  const field = specFields[seed % specFields.length] ?? [];
  const names = [...platformSpec.destinations.map((it) => it.name), "own"];
  return {
    spec: specWith(field, { names, dice }),
    repo: dice.pick(spellings),
    canClone: dice.chance(0.75),
    imitates: dice.chance(0.3),
    answer: dice.pick([204, 429, 429, 500, "none"] as const),
    grants: [],
    layout: dice.pick(Object.keys(layouts) as (keyof typeof layouts)[]),
    isEditedBadly: dice.chance(0.3),
  };
}

export const secretRef = (name: string) => ({ namespace: "signalman", name, key: "value" });
const timing = { settle: "5s", errorGrace: "10s" };

/** Together, these destinations use every kind of webhook secret. */
const platformSpec = {
  timing,
  destinations: [
    { name: "status", github: { commitStatus: {} } },
    { name: "pr", github: { pullRequestComment: { announceFailures: false } } },
    { name: "history", history: {} },
    {
      name: "chat",
      webhook: {
        url: sharedUrl,
        auth: { bearer: { secretRef: secretRef("token") } },
        signing: { secretRef: secretRef("signing") },
        tls: { clientCertSecretRef: { namespace: "signalman", name: "clientcert" } },
      },
    },
    { name: "pager", webhook: { urlSecretRef: secretRef("url"), format: "template", body: '{"commit": "{{commit}}"}' } },
  ],
};

/** The platform and the tenant each have a Notification that gets every event. The tenant's also posts to the platform's URL. */
const logTo = (url: string) => ({ name: "log", events: eventTypes, order: "every", webhook: { url } });
const platformLog = { timing, destinations: [logTo(sharedUrl)] };
const tenantLog = { timing, destinations: [logTo("https://log.example.com"), { name: "same", webhook: { url: sharedUrl } }] };

interface SharedStory {
  readonly word: PrivateWord;
  readonly tenant: Tenant | null;
  /** The spec of the ClusterNotification, if it is not `platformSpec`. */
  readonly platform?: object;
  /** Called for each Secret that is read for a request. */
  readonly onSecret?: (reference: SecretReference, send: Send) => void;
}

/**
 * The platform deploys three commits of its private repository, of which the last fails. The tenant deploys the same commits,
 * each a little earlier or later, so that it sometimes queries first and sometimes finds results in the cache.
 */
export async function playShared({ word, tenant, platform = platformSpec, onSecret }: SharedStory): Promise<SharedCluster> {
  const cluster: SharedCluster = new SharedCluster({
    word,
    grants: tenant?.grants ?? [],
    secret: (reference, send) => {
      onSecret?.(reference, send);
      return secretOf(reference, word);
    },
    receive: (request, send) => receive(request, { send, tenant, cluster }),
  });
  const { fleet } = cluster.addFleet(platformNamespace, cluster.git);
  cluster.notify({ namespace: "", name: "all" }, platform);
  cluster.notify({ namespace: platformNamespace, name: "log" }, platformLog);
  fleet.addCluster({ name: word });
  for (const [round, sha] of shas.entries()) {
    cluster.at(20_000 + round * roundMs, () => {
      cluster.git.setHead("main", sha);
      const repository = { host: "github.com", owner: "acme", name: "shop" };
      if (round === 0) fleet.addGitRepo({ name: "shop-prod", repo, pollingIntervalMs });
      else fleet.webhook("shop-prod", sha);
      if (round === 1) cluster.engine.feed({ kind: "pushed", repository, commits: [cluster.repository.nodeOf(sha)] });
    });
  }
  if (tenant !== null) addTenant(cluster, { tenant, word });
  await cluster.run(shas.length * roundMs + 360_000);
  return cluster;
}

/** The tenant has two GitRepos: one that is pinned, and one that looks like another stage of the platform's app. */
function addTenant(cluster: SharedCluster, { tenant, word }: { tenant: Tenant; word: PrivateWord }): void {
  const namespace = tenantNamespace;
  const git = gitWith("the tenant's error");
  const refuse = () => {
    throw new Error("authentication required");
  };
  const { fleet, objects } = cluster.addFleet(namespace, tenant.canClone ? git : { head: refuse, tree: () => null });
  const overrides: Record<string, object> = layouts[tenant.layout ?? "sameName"](tenant.spec);
  // Each spec is passed as already saved. A new spec that leaves a destination incomplete would be rejected, and would test
  // nothing.
  for (const [name, spec] of Object.entries(overrides))
    cluster.notify({ namespace, name }, tenant.isEditedBadly === true ? { timing: { settle: "soon" } } : spec, spec);
  if (tenant.newOverride !== undefined)
    cluster.notify({ namespace, name: "new" }, { ...overriding, ...both, ...tenant.newOverride });
  cluster.notify({ namespace, name: "log" }, tenantLog);
  fleet.addCluster({ namespace, name: "t1" });
  const common = { namespace, repo: tenant.repo, pollingIntervalMs };
  for (const [round, revision] of shas.entries()) {
    cluster.at(1_000 + round * (roundMs + 30_000), () => {
      git.setHead("dev", revision);
      if (round > 0) return fleet.setRevision("pinned", revision);
      fleet.addGitRepo({ ...common, name: "pinned", revision });
      fleet.addGitRepo({ ...common, name: "joined", branch: "dev" });
    });
  }
  if (!tenant.imitates) return;
  const labels = {
    "fleet.cattle.io/repo-name": "shop-prod",
    "fleet.cattle.io/bundle-namespace": platformNamespace,
    "fleet.cattle.io/bundle-name": "shop-prod-web",
    "fleet.cattle.io/cluster-namespace": platformNamespace,
    "fleet.cattle.io/cluster": word,
    "fleet.cattle.io/commit": shas[1],
  };
  const spec = { deploymentID: "s-never:applied", stagedDeploymentID: "s-never:applied" };
  cluster.at(roundMs, () => objects.put("BundleDeployment", { namespace, name: "shop-prod-web", labels, spec }));
}

const accepted: HttpResponse = { status: 200, headers: {}, body: '{"ok": true, "id": "1"}' };

function receive(
  request: HttpRequest,
  { send, tenant, cluster }: { send: Send; tenant: Tenant | null; cluster: SharedCluster },
): { readonly seen: unknown; readonly answer: Promise<HttpResponse> } {
  const answer = Promise.resolve(accepted);
  if (tenant === null || send.message.gitRepo.namespace !== tenantNamespace) return { seen: request, answer };
  // The platform sends this one to its own receiver, with its own secrets. The tenant may still read it in a chat.
  if (isAsPlatformWrote(send, tenant.spec)) return { seen: request.body, answer };
  // The tenant's log must show all data that the tenant receives, so its requests are never rejected.
  if (tenant.answer === 204 || send.rule.destination === "log") return { seen: request, answer };
  if (tenant.answer !== "none")
    return { seen: request, answer: Promise.resolve({ status: tenant.answer, headers: { "retry-after": "600" }, body: "" }) };
  const timedOut = new HttpError("TimedOut", { message: "no answer", mayHaveArrived: true });
  const { clock } = cluster;
  return {
    seen: request,
    answer: new Promise((_, reject) => clock.wakeAt(clock.now() + request.timeoutMs, () => reject(timedOut))),
  };
}

/**
 * The fields with which a tenant chooses when a message is sent. A change to any other field, including a future one, makes the
 * request the tenant's own.
 */
const fieldsOfWhen = new Set(["name", "events", "when", "suspend", "unchanged", "untargeted", "order"]);

function isAsPlatformWrote({ rule }: Send, { destinations, targets = [] }: DrawnSpec): boolean {
  const ofTarget = targets.find((it) => it.name === rule.target)?.destinations ?? [];
  const written = [...destinations, ...ofTarget].filter((it) => it.name === rule.destination);
  const inherited = platformSpec.destinations.find((it) => it.name === rule.destination);
  const others = written.map((it) => Object.fromEntries(Object.entries(it).filter(([field]) => !fieldsOfWhen.has(field))));
  return rule.notification.kind === "ClusterNotification" && others.every((it) => repeats(it, inherited));
}

/** True if every value in `written` equals the value at the same path in `inherited`. */
function repeats(written: unknown, inherited: unknown): boolean {
  if (typeof written !== "object" || written === null || typeof inherited !== "object" || inherited === null)
    return written === inherited;
  return Object.entries(written).every(([field, value]) => repeats(value, Reflect.get(inherited, field)));
}

const authority = createAuthority("shared");
const certified = new Map(["amber", "jade", tenantNamespace].map((it) => [it, authority.issue(it)]));

/** A usable value for the field after which the Secret is named. */
function secretOf({ namespace, name, key }: SecretReference, word: PrivateWord): string {
  const own = namespace === tenantNamespace ? tenantNamespace : word;
  if (name.startsWith("url")) return `https://pager.example.com/${own}`;
  if (name.startsWith("ca")) return authority.certificate;
  if (name.startsWith("clientcert")) return certified.get(own)?.[key === "tls.key" ? "key" : "certificate"] ?? "";
  return `whsec_${btoa(own.padEnd(24, "."))}`;
}
