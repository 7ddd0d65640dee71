import type { EventType } from "../notification/rule.ts";
import type { Failure } from "../verdict/failures/failure.ts";
import type { RolloutKey } from "../verdict/rollout.ts";
import { messageTextMax, toMessageGitRepo } from "./compose.ts";
import { shortenError } from "./errors/error-text.ts";
import type { Message, MessageCluster, MessageGitRepo } from "./message.ts";
import type { Stage } from "../verdict/stage.ts";
import { unknownCommit } from "../verdict/empty-values.ts";

/** The content of a message that is not about a rollout, but about a GitRepo itself, a bundle on a cluster, or a cluster. */
export interface EventContent {
  readonly event: EventType;
  readonly target: string;
  /** null if the event is not about a GitRepo. */
  readonly gitRepo: MessageGitRepo | null;
  /** null if there is no rollout (yet). */
  readonly key: RolloutKey | null;
  readonly startedMs: number;
  readonly stages?: readonly Stage[] | undefined;
  readonly cluster?: MessageCluster;
  readonly bundle?: { readonly namespace: string; readonly name: string };
  /** Fleet's message about the failure or drift; "" if there is none. */
  readonly failure: string;
}

const noGitRepo = { uid: "", namespace: "", name: "", repo: "", branch: "", revision: "" };
const noClusters = { total: 0, ready: 0, failed: 0, offline: 0, paused: 0, updating: 0 };

/** Builds the message. Fields that do not apply are empty or 0. `id` and `sequence` are set when it is first in its queue. */
export function composeEventMessage(content: EventContent, now: number): Message {
  const gitRepo = toMessageGitRepo(content.gitRepo ?? noGitRepo);
  const failure = shortenError(content.failure, messageTextMax);
  return {
    id: "",
    sequence: 0,
    event: content.event,
    epoch: 0,
    commit: content.key?.commit ?? "",
    previousCommit: "",
    relation: "same",
    rolledBackTo: "",
    rolledBackFrom: "",
    createdMs: now,
    gitRepo,
    target: content.target,
    ...(content.stages?.length && { stages: content.stages }),
    ...(content.cluster !== undefined && { cluster: content.cluster }),
    ...(content.bundle !== undefined && { bundle: content.bundle }),
    rollout: {
      key: content.key ?? { gitRepoUid: gitRepo.uid, commit: unknownCommit, generation: 0, forceSyncGeneration: 0 },
      phase: getEventPhase(content.event),
      applied: content.bundle !== undefined,
      confirming: false,
      changed: content.bundle !== undefined,
      clusters: { ...noClusters, offlineNames: [], pausedNames: [], failedNames: [], updatingNames: [] },
      bundles: 0,
      startedMs: content.startedMs,
      failure: isFailureEvent(content.event) ? buildFailure(content, failure) : null,
      waitingFor: [],
    },
    pullRequests: [],
    commitResults: [],
  };
}

function getEventPhase(event: EventType): Message["rollout"]["phase"] {
  if (event.endsWith("Removed")) return "removed";
  if (isFailureEvent(event)) return "failed";
  return event === "BundleDeployed" ? "ready" : "deploying";
}

function isFailureEvent(event: EventType): boolean {
  return event === "BundleFailed" || event === "BundleDrifted" || isRepositoryFailure(event);
}

/** True for the events that report that Fleet is not getting commits from the repository. */
function isRepositoryFailure(event: EventType): boolean {
  return event === "GitRepoUnreadable" || event === "GitRepoBehind";
}

function buildFailure({ event, cluster, bundle }: EventContent, message: string): Failure {
  if (isRepositoryFailure(event)) return { kind: "repository", message, clusters: [] };
  return { kind: "bundle", message, clusters: [{ cluster: cluster?.name ?? "", bundle: bundle?.name ?? "", message }] };
}
