import type { AppIdentity } from "../app/app-resolver.ts";
import type { Severity } from "../app/health.ts";
import { toShortHash } from "../fleet/short-hash.ts";
import type { CommitText } from "../git/relation.ts";
import { limits } from "../limits.ts";
import type { PodFailureKind } from "../verdict/rollout.ts";
import type { AppData } from "../event-schema/app-data.ts";
import { createOpenRecord } from "../template/open-record.ts";

/** The maximum number of apps that one message lists. This many apps use a third of a queue's size limit. */
export const listedAppsMax = 200;

/**
 * Why an app has left a stage.
 *
 * - uninstalled: Fleet has taken it off the clusters.
 * - unmanaged: Fleet no longer manages it, and its resources stay (`keepResources`).
 * - unreported: the stage is gone, or no longer has the app's clusters.
 */
export const removalKinds = ["uninstalled", "unmanaged", "unreported"] as const;

/** The fields that only a message about apps has. */
export interface AppUpdate {
  readonly alertKey: string;
  /**
   * Equal for messages that may be joined into one request (core/delivery/sending/joining.ts). Absent if the message is sent
   * alone.
   */
  readonly cause?: string | undefined;
  /** The host that Fleet's Job could not use, if no change caused that; "" if the error names no host. Untrusted. */
  readonly server?: string | undefined;
  /** The message's apps. The list is never empty. Only the first app has its labels. */
  readonly listed: readonly AppIdentity[];
  /** For each of `listed`, the names of its stages. Absent if all apps have all the message's stages. */
  readonly listedStages?: readonly (readonly string[])[] | undefined;
  readonly count: number;
  /** The commits without a pull request that changed the apps. */
  readonly pushes: readonly (CommitText & { readonly commit: string })[];
  /** Set if the failure or warning began after the app's content had already run successfully. */
  readonly isLater?: true | undefined;
  /** Set with an AppFailed about a later change that is not blamed, because the app already had the same error. */
  readonly isStillFailing?: true | undefined;
  /** Set if a commit resolved a failure or warning: the changes that it reverted, such as `#2`. The list may be empty. */
  readonly reverted?: readonly string[] | undefined;
  /**
   * Set if the apps are back on what they ran before the problem. "version" means that another version introduced the problem.
   */
  readonly restores?: "version" | "content" | undefined;
  /** The severity of the failure. Set if the message reports or resolves a failure. */
  readonly harm?: Severity | undefined;
  /** Set with AppWarning, and with the AppRecovered that resolves a warning. */
  readonly podFault?: PodFailureKind | undefined;
  /** Set instead of `podFault` if the only problem is that some of the apps' Pods are unavailable. */
  readonly isReduced?: true | undefined;
  /** Set with an AppRecovered whose apps are ready again, while their resources still differ from git. */
  readonly isStillEdited?: true | undefined;
  /** Set for a pager's resolve if the app was not seen to recover, and may now fail under another target or destination. */
  readonly mayHaveMoved?: true | undefined;
  /** Set with AppRemoved. */
  readonly removal?: (typeof removalKinds)[number] | undefined;
  /** A sentence that explains a message which has no failure. */
  readonly remark?: string | undefined;
}

/** Merges the details of several apps. They count as still failing, or as back on a previous version, only if every app is. */
export function mergeAppDetails(
  updates: readonly Partial<AppUpdate>[],
): Pick<AppUpdate, "isStillFailing" | "reverted" | "restores"> {
  const reverted = [...new Set(updates.flatMap((it) => it.reverted ?? []))].slice(-limits.pullRequestsMax);
  const restores = updates.every((it) => it.restores === "version") ? "version" : "content";
  return {
    ...(updates.some((it) => it.isStillFailing) && { isStillFailing: updates.every((it) => it.isStillFailing) || undefined }),
    ...(updates.some((it) => it.reverted) && { reverted }),
    ...(updates.some((it) => it.restores) && { restores }),
  };
}

/** The fields that templates and CEL read. They are empty for a message that is not about apps. */
export function buildAppData({ alertKey = "", listed = [], listedStages, count = 0 }: Partial<AppUpdate> = {}): AppData {
  const { name = "", namespace = "", bundle = "", labels = {} } = listed[0] ?? {};
  return {
    app: { name, namespace, bundle, labels: createOpenRecord(labels) },
    apps: listed.map((it, index) => ({
      name: it.name,
      namespace: it.namespace,
      bundle: it.bundle,
      ...(listedStages && { stages: [...(listedStages[index] ?? [])] }),
    })),
    appCount: count,
    alertKey,
  };
}

/** PagerDuty accepts 255 characters, and its preset prefixes the key with the installation's name. */
const alertKeyMax = 180;

/** The key by which a receiver matches a failure with its resolve. `name` distinguishes the alerts of one GitRepo and target. */
export function buildAlertKey(
  { gitRepoNamespace, gitRepoName, target }: Readonly<Record<"gitRepoNamespace" | "gitRepoName" | "target", string>>,
  name: string,
): string {
  const key = [gitRepoNamespace, gitRepoName, target, name].join("/");
  const suffix = `-${toShortHash(key)}`;
  return key.length <= alertKeyMax ? key : key.slice(0, alertKeyMax - suffix.length) + suffix;
}
