// The plain data that the agreement check reads. The types are declared here, so that a change to the product's types cannot
// affect them.

export type Question = "name" | "stage" | "version" | "health" | "cause" | "change";
export type Finding = readonly [Question, string];

/** What is wrong with an app on one cluster. If there are several problems, the first in this list counts. */
export type Trouble = "refused" | "unready" | "deleted" | "edited";

export interface Place {
  readonly namespace: string;
  readonly gitRepo: string;
  readonly target: string;
}

/** One bundle on one target, as it really is in the simulated world. */
export interface TrueApp extends Place {
  readonly bundle: string;
  readonly clusters: readonly string[];
  readonly isRemoved: boolean;
  /** By cluster. Healthy clusters are omitted. */
  readonly troubles: Readonly<Record<string, Trouble>>;
  /** True if Fleet's Job cannot read the newest commit. */
  readonly jobFails: boolean;
  /** True if that Job has not written its Bundle. */
  readonly isBehind: boolean;
  /** When a commit or a manual edit last changed it. */
  readonly changedMs: number;
  /** The pull request that last changed it here. */
  readonly lastChange?: {
    readonly number: number;
    /** Its content cannot run. */
    readonly isBroken: boolean;
    /** It undoes a change that may have arrived in the same poll. */
    readonly isUndoing: boolean;
    /** The failing Job blocks it. */
    readonly isHeld: boolean;
  };
}

/** What was reported to one pull request about one place. */
export interface Reported extends Place {
  readonly number: number;
  /** The bundles that it changed there. */
  readonly bundles: readonly string[];
  /** The bundles whose folders it made unreadable. */
  readonly unreadable: readonly string[];
  /** The bundles that did not get its change because a Job fails. */
  readonly heldBack: readonly string[];
  /** The Markdown of its comment, which is edited in place; "" if it has none. */
  readonly comment: string;
  /** Absent unless the statuses have `scope: apps`. */
  readonly status?: { readonly state: string; readonly description: string } | undefined;
}

export interface LoggedEvent {
  readonly type: string;
  readonly timestamp: string;
  readonly data: {
    readonly summary: string;
    readonly pullRequests: readonly { readonly number: number }[];
    readonly stage?: string;
    readonly gitRepo: { readonly namespace: string; readonly name: string };
    readonly target: { readonly name: string };
    readonly apps: readonly { readonly name: string; readonly bundle: string }[];
    readonly rollout: { readonly clusters: { readonly failedNames: readonly string[] } };
  };
}

/** `of` is absent if the version is shown without a chart or image name. */
export interface OwnVersion {
  readonly version: string;
  readonly of?: string | undefined;
}

export interface ListedVersion {
  readonly kind: string;
  readonly name: string;
  readonly version: string;
  readonly isSetInValues?: boolean;
}

export interface BoardStage {
  readonly name: string;
  /** NAMESPACE/GITREPO. */
  readonly app: string;
  readonly target: string;
  /** Absent for a GitRepo's only bundle. */
  readonly bundle?: string;
  readonly state: string;
  readonly ownVersion?: OwnVersion;
  /** Set while a change has not reached every cluster. The cell then begins with `deployed`. */
  readonly pending?: { readonly deployed?: OwnVersion };
  readonly current: {
    readonly cause: string;
    readonly causeFields?: { readonly error: string };
    readonly versions?: readonly ListedVersion[];
  };
  readonly running?: { readonly versions?: readonly ListedVersion[] };
}

export interface JsonStage extends Place {
  readonly name: string;
  readonly current: { readonly state: string; readonly cause: string; readonly clusters: { readonly failed: number } };
  readonly bundles?: readonly (JsonStage & { readonly app: string; readonly bundle: string })[] | null;
}

/** A world in a steady state, and everything that Signalman reports about it. */
export interface Outputs {
  readonly truths: readonly TrueApp[];
  readonly reported: readonly Reported[];
  /** In the order of their arrival. */
  readonly events: readonly LoggedEvent[];
  /** The pull requests whose authors the chat can mention, and whether it has. Empty without a chat. */
  readonly mentions: readonly { readonly number: number; readonly isMentioned: boolean }[];
  /** Set if the git host has been down. An event may then have been sent without its pull requests. */
  readonly hadHostOutage?: boolean;
  /** The text of `status` without `-o wide`. */
  readonly statusText: string;
  readonly statusJson: { readonly apps: readonly { readonly name: string; readonly stages: readonly JsonStage[] }[] };
  readonly board: readonly { readonly name: string; readonly stages: readonly BoardStage[] }[];
}

/**
 * An app as the board shows it. The other outputs are compared with this, and its health is compared with the simulated world.
 */
export interface Described {
  readonly truth: TrueApp;
  readonly name: string;
  /** "" if the board names clusters instead. */
  readonly stage: string;
  readonly cell: BoardStage;
}

export function isSamePlace(one: Place, other: Place): boolean {
  return one.namespace === other.namespace && one.gitRepo === other.gitRepo && one.target === other.target;
}
