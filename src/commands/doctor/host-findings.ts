import type { GitRepoRecord } from "../../core/fleet/record.ts";
import { parseRepository } from "../../core/git/parse-repository.ts";
import { listNames } from "../../core/message/sentences/names.ts";
import { isOnHost } from "../../core/destination/kinds.ts";
import { hostGapOf } from "../../core/active-rules/preflight/host-gaps.ts";
import type { Use } from "../../core/active-rules/preflight/uses.ts";
import { keyOf } from "../../core/state/notification-set.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import { forbidden } from "../../kubernetes/install/user-reader.ts";
import { type Finding, counted, notChecked, shellWord } from "./finding.ts";
import { type GitHost, gitHostsOf, unknownHostText } from "./git-hosts.ts";
import type { Remedies } from "./remedies.ts";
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
      ? [notChecked("Signalman's credentials for GitHub", "get its Secret")]
      : []),
  ];
}

function finding(uses: readonly Use[], message: string, commands: readonly string[]): Finding {
  return {
    severity: "error",
    code: "NotInstalled",
    message,
    commands,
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
  const host = site === undefined || site.hosts.has("github.com") ? "" : `GHE_HOST=${shellWord(new URL(site.webUrl).host)} `;
  const organization = owner === undefined ? "" : ` --organization ${shellWord(owner)}`;
  const setup = host + remedies.signalman(`setup${organization} --namespace ${install.namespace}`);
  const isExpected = secretName === "signalman-github-app" || install.release === "";
  const enable = isExpected
    ? []
    : [remedies.upgrade(install, { "github.enabled": true, "github.secretName": "signalman-github-app" })];
  const message =
    "Signalman has neither a GitHub App nor a token, so it writes nothing to GitHub. Make a GitHub App, and install it on your repositories:";
  return finding(uses, message, [setup, ...enable]);
}

function onOtherHost(
  { host, uses, isOnlyHost }: { host: GitHost; uses: readonly Use[]; isOnlyHost: boolean },
  { install, remedies }: Sources,
): Finding {
  const names = listNames(host.gitRepos.map(fullNameOf), 0);
  const found = `No status or comment can be written to ${host.host}, which has ${counted(host.gitRepos.length, "GitRepo")}: ${names}.`;
  const isOfInstall = uses.every((it) => it.rule.account === null && it.rule.notification.kind === "ClusterNotification");
  if (isOnlyHost && isOfInstall && install !== null && install.release !== "") {
    if (host.values !== null)
      return finding(uses, `${found} It seems to be ${host.product}. Tell the chart:`, [remedies.upgrade(install, host.values)]);
    const command = `${remedies.upgrade(install)} --set "\${PRODUCT:?}".apiUrl=${shellWord(host.url)}`;
    return finding(uses, `${found} ${unknownHostText(host)} For the first two, put gitea or gitlab into PRODUCT, and run:`, [
      command,
    ]);
  }
  const remedy = "Give them destinations for that host (docs/guide/other-hosts.md), or mute those that cannot reach it:";
  return finding(
    uses,
    `${found} ${remedy}`,
    mutingOverrides(uses).map((it) => `echo ${shellWord(JSON.stringify(it))} | ${remedies.kubectl("apply --filename -")}`),
  );
}

/** For each Notification and namespace, an override that suspends only these destinations, and only for these GitRepos. */
function mutingOverrides(uses: readonly Use[]): readonly object[] {
  const groups = Map.groupBy(uses, ({ rule, gitRepo }) => `${gitRepo?.namespace}/${rule.notification.name}`);
  return [...groups.values()].flatMap((own) => {
    const [first] = own;
    if (first === undefined || first.gitRepo === null) return [];
    const overrides = first.rule.notification.name;
    const names = [...new Set(own.flatMap((it) => it.gitRepo?.name ?? []))].sort();
    const destinations = [...new Set(own.map((it) => it.rule.destination))].map((name) => ({ name, suspend: true }));
    // The name has the first GitRepo, so that the override for a later GitRepo does not replace this one.
    const name = `${overrides}-not-${names[0]}`.slice(0, 63).replace(/[^a-z0-9]+$/, "");
    const metadata = { name, namespace: first.gitRepo.namespace };
    return {
      apiVersion: "signalman.dev/v1alpha1",
      kind: "Notification",
      metadata,
      spec: { overrides, gitRepos: { names }, destinations },
    };
  });
}
