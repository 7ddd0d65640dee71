import { usesIn } from "../../core/active-rules/preflight/uses.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import { type UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import { compareCheckins, intervalFindings, withInterval } from "./checkin-interval.ts";
import { chooseInstall } from "./choose-install.ts";
import { type Finding, notChecked, severities } from "./finding.ts";
import { type GitHost, gitHostsOf } from "./git-hosts.ts";
import { type NeededValues, readNeededValues } from "./helm-values.ts";
import { hostFindings } from "./host-findings.ts";
import { findDenied, notificationFindings } from "./notification-findings.ts";
import { pagerFindings } from "./pager-findings.ts";
import { type ReadFleet, type ReadKind, readFleet } from "./read-fleet.ts";
import type { Remedies } from "./remedies.ts";
import { type Running, checkRunning, hasCrds, readLeases } from "./running.ts";
import { secretFindings } from "./secret-findings.ts";
import { stuckFindings } from "./stuck-findings.ts";
import { type Survey, survey as surveyFleet } from "./survey.ts";
import { type AppTrouble, silentClustersOf, troublesOf } from "./troubles.ts";
import { unreportedFindings } from "./unreported.ts";
import { type Versions, readVersions } from "./versions.ts";
import { type Workspace, productionByDefault, workspacesOf } from "./workspaces.ts";
import { capitalised } from "../../core/text/letter-case.ts";

/** All that `doctor` shows. It has no secret, and no text of Fleet's errors. */
export interface Diagnosis extends Pick<Versions, "kubernetes" | "fleet"> {
  readonly signalman: Pick<Running, "state" | "namespace"> & { readonly isFromGit: boolean };
  /** Errors come first, and among them a cause before its effects. */
  readonly findings: readonly Finding[];
  readonly workspaces: readonly Workspace[];
  /** null if the user may not read what shows them. */
  readonly troubles: readonly AppTrouble[] | null;
  readonly silentClusters: ReturnType<typeof silentClustersOf>;
  readonly gitHosts: readonly GitHost[];
  /** null after the install. What it lacks is a finding then. */
  readonly helmValues: readonly NeededValues[] | null;
}

interface Examining {
  readonly reader: UserReader;
  readonly remedies: Remedies;
  /** The only namespace to show; "" for all. */
  readonly namespace: string;
  /** The namespace of the install that the user has chosen; "" for none. */
  readonly installNamespace: string;
  readonly now: () => number;
  readonly onProgress: (count: number) => void;
}

/** Throws KubernetesError if the cluster fails, but not if it refuses the user. */
export async function examine(examining: Examining): Promise<Diagnosis> {
  const { reader, remedies, namespace, installNamespace, now, onProgress } = examining;
  const [versions, signalman] = await Promise.all([readVersions(reader), readSignalman(reader, installNamespace)]);
  const { chosen, install, hasOwnKinds, ownIntervalMs } = signalman;
  // The fleet may take longer to read than a Lease lasts.
  const leasesMs = now();
  const ownNamespace = namespace || reader.client.namespace || "default";
  const read = await readFleet(reader, { namespace: ownNamespace, hasOwnKinds, onProgress });
  const checkins = compareCheckins(read, { ownMs: ownIntervalMs, fleetMs: versions.fleet.checkinIntervalMs }, leasesMs);
  const fleet = withInterval(read, checkins.expectedMs);
  const survey = surveyFleet(fleet, { install, namespace, now: now() });
  const gitRepos = survey.gitRepos.map((it) => it.view.gitRepo);
  const helmValues = await readNeededValues(reader, gitRepos, checkins.overdue.length === 0 ? checkins.fleetMs : null);
  const hasNotifications = fleet.notifications.length > 0;
  const running = await checkRunning({ ...examining, ...signalman, hasNotifications, helmValues, now: leasesMs });
  const isInstalled = running.state !== "notInstalled";
  const findings = [
    ...versions.findings,
    ...running.findings,
    ...(isInstalled && hasOwnKinds
      ? await installFindings({ survey, fleet, reader, remedies, install, running, helmValues })
      : []),
    ...intervalFindings(checkins, { install, remedies, fleetNamespace: versions.fleetNamespace }),
    ...productionByDefault(survey, remedies),
    ...chosen.findings,
    ...unreadFindings(fleet, namespace === "" ? ownNamespace : ""),
  ];
  return {
    kubernetes: versions.kubernetes,
    fleet: versions.fleet,
    signalman: { state: running.state, namespace: running.namespace, isFromGit: install?.isFromGit ?? false },
    findings: findings.sort((one, other) => severities.indexOf(one.severity) - severities.indexOf(other.severity)),
    workspaces: workspacesOf(survey),
    troubles: hasRead(fleet, ofVerdicts) ? troublesOf(survey) : null,
    silentClusters: silentClustersOf(survey),
    gitHosts: gitHostsOf(gitRepos),
    helmValues: isInstalled ? null : helmValues,
  };
}

