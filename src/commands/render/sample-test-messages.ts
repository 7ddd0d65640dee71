import type { AppIdentity } from "../../core/app/app-resolver.ts";
import type { Message } from "../../core/message/message.ts";
import { sampleApp, createSampleMessage } from "../../core/message/sample-message.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import { resolveRules } from "../../core/notification/resolving/resolve.ts";
import type { EventType, Rule } from "../../core/notification/rule.ts";
import { isGroupingRule } from "../../core/group/repository-group.ts";
import type { Settings } from "../../settings/settings-table.ts";
import { toGroupMessage } from "./group-message.ts";
import { moveSampleToHost } from "../assumed-urls.ts";
import { getTestStreamKey, type TestMessageSet } from "./test-message.ts";
import { withDefaultNamespace } from "../check/placeholders.ts";
import { isOnHost, isWebhook } from "../../core/destination/kinds.ts";
import { getDestinationTraits } from "../../core/destination/traits.ts";
import type { GitHubUrlSettings } from "../../core/destination/hosts/github-urls.ts";
import { type KnownStages, collectStagesInFiles, findUnknownStages } from "../../core/notification/resolving/unknown-stages.ts";
import { getMessageStages } from "../../core/message/stage-data.ts";
import { isClusterEvent } from "../../core/notification/schema/destination-events.ts";
import { resolveSampleRules } from "../check/sample-rules.ts";
import { summarizeLocations } from "../../core/app/app-locations.ts";
import { isAppEvent } from "../../core/event-schema/event-types.ts";
import { chooseSampleName } from "./sample-name.ts";
import { addSampleAppStatuses } from "./sample-statuses.ts";

type SampleSettings = Partial<
  Pick<Settings, "sampleApp" | "sampleAppNamespace" | "sampleAppLabels" | "sampleStage" | "shownNamespace">
>;

/**
 * The messages that Notifications would send for a sample GitRepo in each of their namespaces, with overrides resolved as in
 * `run`. Every Notification selects the sample, which takes its name from `gitRepos.names`. The namespace is that of `-n`,
 * or else fleet-default, if a Notification has none, or if there are only ClusterNotifications.
 */
export function buildSampleTestMessages(
  notifications: readonly Notification[],
  event: EventType,
  settings: GitHubUrlSettings & SampleSettings = { gheHost: "", gitHubApiUrl: "" },
): TestMessageSet {
  const defaultNamespace = settings.shownNamespace || "fleet-default";
  const namespaced = notifications.map((it) => withDefaultNamespace(it, defaultNamespace));
  const namespaces = new Set(namespaced.map((it) => it.identity.namespace).filter((it) => it !== ""));
  const resolution = resolveRules(namespaced);
  const resolved = (namespaces.size === 0 ? [defaultNamespace] : [...namespaces]).map((namespace) => {
    const gitRepo = { ...createSampleMessage("GitRepoReady").gitRepo, namespace, labels: {} };
    const { rules: gitRepoRules, problems } = resolveSampleRules(resolution, gitRepo);
    const receiverRules = resolution.getClusterReceivers(namespace).flatMap((all) => all.flatMap((it) => it.rules));
    const clusterRules = [...new Set([...resolution.getClusterRules(namespace), ...receiverRules])];
    const rules = isClusterEvent(event) ? clusterRules : gitRepoRules;
    const tests = rules.map((rule) => {
      const name = chooseSampleName(rule, namespaced, gitRepo);
      const plain = moveSampleToHost(buildSample({ event, namespace, name, rule }, settings), {
        settings,
        account: rule.account,
      });
      const sample: Message = event === "GitRepoReady" && mayReadEndsFailure(rule) ? { ...plain, endsFailure: true } : plain;
      const message = isGroupingRule(rule) ? toGroupMessage(sample) : addSampleAppStatuses(rule, sample);
      return { rule, message, stream: getTestStreamKey(rule, message), skipReason: "" };
    });
    return { tests, problems };
  });
  const tests = resolved.flatMap((it) => it.tests);
  const problems = resolved.flatMap((it) => it.problems);
  return {
    tests,
    notifications: namespaced,
    problems,
    notes: listUnknownStageWarnings(notifications, collectStagesInFiles(notifications)),
    clusterUid: "render",
  };
}

/** Warns about each filter that names a stage that does not exist. */
export function listUnknownStageWarnings(notifications: readonly Notification[], known: KnownStages): readonly string[] {
  return notifications.flatMap((it) => findUnknownStages(it, known)).map((it) => `${it.message} [${it.code}]`);
}

/** Such a receiver gets a success as a recovery, which resolves the alert that a test failure has opened. */
function mayReadEndsFailure({ config, when }: Rule): boolean {
  const getsWholeEvent = isWebhook(config) ? config.format !== "template" : getDestinationTraits(config.type).repeatsMessage;
  return getsWholeEvent || JSON.stringify([config, when?.source]).includes("endsFailure");
}

function buildSample(
  { event, namespace, name, rule }: { event: EventType; namespace: string; name: string; rule: Rule },
  settings: SampleSettings,
): Message {
  const { sampleStage = "" } = settings;
  // A stage that is not a target is treated as one that comes from a label or a name.
  const stageField =
    sampleStage === "" || rule.targets.targets.some((it) => it.name === sampleStage) ? {} : { stage: sampleStage };
  const { gitRepo } = createSampleMessage(event);
  const sampleGitRepo = gitRepo.name === "" ? gitRepo : { ...gitRepo, namespace, name, app: { name, ...stageField } };
  const app = { ...buildSampleApp(name, settings), ...stageField };
  const sample = createSampleMessage(event, { target: rule.target, gitRepo: sampleGitRepo }, app);
  const { cluster, bundle } = sample;
  // In `run`, statuses and comments take the apps from the ledger, which has them at every event of a rollout.
  const apps = sample.apps ?? (isOnHost(rule.config) ? createSampleMessage("GitRepoReady", {}, app).apps : undefined);
  const isInStage = stageField.stage !== undefined && rule.target === "" && !isAppEvent(event);
  return {
    ...sample,
    stages: getMessageStages(sample),
    ...(apps && { apps: isInStage ? { ...apps, on: summarizeLocations([{ stage: sampleStage, clusters: [] }]) } : apps }),
    ...(cluster !== undefined && { cluster: { ...cluster, namespace } }),
    ...(bundle !== undefined && { bundle: { ...bundle, namespace } }),
  };
}

function buildSampleApp(
  gitRepoName: string,
  { sampleApp: appName = "", sampleAppNamespace = "", sampleAppLabels = [] }: SampleSettings,
): AppIdentity {
  const name = appName || sampleApp.name;
  return {
    ...sampleApp,
    name,
    bundle: `${gitRepoName}-${name}`,
    ...(sampleAppNamespace !== "" && { namespace: sampleAppNamespace }),
    ...(sampleAppLabels.length > 0 && { labels: Object.fromEntries(sampleAppLabels.flat()) }),
  };
}
