import { getOwnGitHubUrls } from "../../core/destination/hosts/github-urls.ts";
import type { HostUrls } from "../../core/destination/host.ts";
import { type RawObject, toArray, toName, toNumber, toObject } from "../../core/fleet/raw-value.ts";
import { type Settings, readRunSettings } from "../../settings/settings.ts";
import { resources } from "../resources.ts";
import { AccountPermissions } from "./account-permissions.ts";
import { readContainerEnv } from "./container-variables.ts";
import { type OrForbidden, type UserReader, forbidden } from "./user-reader.ts";

/** The chart and the plain manifests put this label on each of their objects. */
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
  /** True if Fleet deploys it, and would undo a manual change. */
  readonly isFromGit: boolean;
  /** True if the release belongs to another chart, which includes Signalman's. */
  readonly isSubchart: boolean;
  /** False for 0.6.0 and earlier, whose defaults allowed all Secrets and had no ClusterNotification. */
  readonly hasSafeDefaults: boolean;
  /** True if Helm has used server-side apply on it, which Helm 3 cannot. */
  readonly isByHelm4: boolean;
  readonly serviceAccount: string;
  readonly shards: readonly InstalledShard[];
  readonly settings: Pick<
    Settings,
    "name" | "appMetrics" | "repositoryPolicy" | "agentCheckinIntervalMs" | "strictEgress" | "allowEgress"
  >;
  /** Signalman's own account on GitHub. `secretName` is "" if the Pods expect no Secret. */
  readonly gitHub: OrForbidden<{
    readonly urls: HostUrls;
    readonly hasCredentials: boolean;
    readonly secretName: string;
    readonly lacksWebhookSecret: boolean;
  }>;
  readonly permissions: AccountPermissions;
}

/** Returns one install for each namespace in which a Deployment runs `signalman run`. `namespace` is "" for all. */
export async function readInstalls(reader: UserReader, namespace: string): Promise<OrForbidden<readonly Install[]>> {
  const filter = (it: RawObject) => getArgs(getMainContainer(it))[0] === "run";
  const listed = await reader.list(resources.deployments, { namespace, labelSelector: installSelector, filter });
  if (listed === forbidden) return forbidden;
  const all = await Promise.all(listed.map((it) => readDeployment(reader, it)));
  const watchers = all.filter((it) => it.settings.watcher);
  return [...Map.groupBy(watchers, (it) => it.namespace).values()].flatMap((it) => buildInstall(reader, it) ?? []);
}

/** The Helm release of an object, and whether Fleet deploys that. `release` is "" if Helm does not manage the object. */
export function getHelmRelease({ metadata }: RawObject): Pick<Install, "namespace" | "release" | "isFromGit"> {
  const { annotations, labels } = toObject(metadata);
  return {
    namespace: toName(toObject(annotations)["meta.helm.sh/release-namespace"]),
    release: toName(toObject(annotations)["meta.helm.sh/release-name"]),
    isFromGit: "objectset.rio.cattle.io/hash" in toObject(labels),
  };
}

function buildInstall(reader: UserReader, watchers: readonly Awaited<ReturnType<typeof readDeployment>>[]): Install | null {
  const main = watchers.find((it) => it.settings.shardId === "") ?? watchers[0];
  if (main === undefined) return null;
  const { object, namespace, settings, isComplete } = main;
  const serviceAccount = toName(getPodSpec(object)["serviceAccountName"]) || "default";
  const [source] = toArray(getMainContainer(object)["envFrom"]);
  const { name, appMetrics, repositoryPolicy, agentCheckinIntervalMs, appId, gitHubToken } = settings;
  const { strictEgress, allowEgress } = settings;
  const secretName = toName(toObject(toObject(source)["secretRef"])["name"]);
  const lacksWebhookSecret = settings.app && appId !== 0 && settings.webhookSecret === "";
  const { annotations, managedFields } = toObject(object["metadata"]);
  return {
    ...getHelmRelease(object),
    isSubchart: "signalman.dev/subchart" in toObject(annotations),
    hasSafeDefaults: "signalman.dev/safe-defaults" in toObject(annotations),
    isByHelm4: toArray(managedFields).some((it) => toObject(it)["manager"] === "helm" && toObject(it)["operation"] === "Apply"),
    namespace,
    serviceAccount,
    shards: watchers.map((it) => toInstalledShard(it.object, it.settings.shardId)),
    settings: { name, appMetrics, repositoryPolicy, agentCheckinIntervalMs, strictEgress, allowEgress },
    gitHub: isComplete
      ? { urls: getOwnGitHubUrls(settings), hasCredentials: appId !== 0 || gitHubToken !== "", secretName, lacksWebhookSecret }
      : forbidden,
    permissions: new AccountPermissions(reader, { namespace, name: serviceAccount }),
  };
}

async function readDeployment(reader: UserReader, object: RawObject) {
  const namespace = toName(toObject(object["metadata"])["namespace"]);
  const container = getMainContainer(object);
  const { env, isComplete } = await readContainerEnv(reader, container, namespace);
  return { object, namespace, isComplete, settings: readRunSettings({ args: getArgs(container).slice(1), env }) };
}

function toInstalledShard({ metadata, spec, status }: RawObject, shard: string): InstalledShard {
  const { replicas = 1, selector } = toObject(spec);
  const labels = Object.entries(toObject(toObject(selector)["matchLabels"]));
  const conditions = toArray(toObject(status)["conditions"]).map(toObject);
  const rejection = conditions.find((it) => it["reason"] === "FailedCreate")?.["message"];
  return {
    shard,
    deployment: toName(toObject(metadata)["name"]),
    replicas: toNumber(replicas),
    readyReplicas: toNumber(toObject(status)["readyReplicas"]),
    podSelector: labels.map(([key, value]) => `${key}=${toName(value)}`).join(),
    podRejection: typeof rejection === "string" ? rejection : "",
  };
}

function getPodSpec({ spec }: RawObject): RawObject {
  return toObject(toObject(toObject(spec)["template"])["spec"]);
}

/** A service mesh or a policy may have added other containers. */
function getMainContainer(deployment: RawObject): RawObject {
  const containers = toArray(getPodSpec(deployment)["containers"]).map(toObject);
  return containers.find((it) => it["name"] === "signalman") ?? containers[0] ?? {};
}

function getArgs({ args }: RawObject): readonly string[] {
  return toArray(args).map(String);
}
