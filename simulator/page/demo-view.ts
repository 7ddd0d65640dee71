import type { SlackText } from "../story/slack-message.ts";

/**
 * The whole content of the demo's page, as one JSON text: made by `observe-demo.ts`, sent as server-sent events, drawn by
 * `browser/`. Times are milliseconds since the demo began. Each list is bounded by the code that makes it.
 */
export interface DemoView {
  readonly atMs: number;
  /** The story's current step; null after the story has ended or the user has taken over. */
  readonly step: string | null;
  /** The address of `signalman board`, which reads the simulated cluster. */
  readonly boardUrl: string;
  /** The commits of the default branch, newest first, including those that a force-push removed. */
  readonly commits: readonly CommitView[];
  readonly fleet: FleetView;
  readonly clusters: readonly ClusterView[];
  /** Newest first. */
  readonly pullRequests: readonly PullRequestView[];
  /** The messages that Slack has received, oldest first. */
  readonly chat: readonly ChatMessageView[];
  /** Newest first. */
  readonly webhooks: readonly WebhookView[];
  /** Newest first. */
  readonly words: readonly WordView[];
  readonly promises: PromisesView;
  readonly world: WorldView;
}

export interface CommitView {
  readonly sha: string;
  readonly subject: string;
  readonly atMs: number;
  readonly pullRequest: number | null;
  readonly isHead: boolean;
  /** False if a force-push took it off the branch. */
  readonly isOnBranch: boolean;
  readonly status: StatusView | null;
  readonly gate: StatusView | null;
}

export interface StatusView {
  readonly context: string;
  readonly state: "error" | "failure" | "pending" | "success";
  readonly description: string;
}

export interface FleetView {
  /** The commit in the GitRepo's status; "" until there is one. */
  readonly commit: string;
  readonly isReady: boolean;
  /** Set by a rollback; "" if Fleet follows the branch. */
  readonly pinnedTo: string;
}

export interface ClusterView {
  readonly name: string;
  readonly stage: string;
  /** "unhealthy": a resource is not ready, or differs from its manifest. */
  readonly state: "offline" | "unhealthy" | "behind" | "healthy";
  /** The apps whose content on this cluster differs from the commit that Fleet shows. */
  readonly behind: readonly string[];
  /** What really runs there, such as "web 2.4.1". */
  readonly apps: readonly string[];
}

export interface PullRequestView {
  readonly number: number;
  readonly title: string;
  readonly author: string;
  readonly mergeCommitSha: string | null;
  /** The status of the merge commit. The head commit gets only outcomes, so a rollout's progress shows only here. */
  readonly mergeStatus: StatusView | null;
  /** The statuses of the head commit. */
  readonly statuses: readonly StatusView[];
  readonly comments: readonly CommentView[];
}

export interface ChatMessageView {
  readonly atMs: number;
  readonly texts: readonly SlackText[];
}

export interface CommentView {
  readonly author: string;
  readonly isEdited: boolean;
  readonly atMs: number;
  readonly body: readonly MarkdownNode[];
}

/** An element that the page builds from a comment's Markdown. It is never HTML text. */
export type MarkdownNode =
  | string
  | { readonly tag: MarkdownTag; readonly href?: string; readonly children: readonly MarkdownNode[] };
export type MarkdownTag =
  | ("h3" | "h4" | "p" | "ul" | "ol" | "li" | "blockquote" | "hr" | "br" | "strong" | "em" | "del" | "code" | "pre")
  | ("table" | "thead" | "tbody" | "tr" | "th" | "td" | "details" | "summary" | "sub" | "a");

export interface WebhookView {
  readonly id: string;
  readonly atMs: number;
  /** 0 if there was no response. */
  readonly status: number;
  readonly type: string;
  readonly sequence: number;
  readonly summary: string;
  readonly body: string;
}

/** Two reports on the same commit: that of a naive reader of `Ready`, and Signalman's. */
export interface WordView {
  readonly commit: string;
  readonly subject: string;
  readonly naive: SaidView;
  /** null until Signalman has reported the commit's outcome. */
  readonly signalman: (SaidView & StatusView) | null;
}

export interface SaidView {
  readonly atMs: number;
  /** How many clusters ran the commit at that moment. */
  readonly held: number;
  /** Whether the clusters' true state confirmed a success at that time. */
  readonly isBorneOut: boolean;
}

export interface PromisesView {
  readonly clusterCount: number;
  /** How often "deployed" was reported, and how often that was wrong. */
  readonly naive: { readonly said: number; readonly wrong: number };
  readonly signalman: { readonly said: number; readonly wrong: number };
  /** The newest commit that was overtaken by a newer one. */
  readonly overtaken: OvertakenView | null;
  /** `waiting` counts the webhooks that the receiver has rejected, and not accepted since. */
  readonly delivered: { readonly count: number; readonly waiting: number; readonly twice: number; readonly outOfOrder: number };
  readonly crashes: readonly CrashView[];
}

/** A commit that a newer one overtook before it reached all clusters. Signalman never announced it separately. */
export interface OvertakenView {
  readonly commit: string;
  readonly subject: string;
  readonly description: string;
}

export interface CrashView {
  readonly atMs: number;
  readonly pid: number;
  readonly upMs: number | null;
  /** How many messages were pending at the crash. */
  readonly owed: number;
  /** The pending messages that have arrived since. */
  readonly survivors: readonly { readonly text: string; readonly atMs: number }[];
}

export interface WorldView {
  readonly isGitHubUp: boolean;
  readonly isReceiverUp: boolean;
  /** The bundle in the branch's head cannot be applied. */
  readonly isBroken: boolean;
  /** Signalman's process; 0 while there is none. */
  readonly pid: number;
  /** `signalman explain`, as it would be printed now. */
  readonly explanation: string;
}
