import { authorOf, type Rule } from "../../core/notification/rule.ts";
import { secretNeedOf } from "../../core/state/secret-needs.ts";
import { readInstall } from "../../kubernetes/install/read-install.ts";
import { UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import { readableClusters } from "../../kubernetes/readable-clusters.ts";
import { type Call, messageOf } from "../command.ts";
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
      message: `Whether the installed Signalman may use the Secrets: ${why}.`,
      commands: [],
    },
  ];
  return async (rule) => {
    if (secretNeedOf(rule) === null) return [];
    try {
      const { install, ...others } = await (sources ??= readSources(call));
      if (install === forbidden)
        return unchecked("you may not list Deployments. Apply the Notification, and look at its condition Delivering");
      return install === null ? [] : await secretFindings([{ rule, shownBy: [authorOf(rule)] }], { ...others, install });
    } catch (error) {
      return unchecked(messageOf(error));
    }
  };
}

async function readSources({ connections, settings, env, signal }: Call) {
  const client = await connections.kubernetes();
  const reader = new UserReader(client, signal);
  const install = await readInstall(reader);
  const clusters = install === null || install === forbidden ? [] : await readableClusters(client, signal);
  return { reader, install, clusters, remedies: new Remedies(settings, env) };
}
