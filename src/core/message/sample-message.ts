import type { AppIdentity } from "../app/app-resolver.ts";
import type { EventType } from "../notification/rule.ts";
import type { RolloutChanges } from "../verdict/bundles/bundle-changes.ts";
import type { ClusterCounts } from "../verdict/rollout.ts";
import { type AppEvent, isAppEvent } from "../event-schema/event-types.ts";
import { type AppUpdate, buildAlertKey } from "./app-update.ts";
import type { Message, MessageRollout } from "./message.ts";

const commit = "4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f";
const olderCommit = "1d0c3e2f4a6b8c0d2e4f6a8b0c2d4e6f8a0b2c4d";
const startedMs = Date.UTC(2026, 10, 23, 12, 0, 0);

const allReady: ClusterCounts = {
  total: 40,
  ready: 40,
  failed: 0,
  offline: 0,
  paused: 0,
  updating: 0,
  offlineNames: [],
  pausedNames: [],
  failedNames: [],
  updatingNames: [],
};

const sampleError =
  'cannot patch "web" with kind Deployment: Deployment.apps "web" is invalid: spec.selector: field is immutable';

const createSampleFailure = (bundle: string): NonNullable<MessageRollout["failure"]> => ({
  kind: "cluster",
  message: sampleError,
  clusters: ["c1", "c7"].map((cluster) => ({ cluster, bundle, message: sampleError })),
});

const createSampleChanges = (bundle: string): RolloutChanges => ({
  added: [],
  changed: [
    {
      name: bundle,
      chartVersion: { before: "1.4.0", after: "1.5.0" },
      images: [{ name: "ghcr.io/acme/web", before: "2.4.0", after: "2.4.1" }],
      sources: [
        { name: "web", before: "6e1b8d0a3c5f7e9b2d4a6c8e0f1b3d5a7c9e2f4b", after: "c83a5f1e7b9d0c2a4e6f8b1d3c5a7e9f0b2d4c6a" },
      ],
    },
  ],
  removed: [],
  addedCount: 0,
  changedCount: 1,
  removedCount: 0,
});

/** The events that are sent after Fleet has applied a rollout, and so include its changes. */
const eventsWithChanges = new Set<EventType>(["GitRepoWaiting", "GitRepoReady", "GitRepoFailed", "GitRepoDegraded"]);

export const sampleApp: AppIdentity = { bundle: "shop-web", name: "web", namespace: "shop", labels: { team: "shop" } };

/** Overrides for the sample. Omitted counts keep the sample's values. */
export interface SampleOverrides extends Partial<Omit<Message, "rollout">> {
  readonly rollout?: Partial<Omit<MessageRollout, "clusters">> & { readonly clusters?: Partial<ClusterCounts> };
}

/**
 * A sample message of an event type, for a GitRepo on 40 clusters. Used to test templates, in the docs, and by `render` if no
 * GitRepo is named.
 */
export function createSampleMessage(event: EventType, overrides: SampleOverrides = {}, app = sampleApp): Message {
  if (isAppEvent(event)) return createSampleAppMessage(event, overrides, app);
  const { rollout: rolloutOverrides = {}, ...messageOverrides } = overrides;
  const sampled = {
    ...createSampleRollout(event, app.bundle),
    ...(eventsWithChanges.has(event) && { changes: createSampleChanges(app.bundle) }),
  };
  const isRolloutEvent = eventsWithChanges.has(event) || event === "GitRepoDeploying" || event === "GitRepoRolledBack";
  return {
    id: "msg_0aZ3kQp7vXn1sYbR2cTdUe4fGhJ",
    sequence: 1_795_435_207,
    event,
    epoch: 1,
    commit,
    previousCommit: olderCommit,
    ...(isRolloutEvent && { lastDeployedCommit: olderCommit }),
    relation: "ahead",
    rolledBackTo: "",
    rolledBackFrom: "",
    createdMs: startedMs + 60_000,
    gitRepo: {
      uid: "5c6f0f4e-8f6e-4a55-9d6e-0d2f4f0b7c11",
      namespace: "fleet-default",
      name: "shop",
      repo: "https://github.com/acme/shop.git",
      branch: "main",
      revision: "",
      labels: { team: "shop" },
      app: { name: "shop" },
    },
    target: "",
    ...(eventsWithChanges.has(event) && {
      apps: { commit, listed: [{ name: app.name, bundle: app.bundle, before: "2.4.0", version: "2.4.1" }] },
    }),
    pullRequests: [
      {
        number: 12,
        mergeCommit: commit,
        headSha: "9b7d5e3c1a0f8e6d4c2b0a9f8e7d6c5b4a3f2e1d",
        title: "Raise the memory limit",
        url: "https://github.com/acme/shop/pull/12",
        author: "ada",
      },
    ],
    commitText: { author: "Ada Lovelace", firstLine: "Raise the memory limit (#12)" },
    commitResults: [],
    ...getEventSpecificFields(event, app.bundle),
    ...messageOverrides,
    rollout: { ...sampled, ...rolloutOverrides, clusters: { ...sampled.clusters, ...rolloutOverrides.clusters } },
  };
}

