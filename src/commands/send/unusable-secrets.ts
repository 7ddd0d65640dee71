import { projectObject } from "../../core/fleet/project.ts";
import { getRuleAuthor, type Rule } from "../../core/notification/rule.ts";
import { getSecretNeed } from "../../core/state/secret-needs.ts";
import { getErrorMessage } from "../../core/text/error-message.ts";
import { UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import { resources } from "../../kubernetes/resources.ts";
import type { CommandContext } from "../command.ts";
import { chooseInstall } from "../doctor/choose-install.ts";
import type { DoctorFinding } from "../doctor/finding.ts";
import { RemedyBuilder } from "../doctor/remedies.ts";
import { findSecretProblems } from "../doctor/secret-findings.ts";

/**
 * Returns a function that reports why the installed Signalman could not use a rule's Secrets. `send` reads them with the user's
 * permissions, and without the install's policy. There are no findings before the install. The function never rejects.
 */
export function createSecretChecker(call: CommandContext): (rule: Rule) => Promise<readonly DoctorFinding[]> {
  let context: ReturnType<typeof readCheckContext> | undefined;
  const notCheckedFindings = (why: string): readonly DoctorFinding[] => [
    {
      severity: "notChecked",
      code: "NotChecked",
      message: `Whether the installed Signalman can use the Secrets: ${why}.`,
      commands: [],
    },
  ];
  return async (rule) => {
    if (getSecretNeed(rule) === null) return [];
    try {
      const { install, findings, isAmbiguous, ...others } = await (context ??= readCheckContext(call));
      if (isAmbiguous) return findings;
      if (install === forbidden)
        return notCheckedFindings(
          "you do not have permission to list Deployments. Apply the Notification and check its Delivering condition",
        );
      return install === null ? [] : await findSecretProblems([{ rule, shownBy: [getRuleAuthor(rule)] }], { ...others, install });
    } catch (error) {
      return notCheckedFindings(getErrorMessage(error));
    }
  };
}

async function readCheckContext({ connections, settings, env, signal }: CommandContext) {
  const reader = new UserReader(await connections.kubernetes(), signal);
  const chosen = await chooseInstall(reader, settings.installNamespace);
  const kinds = [
    ["Cluster", resources.clusters],
    ["GitRepo", resources.gitRepos],
    ["HelmOp", resources.helmOps],
  ] as const;
  const lists = (chosen.install === null || chosen.install === forbidden ? [] : kinds).map(async ([kind, resource]) => {
    const objects = await reader.list(resource);
    return objects === forbidden ? [] : objects.flatMap((it) => projectObject(it, { kind }) ?? []);
  });
  const records = (await Promise.all(lists)).flat();
  const clusters = records.filter((it) => it.kind === "Cluster");
  const gitRepos = records.filter((it) => it.kind === "GitRepo");
  return { ...chosen, reader, clusters, gitRepos, remedies: new RemedyBuilder(settings, env) };
}
