import type { AppIdentity } from "../app/apps-on.ts";
import type { Harm } from "../app/health.ts";
import { stageOn } from "../app/stage.ts";
import { shortHash } from "../fleet/short-hash.ts";
import type { CommitText } from "../git/relation.ts";
import type { PodFault } from "../verdict/rollout.ts";
import type { AppData } from "../event-schema/app-data.ts";
import type { SeenData } from "../event-schema/event-data.ts";
import { openRecord } from "../template/open-record.ts";

/** The apps that a message lists. They take a third of the room that a queue has. */
export const listedAppsMax = 200;

/**
 * Why an app has left a stage.
 *
 * - uninstalled: Fleet has taken it off the clusters.
 * - unmanaged: Fleet has let go of it, and its resources stay (`keepResources`).
 * - unreported: the stage is gone, or no longer has the app's clusters.
 */
export const removals = ["uninstalled", "unmanaged", "unreported"] as const;

/** What only a message about apps has. */
export interface AppNews {
  readonly alertKey: string;
  /** Never empty, and all in one stage. Only the first has its labels. */
  readonly listed: readonly AppIdentity[];
  readonly count: number;
  /** The commits without a pull request that changed the apps. */
  readonly pushes: readonly (CommitText & { readonly commit: string })[];
  /** Set if a failure or a warning is that of content which has run before. */
  readonly isLater?: true | undefined;
  /** Set if the message tells a failure, or ends one. */
  readonly harm?: Harm | undefined;
  /** Set with AppWarning, and with the AppRecovered that takes a warning back. */
  readonly podFault?: PodFault | undefined;
  /** Set with an AppRecovered whose apps run again, but are not well: their resources differ from git. */
  readonly isStillEdited?: true | undefined;
  /** Set with AppRemoved. */
  readonly removal?: (typeof removals)[number] | undefined;
  /** A sentence that explains a message which has no failure. */
  readonly remark?: string | undefined;
}

/** The fields that templates and CEL read. They are empty for a message that is not about apps. */
export function appData({ alertKey = "", listed = [], count = 0 }: Partial<AppNews> = {}): AppData {
  const { name = "", namespace = "", bundle = "", labels = {} } = listed[0] ?? {};
  return {
    app: { name, namespace, bundle, labels: openRecord(labels) },
    apps: listed.map((it) => ({ name: it.name, namespace: it.namespace, bundle: it.bundle })),
    appCount: count,
    alertKey,
  };
}

/** What a filter can read of an app before its message is made. */
export function filteredOf(app: AppIdentity, { target }: { readonly target: string }): Pick<SeenData, "app" | "stage"> {
  return { app: appData({ listed: [app] }).app, stage: stageOn(target, app.stage) };
}

/** PagerDuty takes 255 characters, and its preset puts the installation's name before the key. */
const alertKeyMax = 180;

/** `name` tells the alerts of one GitRepo and target apart. */
export function alertKeyOf(
  { gitRepoNamespace, gitRepoName, target }: Readonly<Record<"gitRepoNamespace" | "gitRepoName" | "target", string>>,
  name: string,
): string {
  const key = [gitRepoNamespace, gitRepoName, target, name].join("/");
  const end = `-${shortHash(key)}`;
  return key.length <= alertKeyMax ? key : key.slice(0, alertKeyMax - end.length) + end;
}
