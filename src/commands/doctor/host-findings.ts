import type { GitRepoRecord } from "../../core/fleet/record.ts";
import { parseRepository } from "../../core/git/parse-repository.ts";
import { formatNameList } from "../../core/message/sentences/names.ts";
import { isOnHost } from "../../core/destination/kinds.ts";
import { findMissingAccount } from "../../core/active-rules/preflight/missing-accounts.ts";
import type { PreflightRuleUse } from "../../core/active-rules/preflight/rule-uses.ts";
import { getNotificationKey } from "../../core/state/notification-set.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import { forbidden } from "../../kubernetes/install/user-reader.ts";
import { type DoctorFinding, formatNounCount, createNotCheckedFinding } from "./finding.ts";
import { type DetectedGitHost, detectGitHosts, describeUnknownHost } from "./git-hosts.ts";
import { buildMuteRemedy } from "./mute-remedy.ts";
import type { RemedyBuilder, DoctorRemedy } from "./remedies.ts";
import { type FleetSurvey, getGitRepoFullName } from "./survey.ts";

interface CheckContext {
  readonly survey: FleetSurvey;
  readonly remedies: RemedyBuilder;
  readonly install: Install | null;
}

/** The git hosts for which a destination has no credentials. Without the install, only the accounts of Notifications are known. */
export function checkGitHosts(uses: readonly PreflightRuleUse[], context: CheckContext): readonly DoctorFinding[] {
  const { survey, install } = context;
  const gitHub = install?.gitHub ?? null;
  const isKnown = gitHub !== null && gitHub !== forbidden;
  const onHosts = uses.filter((it) => isOnHost(it.rule.config));
  const checkable = onHosts.filter((it) => isKnown || (it.rule.account?.apiUrl ?? "") !== "");
  const {
    noCredentials = [],
    otherHost = [],
    none = [],
  } = Object.groupBy(checkable, (it) => findMissingAccount(survey.state, it)?.kind ?? "none");
  const hosts = detectGitHosts([...new Set(otherHost.flatMap((it) => it.gitRepo ?? []))]);
  // The install's host may be changed only if no GitRepo depends on it, including those that are not shown.
  const isOnlyHost = detectGitHosts([...survey.state.inventory.gitRepos()]).length === 1 && none.length === 0;
  return [
    ...(install !== null && noCredentials.length > 0 ? [reportMissingCredentials(noCredentials, { ...context, install })] : []),
    ...hosts.map((host) => {
      const hostGitRepos = new Set<GitRepoRecord | null>(host.gitRepos);
      return reportOtherHost({ host, uses: otherHost.filter((it) => hostGitRepos.has(it.gitRepo)), isOnlyHost }, context);
    }),
    ...(gitHub === forbidden && checkable.length < onHosts.length
      ? [createNotCheckedFinding("Signalman's GitHub credentials", "get its Secret")]
      : []),
  ];
}

function createFinding(uses: readonly PreflightRuleUse[], remedy: DoctorRemedy): DoctorFinding {
  return {
    severity: "error",
    code: "NotInstalled",
    ...remedy,
    explains: [...new Set(uses.flatMap((it) => it.shownBy).map(getNotificationKey))],
  };
}

function reportMissingCredentials(
  uses: readonly PreflightRuleUse[],
  { install, remedies }: CheckContext & { install: Install },
): DoctorFinding {
  const owners = Map.groupBy(
    uses.flatMap((it) => (it.gitRepo && parseRepository(it.gitRepo.repo)?.owner) ?? []),
    String,
  );
  const [owner] = [...owners].sort(([, one], [, other]) => other.length - one.length).map(([name]) => name);
  const { secretName = "", urls } = install.gitHub === forbidden ? {} : install.gitHub;
  const env = urls === undefined || urls.hosts.has("github.com") ? [] : [`GHE_HOST=${new URL(urls.webUrl).host}`];
  const setup = remedies.signalman(["setup", { "--organization": owner, "--namespace": install.namespace }], env);
  const message =
    "Signalman has no GitHub App or token, so it cannot write to GitHub. Create a GitHub App and install it on your repositories.";
  if (secretName === "signalman-github-app" || install.release === "") return createFinding(uses, { message, commands: [setup] });
  const enable = remedies.upgrade(install, {
    message,
    values: { "github.enabled": true, "github.secretName": "signalman-github-app" },
  });
  return createFinding(uses, { ...enable, commands: [setup, ...enable.commands] });
}

function reportOtherHost(
  { host, uses, isOnlyHost }: { host: DetectedGitHost; uses: readonly PreflightRuleUse[]; isOnlyHost: boolean },
  { install, remedies, survey }: CheckContext,
): DoctorFinding {
  const names = formatNameList(host.gitRepos.map(getGitRepoFullName), 0);
  const problem = `Signalman cannot post statuses or comments to ${host.host}, which has ${formatNounCount(host.gitRepos.length, "GitRepo")}: ${names}.`;
  const usesInstallAccount = uses.every((it) => it.rule.account === null && it.rule.notification.kind === "ClusterNotification");
  if (isOnlyHost && usesInstallAccount && install !== null && install.release !== "" && host.url !== "") {
    if (host.values !== null) {
      const message = `${problem} The host appears to be ${host.product}. Configure the chart for it.`;
      return createFinding(uses, remedies.upgrade(install, { message, values: host.values }));
    }
    const message = `${problem} ${describeUnknownHost(host)} For Gitea or GitLab, set PRODUCT to gitea or gitlab in this command.`;
    const inputs = [{ "--set": { variable: "PRODUCT", suffix: `.apiUrl=${host.url}` } }];
    return createFinding(uses, remedies.upgrade(install, { message, inputs }));
  }
  const { message, commands } = buildMuteRemedy(uses, { survey, remedies });
  const remedy = "Add destinations for that host (docs/guide/other-hosts.md), or suspend the destinations that cannot reach it.";
  return createFinding(uses, { message: `${problem} ${remedy}${message}`, commands });
}