async function readSignalman(reader: UserReader, namespace: string) {
  const [seen, hasOwnKinds] = await Promise.all([chooseInstall(reader, namespace), hasCrds(reader)]);
  // Without its CRDs Signalman cannot work, so a user who may not look for it has missed nothing.
  const chosen = seen.install === forbidden && !hasOwnKinds ? { install: null, findings: [], isAmbiguous: false } : seen;
  const install = chosen.install === forbidden ? null : chosen.install;
  const leases = hasOwnKinds || install !== null ? await readLeases(reader, install?.namespace ?? namespace) : [];
  const ofLease = leases === forbidden ? undefined : leases.find((it) => it.isHeld)?.checkinIntervalMs;
  const ownIntervalMs = install?.settings.agentCheckinIntervalMs ?? ofLease ?? null;
  return { chosen, install, leases, hasOwnKinds, ownIntervalMs } as const;
}

/** The kinds without which a verdict, or a rule, would be a guess. */
const ofVerdicts: readonly ReadKind[] = ["GitRepo", "Job", "Bundle", "BundleDeployment", "Cluster", "ClusterGroup"];
const ofRules: readonly ReadKind[] = ["GitRepo", "Notification", "ClusterNotification"];

function hasRead({ unread }: ReadFleet, kinds: readonly ReadKind[]): boolean {
  return kinds.every((it) => !unread.has(it));
}

interface Installed extends Pick<Examining, "reader" | "remedies"> {
  readonly survey: Survey;
  readonly fleet: ReadFleet;
  readonly install: Install | null;
  readonly running: Running;
  readonly helmValues: readonly NeededValues[];
}

async function installFindings(sources: Installed): Promise<readonly Finding[]> {
  const { survey, fleet, running } = sources;
  const { state, isShown } = survey;
  const uses = usesIn(state).filter(({ gitRepo, shownBy }) =>
    gitRepo === null ? shownBy.some((it) => it.namespace === "" || isShown(it.namespace)) : isShown(gitRepo.namespace),
  );
  const hasRules = hasRead(fleet, ofRules);
  const isComplete = hasRules && hasRead(fleet, ofVerdicts) && !fleet.isNarrowed;
  const causes = [
    ...hostFindings(uses, sources),
    ...(await secretFindings(uses, {
      ...sources,
      clusters: [...state.inventory.clusters()],
      gitRepos: [...state.inventory.gitRepos()],
    })),
    ...(hasRules ? unreportedFindings(sources) : []),
  ];
  const stuck = stuckFindings(uses, { ...sources, denied: findDenied(fleet.notifications) });
  const mayRun = running.state !== "stopped";
  return [
    ...causes,
    ...notificationFindings({ ...sources, objects: fleet.notifications, mayRun, isComplete, found: [...causes, ...stuck] }),
    ...stuck,
    ...(hasRules && hasRead(fleet, ofVerdicts) ? pagerFindings(survey, sources) : []),
  ];
}

/** What is not checked without each kind. */
const shownBy: Readonly<Record<ReadKind, string>> = {
  GitRepo: "GitRepos",
  HelmOp: "HelmOps",
  Cluster: "stages",
  ClusterGroup: "stages",
  Job: "app health",
  Bundle: "app health",
  BundleDeployment: "app health",
  Notification: "notification and paging coverage",
  ClusterNotification: "notification and paging coverage",
  Delivery: "stuck deliveries",
};

/** `ownNamespace` is "" if the reader has asked for no other. */
function unreadFindings({ unread, isNarrowed }: ReadFleet, ownNamespace: string): readonly Finding[] {
  const kinds = (Object.keys(shownBy) as ReadKind[]).filter((it) => unread.has(it));
  const what = [...new Set(kinds.map((it) => shownBy[it]))].join(", ");
  const remedy = `list their objects. To check a namespace other than ${ownNamespace}, specify it with -n`;
  return [
    ...(kinds.length === 0
      ? []
      : [
          notChecked(
            capitalised(what),
            `list the kinds ${kinds.join(", ")}. If you have access to one namespace, specify it with -n`,
          ),
        ]),
    ...(isNarrowed && ownNamespace !== "" ? [notChecked("Other namespaces", remedy)] : []),
  ];
}
