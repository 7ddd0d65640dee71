import type { AppName } from "../../fleet/record.ts";
import type { PullRequest } from "../../git/relation.ts";
import type { MovedFolder } from "../../pull-requests/folders.ts";
import type { EntryState, EntryFailure, EntryWait } from "../../pull-requests/entry-state.ts";
import type { RolloutChanges } from "../../verdict/bundles/bundle-changes.ts";
import type { NamedApp, NamedApps } from "../../verdict/bundles/named-apps.ts";
import type { Failure, Remedy, PodFailureKind } from "../../verdict/rollout.ts";
import type { CommentData } from "../../event-schema/event-data.ts";
import { stripPreviousVersion, stripAppVersion } from "../sentences/app-text.ts";
import type { MessageRollout } from "../message.ts";
import type { PreexistingFailureInfo } from "../sentences/preexisting-failure.ts";
import { type Sentence, toStoredWait, toWaitSentence } from "../sentences/sentence.ts";
import { limits } from "../../limits.ts";
import { serializeCause } from "../../released/cause.ts";
import type { UnconfirmedReason } from "../../pull-requests/unconfirmed.ts";

/** One row of a pull request's comment: the state of that pull request in one stream (GitRepo × target). */
export interface CommentRow {
  /** `namespace/name`. */
  readonly gitRepo: string;
  /** "" for the unnamed target. */
  readonly target: string;
  readonly state: CommentData["rows"][number]["state"];
  readonly detail?: RowDetail | undefined;
  /** Set if the commit was deployed, and its live resources were changed afterwards. It chooses the label of a "failed" row. */
  readonly isDrift?: true | undefined;
  /** The commit that Fleet deployed, or tries to deploy. It contains this pull request. */
  readonly commit: string;
  /** Set if `state` is "rolledBack" or "rewritten": the commit that runs now. */
  readonly rolledBackTo: string;
  /** Chooses the words for the state "rewritten": set if the GitRepo follows another branch or pin now. */
  readonly isSwitched?: true;
  /**
   * Set if the pull request came as a cherry-picked copy, or from an application's source repository: the name of the landing
   * with the copy, or of the source. The name needs no escaping.
   */
  readonly deployedAs?: string | undefined;
  /** The next four fields come from the pull request's `EntryState`. Signalman writes their texts itself. Never stored. */
  readonly sharedWith?: string | undefined;
  readonly by?: string | undefined;
  readonly isUnderWay?: true | undefined;

  readonly notes?: Pick<EntryState, "isSuperseded" | "changedSince" | "otherFailingApps">;
  /** With "unconfirmed". Never stored. */
  readonly unconfirmedReason?: UnconfirmedReason | undefined;
  /** Set in the row of one pull request whose own Pods show a fault. `detail` has their cause. Never stored. */
  readonly podFault?: PodFailureKind;
  /** Set with `podFault` if the change was deployed before its Pods began to crash. Never stored. */
  readonly hasRun?: true;
  /** Set in the row of one pull request that was in trouble, and has not run: what was wrong. Untrusted, and never stored. */
  readonly previousCause?: string;
  /** Set in the row of one pull request that has uninstalled apps by moving their folders. Never stored. */
  readonly moves?: readonly MovedFolder[];
  /** The numbers of the pull requests whose own change has this outcome. Absent if there are none. */
  readonly owners?: readonly number[] | undefined;
  /** What the rollout does to the bundles. Only `owners` see this, because for other pull requests it is a later change. */
  readonly changes?: RolloutChanges | undefined;
  /** The apps that the pull request changed, or that its preview runs. If they are not known, texts name the GitRepo instead. */
  readonly apps?: NamedApps | undefined;
  /** The GitRepo's name as an app; `getAppName` names the app of a bundle. Set in the row of one pull request. Never stored. */
  readonly gitRepoApp?: AppName | undefined;
  readonly getAppName?: ((bundle: string) => string | undefined) | undefined;
  /** Set in the row of one pull request if its own change failed or was rolled back, and the stream announces that. Never stored. */
  readonly needsAnnouncement?: true;
  /** The pull request of a preview's row. The host no longer lists it when the preview ends. */
  readonly previewOf?: PullRequest | undefined;
  readonly ready: number;
  readonly total: number;
  readonly offline: number;
  readonly failed: number;
  readonly failedNames: readonly string[];
  /** Fleet's error message, untrusted; "" if nothing failed. */
  readonly failureMessage: string;
  /** See `Rollout.workloadUrl`. */
  readonly workloadUrl?: string | undefined;
  readonly remedies?: readonly Remedy[] | undefined;
  /** False if the rollout moved no deploymentID of this GitRepo and target. */
  readonly changed: boolean;
  /** The rollout's page on the board, if the board shows it. Set in the row of one pull request. Never stored. */
  readonly link?: string;
  readonly updatedMs: number;
}