/** The fields in which an event's sample differs from the sample of an ordinary rollout. */
function getEventSpecificFields(event: EventType, bundle: string): Partial<Message> {
  const withoutGit = { pullRequests: [], commitText: { author: "", firstLine: "" } };
  const cluster = { namespace: "fleet-default", name: "c7" };
  if (event === "GitRepoRolledBack") return { previousCommit: commit, relation: "behind", rolledBackTo: olderCommit };
  if (event === "GitRepoBehind") return { ...withoutGit, relation: "unknownEver" };
  if (event === "GitRepoCaughtUp") return { ...withoutGit, previousCommit: "", relation: "same", endsFailure: true };
  if (event.startsWith("Bundle")) return { cluster, bundle: { namespace: "fleet-default", name: bundle } };
  if (event.startsWith("Cluster")) {
    const withApps = { ...cluster, apps: ["cart", "web"], appCount: 2 };
    const gitRepo = { uid: "", namespace: "", name: "", repo: "", branch: "", revision: "" };
    return { ...withoutGit, commit: "", previousCommit: "", relation: "same", gitRepo, cluster: withApps };
  }
  return {};
}

/** For each app event, the GitRepo event whose sample serves as the basis. */
const baseEvents = {
  AppDeploying: "GitRepoDeploying",
  AppWaiting: "GitRepoWaiting",
  AppDeployed: "GitRepoReady",
  AppRolledBack: "GitRepoReady",
  AppFailed: "GitRepoFailed",
  AppRecovered: "GitRepoReady",
  AppRemoved: "GitRepoRemoved",
  AppWarning: "GitRepoWaiting",
} as const satisfies Record<AppEvent, EventType>;

const sampleDetails: Partial<Record<AppEvent, Partial<AppUpdate>>> = {
  AppFailed: { harm: "down" },
  AppRecovered: { harm: "down" },
  AppRemoved: { harm: "down", removal: "uninstalled" },
  AppWarning: { podFault: "crash" },
};

const crashMessage = "web crashes: exit code 1, 2 restarts (seen on c1)";
const crashReason = { code: "NotReady", cluster: "c1", message: crashMessage, sinceMs: startedMs } as const;

function createSampleAppMessage(event: AppEvent, overrides: SampleOverrides, app: AppIdentity): Message {
  const base = createSampleMessage(baseEvents[event], overrides, app);
  const { gitRepo, target, rollout } = base;

  const { name, bundle, stage } = app;
  const alertKey = buildAlertKey({ gitRepoNamespace: gitRepo.namespace, gitRepoName: gitRepo.name, target }, bundle);
  return {
    ...base,
    event,
    apps: { commit, listed: [{ ...base.apps?.listed[0], name, bundle }], ...(stage && { stage }) },
    appUpdate: { alertKey, listed: [app], count: 1, pushes: [], ...sampleDetails[event] },
    ...((event === "AppRecovered" || event === "AppRemoved") && { endsFailure: true }),
    ...(event === "AppRolledBack" && { commit: olderCommit, previousCommit: commit, rolledBackFrom: commit, relation: "behind" }),
    ...overrides,
    rollout: event === "AppWarning" ? { ...rollout, waitingFor: [{ ...crashReason, bundle }] } : rollout,
  };
}

function createSampleRollout(event: Exclude<EventType, AppEvent>, bundle: string): MessageRollout {
  const failure = createSampleFailure(bundle);
  const rollout: MessageRollout = {
    key: { gitRepoUid: "5c6f0f4e-8f6e-4a55-9d6e-0d2f4f0b7c11", commit, generation: 3, forceSyncGeneration: 0 },
    phase: "ready",
    applied: true,
    confirming: false,
    changed: true,
    clusters: allReady,
    bundles: 2,
    startedMs,
    failure: null,
    waitingFor: [],
  };
  switch (event) {
    case "GitRepoReady":
    case "GitRepoRolledBack":
    case "BundleDeployed":
    case "BundleDrifted":
    case "ClusterOffline":
    case "ClusterOnline":
    case "ClusterRemoved":
    case "GitRepoReadable":
    case "GitRepoCaughtUp":
      return rollout;
    case "GitRepoBehind": {
      const message = "it is still on 1d0c3e2; check Fleet's webhook and its gitjob controller";
      return { ...rollout, phase: "failed", failure: { kind: "repository", message, clusters: [] } };
    }
    case "GitRepoUnreadable": {
      const message = "authentication required: Repository not found.";
      return { ...rollout, phase: "failed", failure: { kind: "repository", message, clusters: [] } };
    }
    case "BundleFailed":
      return { ...rollout, phase: "failed", failure };
    case "BundleRemoved":
    case "GitRepoRemoved":
      return { ...rollout, phase: "removed" };
    case "GitRepoFailed":
    case "GitRepoDegraded":
      return { ...rollout, phase: "failed", failure, clusters: { ...allReady, ready: 38, failed: 2, failedNames: ["c1", "c7"] } };
    case "GitRepoAdded":
      return { ...rollout, phase: "deploying", applied: false, clusters: { ...allReady, ready: 0, updating: 40 } };
    case "GitRepoDeploying":
    case "GitRepoWaiting":
      return {
        ...rollout,
        phase: "deploying",
        clusters: {
          ...allReady,
          ready: 31,
          updating: 7,
          offline: 2,
          offlineNames: ["c7", "c9"],
          updatingNames: ["c1", "c2", "c3"],
        },
        waitingFor: [{ code: "WaitApplied", bundle, cluster: "c1", message: "", sinceMs: startedMs }],
      };
  }
}
