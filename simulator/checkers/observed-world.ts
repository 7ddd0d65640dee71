import type { Ledger } from "../simulation/ledger.ts";
import type { NotificationOfWorld } from "../simulation/notification-of-world.ts";
import type { QuestionTimeline } from "../simulation/question-timeline.ts";
import type { Given } from "../simulation/shards-of.ts";
import type { SimulatedGitHub } from "../simulation/simulated-github.ts";
import type { TruthTimeline } from "../simulation/truth-timeline.ts";
import type { WantedTimeline } from "../simulation/wanted-timeline.ts";
import type { GitRepoOfWorld } from "../simulation/world-setting.ts";
import type { Fleet } from "../world/fleet.ts";

export type ObservedNotification = Pick<
  NotificationOfWorld,
  "name" | "isThere" | "isChanged" | "selects" | "forms" | "webhooks" | "maxHoldMs" | "silencesOf" | "orderAtFirst"
>;

/**
 * The checkers' input: received messages, GitHub's state, stored Deliveries and the true state of the clusters. It comes from a
 * simulated world or from real processes (test/e2e/chaos).
 */
export interface ObservedWorld {
  readonly nowMs: number;
  readonly ledger: Pick<Ledger, "of">;
  readonly gitHub: Pick<SimulatedGitHub, "latestStatuses" | "made" | "comments" | "trespasses">;
  /** The clusters as they are at the end. */
  readonly fleet: Pick<Fleet, "clusterNames" | "isHeldBack" | "holds" | "hasCloned">;
  /** The target of each cluster that is in one. */
  readonly stages: ReadonlyMap<string, string>;
  readonly truth: Pick<TruthTimeline, "wasTrue" | "targetSinceMs">;
  readonly wanted: Pick<WantedTimeline, "ever" | "of" | "wasWanted" | "haveSameRef">;
  readonly questions: Pick<QuestionTimeline, "wasUnknowable">;
  readonly gitRepos: readonly GitRepoOfWorld[];
  find(name: string): GitRepoOfWorld;
  readonly objects: { uidOf(gitRepo: string): string };
  /** The Notification also has check runs, deployments and repository dispatches. */
  readonly marksMore: boolean;
  /** The Notification has targets, and clusters join, leave and move between them. */
  readonly isDivided: boolean;
  /** The Notification has the README's settings, so its status is about the apps that a commit changed. */
  readonly isByApp: boolean;
  /** Each shard writes its own comments. */
  readonly shards: readonly unknown[];
  /** GitRepos that changed their shard, by name. */
  readonly given: ReadonlyMap<string, Given>;
  /** The GitRepos of a repository also share a group status. */
  readonly isGrouped: boolean;
  /** `notification` selects every GitRepo. `team`, if it exists, selects some. */
  readonly notification: ObservedNotification;
  readonly team: ObservedNotification | null;
  /** True if a GitRepo or `notification` was created, deleted or suspended after the start. */
  readonly isDisturbed: boolean;
  /** How often Fleet polls a branch's head. */
  readonly pollingIntervalMs: number;
  /** The maximum difference between a process's clock and the world's clock. */
  readonly skewMs: number;
  /** The maximum age of the data behind a message. */
  readonly staleMaxMs: number;
  /** The time until Fleet's agent notices that a resource is unhealthy or was changed by hand. */
  readonly unseenMs: number;
}