/** What a row says beyond its `state`. All texts are untrusted. */
export type RowDetail =
  /** With "deployed": the first few clusters that the success left out. */
  | { readonly kind: "offline"; readonly names: readonly string[] }
  /** With "inProgress". */
  | ({ readonly kind: "waiting" } & Omit<EntryWait, "ms">)
  /** With "inProgress": this commit failed, and Fleet has another one now. Never stored. */
  | { readonly kind: "overtaken"; readonly commit: string }
  /** With "failed". */
  | ({ readonly kind: "standing" } & PreexistingFailureInfo)
  /** With "failed": the change is not at fault, and `by` cannot name what is. Never stored. */
  | { readonly kind: "heldUp"; readonly isByChange: boolean }
  /** With "removed": the resources stay. `names` is absent if those of all apps do. Never stored. */
  | { readonly kind: "kept"; readonly names?: readonly string[] };

export function toWaitingDetail(sentence: Sentence): RowDetail {
  return { kind: "waiting", ...toStoredWait(sentence) };
}

/** What the row waits for; undefined if it does not say. */
export function getRowWait({ state, detail }: CommentRow): Sentence | undefined {
  return state === "inProgress" && detail?.kind === "waiting" ? toWaitSentence(detail) : undefined;
}

/** The row's apps. They have a version only if the row's state is about that version. */
export function getShownApps({ apps, commit, state, changed, previewOf }: CommentRow): NamedApps | undefined {
  const runs = changed || previewOf !== undefined;
  const hasRelevantVersion = state === "failed" || state === "inProgress" || (state === "deployed" && runs);
  const toShownApp = (app: NamedApp): NamedApp =>
    hasRelevantVersion && apps?.commit === commit
      ? stripPreviousVersion(app)
      : stripAppVersion({ ...app, isRemoved: hasRelevantVersion ? app.isRemoved : undefined });
  return apps && { ...apps, listed: apps.listed.map(toShownApp) };
}

/** What a row shows of a rollout's failure. */
export function buildFailureCells({
  clusters: { failed, failedNames },
  failure,
  remedies,
  workloadUrl,
}: MessageRollout): Omit<EntryFailure, "isDrift"> {
  return {
    // A failed Job counts no clusters. Other apps may fail on some clusters meanwhile, but the Job's error is not the cause.
    ...(failure?.kind === "job" ? { failed: 0, failedNames: [] } : { failed, failedNames }),
    failureMessage: failure === null ? "" : formatRowFailure(failure),
    ...(remedies && { remedies }),
    ...(workloadUrl && { workloadUrl }),
  };
}

/** Fleet's whole message, after the bundle that it is about, or the bundles that a failed Job has uninstalled. */
function formatRowFailure({ clusters: [first], message, uninstalled }: Failure): string {
  if (uninstalled !== undefined) {
    const names = uninstalled.slice(0, limits.namesInDescriptionMax);
    return `${serializeCause({ uninstalled: { names, more: uninstalled.length - names.length }, text: "" }).trimEnd()}\n${message}`;
  }
  if (first === undefined) return message;
  return first.bundle === "" || first.message === ""
    ? first.message
    : serializeCause({ bundle: first.bundle, text: first.message });
}
