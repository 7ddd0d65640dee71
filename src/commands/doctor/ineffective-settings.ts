import { findConfiguredHost } from "../../core/destination/host-spec.ts";
import { type RawObject, toArray, toName, toObject } from "../../core/fleet/raw-value.ts";
import { listSpecDestinations } from "../../core/notification/schema/list-destinations.ts";
import { listUnknownMetadataFields } from "../../core/notification/schema/metadata-problems.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import { forbidden } from "../../kubernetes/install/user-reader.ts";
import { hasGitHost } from "./default-notification.ts";
import type { DoctorFinding } from "./finding.ts";
import type { FleetSurvey } from "./survey.ts";
import type { UpgradePlan } from "./upgrade-plan.ts";

interface CheckContext {
  readonly survey: FleetSurvey;
  readonly install: Install;
  readonly plan: UpgradePlan;
}

/** Warnings about settings that are accepted, but do not do what their author expects. */
export function checkIneffectiveSettings({ survey, install, plan }: CheckContext): readonly DoctorFinding[] {
  const values = plan.values ?? {};
  const notifications = survey.state.notifications.resolution.levels.valid.map((it) => it.notification);
  const messages = [
    ...findMissingWebhookSecret(install),
    ...toArray(values["notifications"]).flatMap(findIgnoredMetadata),
    ...findReplacedDestinations(values, notifications),
  ];
  return messages.map((message) => ({ severity: "warning", code: "IneffectiveSetting", message, commands: [] }));
}

function findMissingWebhookSecret({ gitHub }: Install): readonly string[] {
  if (gitHub === forbidden || !gitHub.lacksWebhookSecret) return [];
  const place = gitHub.secretName === "" ? "the Deployment's environment" : `the Secret ${gitHub.secretName}`;
  return [
    `Signalman does not accept GitHub's webhooks, because WEBHOOK_SECRET is not set. Add it to ${place}, with the webhook secret from the GitHub App's settings.`,
  ];
}

/** The chart drops such a field, so only the release's values show it. */
function findIgnoredMetadata(entry: unknown, index: number): readonly string[] {
  return listUnknownMetadataFields(entry).map(
    (it) =>
      `The Helm value notifications[${index}].metadata has the field "${toName(it)}", which is ignored. Only name, namespace, labels and annotations are used there. Move it to spec, or remove it.`,
  );
}

/** Helm replaces a list, so a user who adds a chat destination there loses the statuses and the comments. */
function findReplacedDestinations(values: RawObject, notifications: readonly Notification[]): readonly string[] {
  const { enabled, spec } = toObject(values["clusterNotification"]);
  if (enabled === false || !hasGitHost(values) || !Array.isArray(toObject(spec)["destinations"])) return [];
  const destinations = notifications.flatMap((it) => listSpecDestinations(it.spec));
  if (destinations.some((it) => findConfiguredHost(it.configured) !== null)) return [];
  return [
    "No commit status or pull request comment is posted, because the Helm value clusterNotification.spec.destinations replaces the default list. " +
      "Remove that value and move your destinations to the value notifications, or add { name: status, github: { commitStatus: {} } } and { name: pr, github: { pullRequestComment: {} } } to your list.",
  ];
}
