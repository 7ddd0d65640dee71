import { getSourceKind, getObjectName } from "../../core/fleet/helm-op.ts";
import type { GitRepoRecord } from "../../core/fleet/record.ts";
import { formatNameList } from "../../core/message/sentences/names.ts";
import { isHistoryRule } from "../../core/notification/resolving/context-conflicts.ts";
import { formatGrant } from "../../core/notification/resolving/repository-policy.ts";
import { isMutedFor } from "../../core/notification/rule.ts";
import type { CoreState } from "../../core/state/core-state.ts";
import { getNotificationKey } from "../../core/state/notification-set.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import { resolveInstallPath } from "../distribution.ts";
import { defaultNotificationFile } from "./default-notification.ts";
import { type DoctorFinding, formatNounCount } from "./finding.ts";
import { buildGrants } from "./grants.ts";
import { isShardName } from "./helm-values.ts";
import type { RemedyBuilder } from "./remedies.ts";
import { type FleetSurvey, getGitRepoFullName } from "./survey.ts";

interface CheckContext {
  readonly survey: FleetSurvey;
  readonly remedies: RemedyBuilder;
  readonly install: Install | null;
}

/** The GitRepos that nothing reports, in one finding for each reason. A history does not count, because it notifies nobody. */
export function checkUnreportedGitRepos(context: CheckContext): readonly DoctorFinding[] {
  const { survey, remedies, install } = context;
  const { state } = survey;
  if (state.notifications.byKey.size === 0) return [reportNoNotifications(context)];
  const gitRepos = survey.gitRepos.map((it) => it.view.gitRepo);
  const shards = install && new Set(install.shards.map((it) => it.shard));
  const { noShard, noGrant, annotated, unselected } = Object.groupBy(gitRepos, (it) =>
    shards?.has(it.shard) === false ? "noShard" : classifyGitRepo(state, it),
  );
  const [first] = unselected ?? [];
  return [
    ...(install && noShard ? [reportMissingShard(noShard, { install, remedies })] : []),
    ...(install && noGrant ? [reportMissingGrant(noGrant, { ...context, install })] : []),
    ...(annotated ? [reportMutedByAnnotation(annotated, remedies)] : []),
    ...(unselected && first
      ? [
          createUnreportedFinding(
            `${describeUnreported(unselected)}. No Notification has an active destination that applies. For details, run:`,
            [remedies.signalman(["explain", getGitRepoFullName(first), { "--notifications": true }])],
          ),
        ]
      : []),
  ];
}

function classifyGitRepo(
  { notifications }: CoreState,
  gitRepo: GitRepoRecord,
): "reported" | "noGrant" | "annotated" | "unselected" {
  const { rules, problems } = notifications.resolution.getRules(gitRepo);
  if (problems.some((it) => it.problem.code === "RepositoryNotAllowed") && !gitRepo.suspended) return "noGrant";
  const notifying = rules.filter((it) => !isHistoryRule(it) && !it.suspended);
  if (notifying.some((it) => !isMutedFor(it, gitRepo))) return "reported";
  return notifying.length > 0 ? "annotated" : "unselected";
}

function describeUnreported(gitRepos: readonly GitRepoRecord[]): string {
  return `No notifications are sent for ${formatNameList(gitRepos.map(getGitRepoFullName), 0)}`;
}

function createUnreportedFinding(message: string, commands: DoctorFinding["commands"]): DoctorFinding {
  return { severity: "warning", code: "Unreported", message, commands };
}

function reportNoNotifications({ install, remedies }: CheckContext): DoctorFinding {
  const message =
    "There are no Notifications, so nothing is reported. Create the default ClusterNotification, which posts statuses and comments.";
  const manifest = resolveInstallPath(defaultNotificationFile);
  const remedy =
    install !== null && install.release !== ""
      ? remedies.upgrade(install, { message, values: { "clusterNotification.enabled": true } })
      : { message, commands: [remedies.kubectl("apply", { "--filename": manifest })] };
  return { severity: "error", code: "Unreported", ...remedy };
}

function reportMissingShard(
  gitRepos: readonly GitRepoRecord[],
  { install, remedies }: { install: Install; remedies: RemedyBuilder },
): DoctorFinding {
  const missing = [...new Set(gitRepos.map((it) => it.shard))].sort();
  const shards = [...install.shards.map((it) => it.shard), ...missing].filter(isShardName).sort();
  const quoted = missing.map((it) => `"${it}"`);
  const problem = `${describeUnreported(gitRepos)}: Signalman has no Deployment for the shard ${formatNameList(quoted, 0)}.`;
  const error = (message: string): DoctorFinding => ({ severity: "error", code: "NoShard", message, commands: [] });
  if (install.release === "") return error(`${problem} Add one with SIGNALMAN_SHARD_ID.`);
  const limit = missing.every(isShardName) ? "" : ' The chart accepts only names of up to 40 lowercase letters, digits and "-".';
  if (!missing.some(isShardName)) return error(problem + limit);
  return {
    ...error(problem),
    ...remedies.upgrade(install, { message: `${problem}${limit} Add the shard.`, values: { shards } }),
  };
}

function reportMissingGrant(
  gitRepos: readonly GitRepoRecord[],
  { install, remedies, survey }: CheckContext & { install: Install },
): DoctorFinding {
  const grants = [...new Set([...install.settings.repositoryPolicy, ...buildGrants(gitRepos)].map(formatGrant))];
  const problems = gitRepos.flatMap((it) => survey.state.notifications.resolution.getRules(it).problems);
  const message =
    `${formatNounCount(gitRepos.length, "GitRepo")} cannot write to the repository without a grant: ${formatNameList(gitRepos.map(getGitRepoFullName), 0)}. ` +
    "Verify that each repository belongs to that namespace, then add the grants.";
  return {
    severity: "error",
    code: "RepositoryNotAllowed",
    ...remedies.setVariable(install, {
      message,
      values: { repositoryPolicy: grants },
      variable: `REPOSITORY_POLICY=${grants.join()}`,
    }),
    explains: problems.map((it) => getNotificationKey(it.notification)),
  };
}

function reportMutedByAnnotation(gitRepos: readonly GitRepoRecord[], remedies: RemedyBuilder): DoctorFinding {
  const commands = [...Map.groupBy(gitRepos, (it) => it.namespace)].map(([namespace, group]) => {
    const objects = group.map(({ name }) => `${getSourceKind(name).toLowerCase()}/${getObjectName(name)}`);
    return remedies.kubectl("annotate", ...objects, { "--namespace": namespace }, "signalman.dev/suspend-");
  });
  return createUnreportedFinding(
    `${describeUnreported(gitRepos)}, because of the annotation signalman.dev/suspend. To resume notifications, run:`,
    commands,
  );
}
