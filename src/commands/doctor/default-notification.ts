import { type RawObject, toName, toObject } from "../../core/fleet/raw-value.ts";
import { formatNameList } from "../../core/message/sentences/names.ts";
import { type Install, getHelmRelease } from "../../kubernetes/install/read-install.ts";
import { resolveInstallPath } from "../distribution.ts";
import type { RemedyBuilder } from "./remedies.ts";
import type { UpgradePlan, ValuesFinding } from "./upgrade-plan.ts";

/** The manifest of the ClusterNotification that the chart and deploy/ create. */
export const defaultNotificationFile = "deploy/cluster-notification.yaml";
const defaultName = "deployments";

interface CheckContext {
  readonly remedies: RemedyBuilder;
  readonly install: Install;
  readonly plan: UpgradePlan;
}

/**
 * Reports that an upgrade will create the default ClusterNotification beside the user's own Notifications. `objects` are those of
 * both kinds. Without any, `checkUnreportedGitRepos` recommends it instead.
 */
export function checkDefaultNotification(objects: readonly RawObject[], context: CheckContext): readonly ValuesFinding[] {
  const { remedies, install, plan } = context;
  if (install.hasSafeDefaults || objects.length === 0 || !isCreatedByDefault(plan.values ?? {})) return [];
  const name = toName(toObject(plan.values?.["clusterNotification"])["name"]) || defaultName;
  const namesakes = objects.filter((it) => toObject(it["metadata"])["name"] === name);
  const existing = namesakes.find((it) => it["kind"] === "ClusterNotification");
  if (existing !== undefined && isPartOfInstall(existing, install)) return [];
  const effect =
    existing === undefined
      ? `An upgrade will create the ClusterNotification ${name}, which reports every GitRepo, by default with commit statuses and pull request comments.${describeOverrides(namesakes)}`
      : `An upgrade will try to replace your ClusterNotification ${name} with the default one.`;
  const finding = { severity: "error", code: "DefaultNotification", commands: [] } as const;
  if (install.release !== "") {
    const alternative = existing === undefined ? ", or to true to accept it" : "";
    const message = `${effect} Set the Helm value clusterNotification.enabled to false to keep only your own Notifications${alternative}.`;
    return [{ ...finding, message, values: { "clusterNotification.enabled": false } }];
  }
  const message = `${effect} To keep only your own Notifications, remove it from the manifests with a "$patch: delete" patch.`;
  if (existing !== undefined) return [{ ...finding, message }];
  const apply = remedies.kubectl("create", { "--filename": resolveInstallPath(defaultNotificationFile), "--save-config": true });
  return [{ ...finding, message: `${message} To accept it, run:`, commands: [apply] }];
}

function isCreatedByDefault(values: RawObject): boolean {
  const { enabled, spec = {} } = toObject(values["clusterNotification"]);
  if (typeof enabled === "boolean") return false;
  return hasGitHost(values) || JSON.stringify(spec).includes('"webhook":');
}

export function hasGitHost({ github, gitea, gitlab }: RawObject): boolean {
  return toObject(github)["enabled"] !== false || [gitea, gitlab].some((it) => toObject(it)["apiUrl"]);
}

function isPartOfInstall(object: RawObject, { release }: Install): boolean {
  if (release !== "") return getHelmRelease(object).release === release;
  return toObject(toObject(object["metadata"])["labels"])["app.kubernetes.io/name"] === "signalman";
}

function describeOverrides(namesakes: readonly RawObject[]): string {
  if (namesakes.length === 0) return "";
  const namespaces = namesakes.map((it) => toName(toObject(it["metadata"])["namespace"]));
  return ` The Notification of the same name in ${formatNameList(namespaces, 0)} will then override it, and inherit its other destinations.`;
}
