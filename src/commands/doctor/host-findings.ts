import type { GitRepoRecord } from "../../core/fleet/record.ts";
import { parseRepository } from "../../core/git/parse-repository.ts";
import { listNames } from "../../core/message/sentences/names.ts";
import { isOnHost } from "../../core/destination/kinds.ts";
import { hostGapOf } from "../../core/active-rules/preflight/host-gaps.ts";
import type { Use } from "../../core/active-rules/preflight/uses.ts";
import { keyOf } from "../../core/state/notification-set.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import { forbidden } from "../../kubernetes/install/user-reader.ts";
import { type Finding, counted, notChecked } from "./finding.ts";
import { type GitHost, gitHostsOf, unknownHostText } from "./git-hosts.ts";
import { muteRemedy } from "./mute-remedy.ts";
import type { Remedies, Remedy } from "./remedies.ts";
import { type Survey, fullNameOf } from "./survey.ts";

interface Sources {
  readonly survey: Survey;
  readonly remedies: Remedies;
  readonly install: Install | null;
}

/** The git hosts for which a destination has no credentials. Without the install, only the accounts of Notifications are known. */
export function hostFindings(uses: readonly Use[], sources: Sources): readonly Finding[] {
  const { survey, install } = sources;
  const gitHub = install?.gitHub ?? null;
  const isKnown = gitHub !== null && gitHub !== forbidden;
  const onHosts = uses.filter((it) => isOnHost(it.rule.config));
  const known = onHosts.filter((it) => isKnown || (it.rule.account?.apiUrl ?? "") !== "");
  const {
    noCredentials = [],
    otherHost = [],
    none = [],
  } = Object.groupBy(known, (it) => hostGapOf(survey.state, it)?.kind ?? "none");
  const hosts = gitHostsOf([...new Set(otherHost.flatMap((it) => it.gitRepo ?? []))]);
  // The install's host may change only if no GitRepo would lose it, also none that is not shown.
  const isOnlyHost = gitHostsOf([...survey.state.inventory.gitRepos()]).length === 1 && none.length === 0;
  return [
    ...(install !== null && noCredentials.length > 0 ? [withoutCredentials(noCredentials, { ...sources, install })] : []),
    ...hosts.map((host) => {
      const own = new Set<GitRepoRecord | null>(host.gitRepos);
      return onOtherHost({ host, uses: otherHost.filter((it) => own.has(it.gitRepo)), isOnlyHost }, sources);
    }),
    ...(gitHub === forbidden && known.length < onHosts.length
      ? [notChecked("Signalman's GitHub credentials", "get its Secret")]
      : []),
  ];
}

function finding(uses: readonly Use[], remedy: Remedy): Finding {
  return {
    severity: "error",
    code: "NotInstalled",
    ...remedy,
    explains: [...new Set(uses.flatMap((it) => it.shownBy).map(keyOf))],
  };
}

function withoutCredentials(uses: readonly Use[], { install, remedies }: Sources & { install: Install }): Finding {
  const owners = Map.groupBy(
    uses.flatMap((it) => (it.gitRepo && parseRepository(it.gitRepo.repo)?.owner) ?? []),
    String,
  );
  const [owner] = [...owners].sort(([, one], [, other]) => other.length - one.length).map(([name]) => name);
  const { secretName = "", site } = install.gitHub === forbidden ? {} : install.gitHub;
  const env = site === undefined || site.hosts.has("github.com") ? [] : [`GHE_HOST=${new URL(site.webUrl).host}`];
  const setup = remedies.signalman(["setup", { "--organization": owner, "--namespace": install.namespace }], env);
  const message =
    "Signalman has no GitHub App or token, so it cannot write to GitHub. Create a GitHub App and install it on your repositories.";
  if (secretName === "signalman-github-app" || install.release === "") return finding(uses, { message, commands: [setup] });
  const enable = remedies.upgrade(install, {
    message,
    values: { "github.enabled": true, "github.secretName": "signalman-github-app" },
  });
  return finding(uses, { ...enable, commands: [setup, ...enable.commands] });
}

function onOtherHost(
  { host, uses, isOnlyHost }: { host: GitHost; uses: readonly Use[]; isOnlyHost: boolean },
  { install, remedies, survey }: Sources,
): Finding {
  const names = listNames(host.gitRepos.map(fullNameOf), 0);
  const found = `Signalman cannot post statuses or comments to ${host.host}, which has ${counted(host.gitRepos.length, "GitRepo")}: ${names}.`;
  const isOfInstall = uses.every((it) => it.rule.account === null && it.rule.notification.kind === "ClusterNotification");
  if (isOnlyHost && isOfInstall && install !== null && install.release !== "" && host.url !== "") {
    if (host.values !== null) {
      const message = `${found} The host appears to be ${host.product}. Configure the chart for it.`;
      return finding(uses, remedies.upgrade(install, { message, values: host.values }));
    }
    const message = `${found} ${unknownHostText(host)} For Gitea or GitLab, set PRODUCT to gitea or gitlab in this command.`;
    const inputs = [{ "--set": { variable: "PRODUCT", suffix: `.apiUrl=${host.url}` } }];
    return finding(uses, remedies.upgrade(install, { message, inputs }));
  }
  const { message, commands } = muteRemedy(uses, { survey, remedies });
  const remedy = "Add destinations for that host (docs/guide/other-hosts.md), or suspend the destinations that cannot reach it.";
  return finding(uses, { message: `${found} ${remedy}${message}`, commands });
}
