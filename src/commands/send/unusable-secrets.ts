import { project } from "../../core/fleet/project.ts";
import { authorOf, type Rule } from "../../core/notification/rule.ts";
import { secretNeedOf } from "../../core/state/secret-needs.ts";
import { UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import { resources } from "../../kubernetes/resources.ts";
import { type Call, messageOf } from "../command.ts";
import { chooseInstall } from "../doctor/choose-install.ts";
import type { Finding } from "../doctor/finding.ts";
import { Remedies } from "../doctor/remedies.ts";
import { secretFindings } from "../doctor/secret-findings.ts";

/**
 * Returns a function that says why the installed Signalman could not use a rule's Secrets. `send` reads them with the user's
 * rights, and without the install's policy. There is nothing to say before the install. The function never rejects.
 */
export function findingUnusableSecrets(call: Call): (rule: Rule) => Promise<readonly Finding[]> {
  let sources: ReturnType<typeof readSources> | undefined;
  const unchecked = (why: string): readonly Finding[] => [
    {
      severity: "notChecked",
      code: "NotChecked",
      message: `Whether the installed Signalman can use the Secrets: ${why}.`,
      commands: [],
    },
  ];
  return async (rule) => {
    if (secretNeedOf(rule) === null) return [];
    try {
      const { install, findings, isAmbiguous, ...others } = await (sources ??= readSources(call));
      if (isAmbiguous) return findings;
      if (install === forbidden)
        return unchecked(
          "you do not have permission to list Deployments. Apply the Notification and check its Delivering condition",
        );
      return install === null ? [] : await secretFindings([{ rule, shownBy: [authorOf(rule)] }], { ...others, install });
    } catch (error) {
      return unchecked(messageOf(error));
    }
  };
}

async function readSources({ connections, settings, env, signal }: Call) {
  const reader = new UserReader(await connections.kubernetes(), signal);
  const chosen = await chooseInstall(reader, settings.installNamespace);
  const kinds = [
    ["Cluster", resources.clusters],
    ["GitRepo", resources.gitRepos],
    ["HelmOp", resources.helmOps],
  ] as const;
  const lists = (chosen.install === null || chosen.install === forbidden ? [] : kinds).map(async ([kind, resource]) => {
    const objects = await reader.list(resource);
    return objects === forbidden ? [] : objects.flatMap((it) => project(it, { kind }) ?? []);
  });
  const records = (await Promise.all(lists)).flat();
  const [clusters, gitRepos] = [records.filter((it) => it.kind === "Cluster"), records.filter((it) => it.kind === "GitRepo")];
  return { ...chosen, reader, clusters, gitRepos, remedies: new Remedies(settings, env) };
}
