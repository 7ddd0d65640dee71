import { ownSite } from "../../core/destination/hosts/github-site.ts";
import type { Site } from "../../core/destination/host.ts";
import { type RawObject, listOf, nameOf, numberOf, objectOf } from "../../core/fleet/raw-value.ts";
import { type Settings, settingsOfRun } from "../../settings/settings.ts";
import { resources } from "../resources.ts";
import { AccountRights } from "./account-rights.ts";
import { readVariables } from "./container-variables.ts";
import { type OrForbidden, type UserReader, forbidden } from "./user-reader.ts";

/** The chart and the plain manifests give this label to each of their objects. */
export const installSelector = "app.kubernetes.io/name=signalman";

/** The Deployment of one shard. */
export interface InstalledShard {
  /** "" for the GitRepos without a shard. */
  readonly shard: string;
  readonly deployment: string;
  readonly replicas: number;
  readonly readyReplicas: number;
  readonly podSelector: string;
  /** Why Kubernetes does not create its Pods, such as the error of an admission policy. "" if it does. */
  readonly podRejection: string;
}

/** Signalman as its Deployments describe it, whether or not it runs. It holds no credential. */
export interface Install {
  readonly namespace: string;
  /** "" if Helm does not manage it. */
  readonly release: string;
  /** True if Fleet deploys it, and would undo a change by hand. */
  readonly isFromGit: boolean;
  /** True if the release is of another chart, which includes Signalman's. */
  readonly isSubchart: boolean;
  /** True if Helm has used server-side apply on it, which Helm 3 cannot. */
  readonly isByHelm4: boolean;
  readonly serviceAccount: string;
  readonly shards: readonly InstalledShard[];
  readonly settings: Pick<Settings, "name" | "requireSecretLabel" | "appMetrics" | "repositoryPolicy" | "agentCheckinIntervalMs">;
  /** Signalman's own account on GitHub. `secretName` is "" if the Pods expect no Secret. */
  readonly gitHub: OrForbidden<{ readonly site: Site; readonly hasCredentials: boolean; readonly secretName: string }>;
  readonly rights: AccountRights;
}

/** One for each namespace in which a Deployment runs `signalman run`. `namespace` is "" for all. */
export async function readInstalls(reader: UserReader, namespace: string): Promise<OrForbidden<readonly Install[]>> {
  const keeps = (it: RawObject) => argsOf(containerOf(it))[0] === "run";
  const listed = await reader.list(resources.deployments, { namespace, labelSelector: installSelector, keeps });
  if (listed === forbidden) return forbidden;
  const all = await Promise.all(listed.map((it) => readDeployment(reader, it)));
  const watchers = all.filter((it) => it.settings.watcher);
  return [...Map.groupBy(watchers, (it) => it.namespace).values()].flatMap((it) => installOf(reader, it) ?? []);
}

/** The Helm release of an object, and whether Fleet deploys that. `release` is "" if Helm does not manage the object. */
export function managerOf({ metadata }: RawObject): Pick<Install, "namespace" | "release" | "isFromGit"> {
  const { annotations, labels } = objectOf(metadata);
  return {
    namespace: nameOf(objectOf(annotations)["meta.helm.sh/release-namespace"]),
    release: nameOf(objectOf(annotations)["meta.helm.sh/release-name"]),
    isFromGit: "objectset.rio.cattle.io/hash" in objectOf(labels),
  };
}

function installOf(reader: UserReader, watchers: readonly Awaited<ReturnType<typeof readDeployment>>[]): Install | null {
  const main = watchers.find((it) => it.settings.shardId === "") ?? watchers[0];
  if (main === undefined) return null;
  const { object, namespace, settings, isComplete } = main;
  const serviceAccount = nameOf(podOf(object)["serviceAccountName"]) || "default";
  const [source] = listOf(containerOf(object)["envFrom"]);
  const { name, requireSecretLabel, appMetrics, repositoryPolicy, agentCheckinIntervalMs, appId, gitHubToken } = settings;
  const secretName = nameOf(objectOf(objectOf(source)["secretRef"])["name"]);
  const { annotations, managedFields } = objectOf(object["metadata"]);
  return {
    ...managerOf(object),
    isSubchart: "signalman.dev/subchart" in objectOf(annotations),
    isByHelm4: listOf(managedFields).some((it) => objectOf(it)["manager"] === "helm" && objectOf(it)["operation"] === "Apply"),
    namespace,
    serviceAccount,
    shards: watchers.map((it) => shardOf(it.object, it.settings.shardId)),
    settings: { name, requireSecretLabel, appMetrics, repositoryPolicy, agentCheckinIntervalMs },
    gitHub: isComplete ? { site: ownSite(settings), hasCredentials: appId !== 0 || gitHubToken !== "", secretName } : forbidden,
    rights: new AccountRights(reader, { namespace, name: serviceAccount }),
  };
}

async function readDeployment(reader: UserReader, object: RawObject) {
  const namespace = nameOf(objectOf(object["metadata"])["namespace"]);
  const container = containerOf(object);
  const { env, isComplete } = await readVariables(reader, container, namespace);
  return { object, namespace, isComplete, settings: settingsOfRun({ args: argsOf(container).slice(1), env }) };
}

function shardOf({ metadata, spec, status }: RawObject, shard: string): InstalledShard {
  const { replicas = 1, selector } = objectOf(spec);
  const labels = Object.entries(objectOf(objectOf(selector)["matchLabels"]));
  const conditions = listOf(objectOf(status)["conditions"]).map(objectOf);
  const rejection = conditions.find((it) => it["reason"] === "FailedCreate")?.["message"];
  return {
    shard,
    deployment: nameOf(objectOf(metadata)["name"]),
    replicas: numberOf(replicas),
    readyReplicas: numberOf(objectOf(status)["readyReplicas"]),
    podSelector: labels.map(([key, value]) => `${key}=${nameOf(value)}`).join(),
    podRejection: typeof rejection === "string" ? rejection : "",
  };
}

function podOf({ spec }: RawObject): RawObject {
  return objectOf(objectOf(objectOf(spec)["template"])["spec"]);
}

/** A service mesh or a policy may have added other containers. */
function containerOf(deployment: RawObject): RawObject {
  const containers = listOf(podOf(deployment)["containers"]).map(objectOf);
  return containers.find((it) => it["name"] === "signalman") ?? containers[0] ?? {};
}

function argsOf({ args }: RawObject): readonly string[] {
  return listOf(args).map(String);
}
