import type { AppIdentity } from "../../core/app/apps-on.ts";
import type { Message } from "../../core/message/message.ts";
import { sampleApp, sampleMessage } from "../../core/message/sample-message.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import { resolveRules } from "../../core/notification/resolving/resolve.ts";
import type { EventType, Rule } from "../../core/notification/rule.ts";
import { isGrouping } from "../../core/group/repository-group.ts";
import type { Settings } from "../../settings/settings-table.ts";
import { asGroup } from "./as-group.ts";
import { onItsHost } from "../assumed-site.ts";
import { streamKeyOf, type Trials } from "./trial.ts";
import { withNamespace } from "../check/placed-anywhere.ts";
import { isOnHost, isWebhook } from "../../core/destination/kinds.ts";
import { traitsOf } from "../../core/destination/traits.ts";
import type { SiteSettings } from "../../core/destination/hosts/github-site.ts";
import { type KnownStages, stagesInFiles, unknownStagesOf } from "../../core/notification/resolving/unknown-stages.ts";
import { stagesIn } from "../../core/message/stage-data.ts";
import { isClusterEvent } from "../../core/notification/schema/destination-events.ts";
import { sampleRules } from "../check/sample-rules.ts";
import { namedPlaces } from "../../core/app/placed-apps.ts";
import { isAppEvent } from "../../core/event-schema/event-types.ts";
import { chooseSampleName } from "./sample-name.ts";
import { withAppStatuses } from "./sample-statuses.ts";

type SampleSettings = Partial<
  Pick<Settings, "triedApp" | "triedAppNamespace" | "triedAppLabels" | "triedStage" | "shownNamespace">
>;

/**
 * The messages that Notifications would send for a sample GitRepo in each of their namespaces, with overrides resolved as in
 * `run`. Every Notification selects the sample, which takes its name from `gitRepos.names`. The namespace is that of `-n`,
 * or else fleet-default, if a Notification has none, or if there are only ClusterNotifications.
 */
export function sampleTrials(
  notifications: readonly Notification[],
  event: EventType,
  settings: SiteSettings & SampleSettings = { gheHost: "", gitHubApiUrl: "" },
): Trials {
  const defaultNamespace = settings.shownNamespace || "fleet-default";
  const placed = notifications.map((it) => withNamespace(it, defaultNamespace));
  const namespaces = new Set(placed.map((it) => it.identity.namespace).filter((it) => it !== ""));
  const resolution = resolveRules(placed);
  const resolved = (namespaces.size === 0 ? [defaultNamespace] : [...namespaces]).map((namespace) => {
    const gitRepo = { ...sampleMessage("GitRepoReady").gitRepo, namespace, labels: {} };
    const { rules: ofGitRepo, problems } = sampleRules(resolution, gitRepo);
    const ofReceivers = resolution.clusterReceiversOf(namespace).flatMap((all) => all.flatMap((it) => it.rules));
    const ofClusters = [...new Set([...resolution.clusterRulesOf(namespace), ...ofReceivers])];
    const rules = isClusterEvent(event) ? ofClusters : ofGitRepo;
    const trials = rules.map((rule) => {
      const name = chooseSampleName(rule, placed, gitRepo);
      const plain = onItsHost(messageOf({ event, namespace, name, rule }, settings), { settings, account: rule.account });
      const sample: Message = event === "GitRepoReady" && mayReadEndsFailure(rule) ? { ...plain, endsFailure: true } : plain;
      const message = isGrouping(rule) ? asGroup(sample) : withAppStatuses(rule, sample);
      return { rule, message, stream: streamKeyOf(rule, message), unfit: "" };
    });
    return { trials, problems };
  });
  const [trials, problems] = [resolved.flatMap((it) => it.trials), resolved.flatMap((it) => it.problems)];
  return {
    trials,
    notifications: placed,
    problems,
    remarks: stageRemarks(notifications, stagesInFiles(notifications)),
    clusterUid: "render",
  };
}

/** Warns of each filter that names a stage in vain. */
export function stageRemarks(notifications: readonly Notification[], known: KnownStages): readonly string[] {
  return notifications.flatMap((it) => unknownStagesOf(it, known)).map((it) => `${it.message} [${it.code}]`);
}

/** Such a receiver gets a success as a recovery, which resolves the alert that a trial of a failure has opened. */
function mayReadEndsFailure({ config, when }: Rule): boolean {
  const getsWholeEvent = isWebhook(config) ? config.format !== "template" : traitsOf(config.type).repeatsMessage;
  return getsWholeEvent || JSON.stringify([config, when?.source]).includes("endsFailure");
}

function messageOf(
  { event, namespace, name, rule }: { event: EventType; namespace: string; name: string; rule: Rule },
  settings: SampleSettings,
): Message {
  const { triedStage = "" } = settings;
  // A stage that is no target stands for one that a label or a name gives.
  const named = triedStage === "" || rule.targets.targets.some((it) => it.name === triedStage) ? {} : { stage: triedStage };
  const { gitRepo } = sampleMessage(event);
  const placed = gitRepo.name === "" ? gitRepo : { ...gitRepo, namespace, name, app: { name, ...named } };
  const app = { ...appOf(name, settings), ...named };
  const sample = sampleMessage(event, { target: rule.target, gitRepo: placed }, app);
  const { cluster, bundle } = sample;
  // In `run`, statuses and comments take the apps from the ledger, which has them at every event of a rollout.
  const apps = sample.apps ?? (isOnHost(rule.config) ? sampleMessage("GitRepoReady", {}, app).apps : undefined);
  const isInStage = named.stage !== undefined && rule.target === "" && !isAppEvent(event);
  return {
    ...sample,
    stages: stagesIn(sample),
    ...(apps && { apps: isInStage ? { ...apps, on: namedPlaces([{ stage: triedStage, clusters: [] }]) } : apps }),
    ...(cluster !== undefined && { cluster: { ...cluster, namespace } }),
    ...(bundle !== undefined && { bundle: { ...bundle, namespace } }),
  };
}

function appOf(gitRepoName: string, { triedApp = "", triedAppNamespace = "", triedAppLabels = [] }: SampleSettings): AppIdentity {
  const name = triedApp || sampleApp.name;
  return {
    ...sampleApp,
    name,
    bundle: `${gitRepoName}-${name}`,
    ...(triedAppNamespace !== "" && { namespace: triedAppNamespace }),
    ...(triedAppLabels.length > 0 && { labels: Object.fromEntries(triedAppLabels.flat()) }),
  };
}
