import type { EventType } from "../notification/rule.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import type { Failure, RolloutKey } from "../rollout/rollout.ts";
import { cut } from "../template/cut.ts";
import { toldMetadata } from "./compose.ts";
import { shortenError } from "./error-text.ts";
import type { Message, MessageCluster } from "./message.ts";

/** The content of a message that is not about a rollout, but about a GitRepo itself, a bundle on a cluster, or a cluster. */
export interface NewsSaying {
  readonly event: EventType;
  readonly target: string;
  /** null if the event is not about a GitRepo. */
  readonly gitRepo:
    | (Pick<GitRepoRecord, "uid" | "namespace" | "name" | "repo" | "branch" | "revision"> &
        Partial<Pick<GitRepoRecord, "labels" | "annotations">>)
    | null;
  /** null if there is no rollout (yet). */
  readonly key: RolloutKey | null;
  readonly startedMs: number;
  readonly cluster?: MessageCluster;
  readonly bundle?: { readonly namespace: string; readonly name: string };
  /** Fleet's message about the failure or drift; "" if there is none. */
  readonly failure: string;
}

const messageTextMax = 400;
const noGitRepo = { uid: "", namespace: "", name: "", repo: "", branch: "", revision: "" };
const noClusters = { total: 0, ready: 0, failed: 0, offline: 0, paused: 0, updating: 0 };

/** Builds the message. Fields that do not apply are empty or 0. `id` and `sequence` are set when it is first in its queue. */
export function composeNews(saying: NewsSaying, now: number): Message {
  const { uid, namespace, name, repo, branch, revision } = saying.gitRepo ?? noGitRepo;
  const text = (it: string) => cut(it, messageTextMax);
  const failure = shortenError(saying.failure, messageTextMax);
  const isUnreadable = saying.event === "GitRepoUnreadable";
  const hasFailed = saying.event === "BundleFailed" || saying.event === "BundleDrifted" || isUnreadable;
  return {
    id: "",
    sequence: 0,
    event: saying.event,
    epoch: 0,
    commit: saying.key?.commit ?? "",
    previousCommit: "",
    relation: "same",
    rolledBackTo: "",
    rolledBackFrom: "",
    createdMs: now,
    gitRepo: {
      uid,
      namespace,
      name,
      repo: text(repo),
      branch: text(branch),
      revision: text(revision),
      ...toldMetadata(saying.gitRepo ?? {}),
    },
    target: saying.target,
    ...(saying.cluster !== undefined && { cluster: saying.cluster }),
    ...(saying.bundle !== undefined && { bundle: saying.bundle }),
    rollout: {
      key: saying.key ?? { gitRepoUid: uid, commit: "", generation: 0, forceSyncGeneration: 0 },
      phase:
        saying.event === "GitRepoRemoved"
          ? "removed"
          : hasFailed
            ? "failed"
            : saying.event === "BundleDeployed"
              ? "ready"
              : "deploying",
      applied: saying.bundle !== undefined,
      confirming: false,
      changed: saying.bundle !== undefined,
      clusters: { ...noClusters, offlineNames: [], pausedNames: [], failedNames: [], updatingNames: [] },
      bundles: 0,
      startedMs: saying.startedMs,
      failure: hasFailed ? failureOf(saying, failure) : null,
      waitingFor: [],
    },
    pullRequests: [],
    fates: [],
  };
}

function failureOf({ event, cluster, bundle }: NewsSaying, message: string): Failure {
  if (event === "GitRepoUnreadable") return { kind: "repository", message, clusters: [] };
  return { kind: "bundle", message, clusters: [{ cluster: cluster?.name ?? "", bundle: bundle?.name ?? "", message }] };
}
