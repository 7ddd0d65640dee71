import { getRuleAuthor, type Rule } from "../../core/notification/rule.ts";
import { getSecretNeed } from "../../core/state/secret-needs.ts";
import { getErrorMessage } from "../../core/text/error-message.ts";
import { UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import type { CommandContext } from "../command.ts";
import { chooseInstall } from "../doctor/choose-install.ts";
import type { DoctorFinding } from "../doctor/finding.ts";
import { RemedyBuilder } from "../doctor/remedies.ts";
import { checkSecretAccess } from "../doctor/secret-access.ts";
import { addUpgradeCommands, readUpgradePlan } from "../doctor/upgrade-plan.ts";

/**
 * Returns a function that reports why the installed Signalman could not read a rule's Secrets. `send` reads them with the user's
 * permissions. There are no findings before the install. The function never rejects.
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
      const { install, findings, isAmbiguous, plan, ...others } = await (context ??= readCheckContext(call));
      if (isAmbiguous) return findings;
      if (install === forbidden)
        return notCheckedFindings(
          "you do not have permission to list Deployments. Apply the Notification and check its Delivering condition",
        );
      if (install === null || plan === null) return [];
      const installed = { ...others, install, plan, hiddenUses: [] };
      const use = { rule, gitRepo: null, shownBy: [getRuleAuthor(rule)] };
      return addUpgradeCommands(await checkSecretAccess([use], installed), installed);
    } catch (error) {
      return notCheckedFindings(getErrorMessage(error));
    }
  };
}

async function readCheckContext({ connections, settings, env, signal }: CommandContext) {
  const reader = new UserReader(await connections.kubernetes(), signal);
  const chosen = await chooseInstall(reader, settings.installNamespace);
  const { install } = chosen;
  const plan = install === null || install === forbidden ? null : await readUpgradePlan(reader, install);
  return { ...chosen, reader, plan, remedies: new RemedyBuilder(settings, env) };
}
