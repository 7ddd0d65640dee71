import { sourceKindOf, objectNameOf } from "../../core/fleet/helm-op.ts";
import type { GitRepoRecord } from "../../core/fleet/record.ts";
import { listNames } from "../../core/message/sentences/names.ts";
import { isHistory } from "../../core/notification/resolving/context-conflicts.ts";
import { grantText } from "../../core/notification/resolving/repository-policy.ts";
import { isMutedFor } from "../../core/notification/rule.ts";
import type { CoreState } from "../../core/state/core-state.ts";
import { keyOf } from "../../core/state/notification-set.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import { pathOf } from "../distribution.ts";
import { type Finding, counted } from "./finding.ts";
import { grantsFor } from "./grants.ts";
import { type NeededValues, isShardName } from "./helm-values.ts";
import type { Remedies } from "./remedies.ts";
import { type Survey, fullNameOf } from "./survey.ts";

interface Sources {
  readonly survey: Survey;
  readonly remedies: Remedies;
  readonly install: Install | null;
  readonly helmValues: readonly NeededValues[];
}

/** The GitRepos that nothing reports, in one finding for each reason. A history alone tells nobody. */
export function unreportedFindings(sources: Sources): readonly Finding[] {
  const { survey, remedies, install } = sources;
  const { state } = survey;
  if (state.notifications.known.size === 0) return [noNotification(sources)];
  const gitRepos = survey.gitRepos.map((it) => it.view.gitRepo);
  const shards = install && new Set(install.shards.map((it) => it.shard));
  const { noShard, noGrant, annotated, unselected } = Object.groupBy(gitRepos, (it) =>
    shards?.has(it.shard) === false ? "noShard" : reasonOf(state, it),
  );
  const [first] = unselected ?? [];
  return [
    ...(install && noShard ? [withoutShard(noShard, { install, remedies })] : []),
    ...(install && noGrant ? [withoutGrant(noGrant, { ...sources, install })] : []),
    ...(annotated ? [mutedByAnnotation(annotated, remedies)] : []),
    ...(unselected && first
      ? [
          unreported(`${listed(unselected)}. No Notification has an active destination that applies. For details, run:`, [
            remedies.signalman(["explain", fullNameOf(first), { "--notifications": true }]),
          ]),
        ]
      : []),
  ];
}

function reasonOf({ notifications }: CoreState, gitRepo: GitRepoRecord): "reported" | "noGrant" | "annotated" | "unselected" {
  const { rules, problems } = notifications.resolution.rulesOf(gitRepo);
  if (problems.some((it) => it.problem.code === "RepositoryNotAllowed") && !gitRepo.suspended) return "noGrant";
  const telling = rules.filter((it) => !isHistory(it) && !it.suspended);
  if (telling.some((it) => !isMutedFor(it, gitRepo))) return "reported";
  return telling.length > 0 ? "annotated" : "unselected";
}

function listed(gitRepos: readonly GitRepoRecord[]): string {
  return `No notifications are sent for ${listNames(gitRepos.map(fullNameOf), 0)}`;
}

function unreported(message: string, commands: Finding["commands"]): Finding {
  return { severity: "warning", code: "Unreported", message, commands };
}

function noNotification({ install, remedies, helmValues }: Sources): Finding {
  const message = "There are no Notifications, so nothing is reported. Create one for statuses and comments.";
  // No Notification can depend on the chart's old defaults, so this is the time to leave them.
  const secrets = helmValues.find((it) => "secrets.namespaces" in it.values);
  const recommended = install?.settings.requireSecretLabel ? {} : { recommended: "byApp", ...secrets?.values };
  const manifest = pathOf("overlays/recommended/cluster-notification.yaml");
  const remedy =
    install !== null && install.release !== ""
      ? remedies.upgrade(install, { message, values: { ...recommended, "clusterNotification.enabled": true } })
      : { message, commands: [remedies.kubectl("apply", { "--filename": manifest })] };
  return { severity: "error", code: "Unreported", ...remedy };
}

function withoutShard(
  gitRepos: readonly GitRepoRecord[],
  { install, remedies }: { install: Install; remedies: Remedies },
): Finding {
  const lacked = [...new Set(gitRepos.map((it) => it.shard))].sort();
  const shards = [...install.shards.map((it) => it.shard), ...lacked].filter(isShardName).sort();
  const found = `${listed(gitRepos)}: Signalman has no Deployment for the shard ${listNames(
    lacked.map((it) => `"${it}"`),
    0,
  )}.`;
  const error = (message: string): Finding => ({ severity: "error", code: "NoShard", message, commands: [] });
  if (install.release === "") return error(`${found} Add one with SIGNALMAN_SHARD_ID.`);
  const limit = lacked.every(isShardName) ? "" : ' The chart accepts only names of up to 40 lowercase letters, digits and "-".';
  if (!lacked.some(isShardName)) return error(found + limit);
  return { ...error(found), ...remedies.upgrade(install, { message: `${found}${limit} Add the shard.`, values: { shards } }) };
}

function withoutGrant(
  gitRepos: readonly GitRepoRecord[],
  { install, remedies, survey }: Sources & { install: Install },
): Finding {
  const grants = [...new Set([...install.settings.repositoryPolicy, ...grantsFor(gitRepos)].map(grantText))];
  const refused = gitRepos.flatMap((it) => survey.state.notifications.resolution.rulesOf(it).problems);
  const message =
    `${counted(gitRepos.length, "GitRepo")} cannot write to the repository without a grant: ${listNames(gitRepos.map(fullNameOf), 0)}. ` +
    "Verify that each repository belongs to that namespace, then add the grants.";
  return {
    severity: "error",
    code: "RepositoryNotAllowed",
    ...remedies.setting(install, {
      message,
      values: { repositoryPolicy: grants },
      variable: `REPOSITORY_POLICY=${grants.join()}`,
    }),
    explains: refused.map((it) => keyOf(it.notification)),
  };
}

function mutedByAnnotation(gitRepos: readonly GitRepoRecord[], remedies: Remedies): Finding {
  const commands = [...Map.groupBy(gitRepos, (it) => it.namespace)].map(([namespace, own]) => {
    const objects = own.map(({ name }) => `${sourceKindOf(name).toLowerCase()}/${objectNameOf(name)}`);
    return remedies.kubectl("annotate", ...objects, { "--namespace": namespace }, "signalman.dev/suspend-");
  });
  return unreported(
    `${listed(gitRepos)}, because of the annotation signalman.dev/suspend. To resume notifications, run:`,
    commands,
  );
}
