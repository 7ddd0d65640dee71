import { type PreflightRuleUse, isMutedUse, listAllRuleUses } from "../../core/active-rules/preflight/rule-uses.ts";
import type { DnsResolver } from "../../http/resolve.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import { type UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import { compareCheckins, checkCheckinInterval, findEffectiveInterval, setCheckinInterval } from "./checkin-interval.ts";
import { chooseInstall } from "./choose-install.ts";
import { checkDefaultNotification } from "./default-notification.ts";
import { checkEgress } from "./egress-findings.ts";
import { type DoctorFinding, createNotCheckedFinding, findingSeverities } from "./finding.ts";
import { type DetectedGitHost, detectGitHosts } from "./git-hosts.ts";
import { type NeededValues, readNeededValues } from "./helm-values.ts";
import { checkGitHosts } from "./host-findings.ts";
import { checkIneffectiveSettings } from "./ineffective-settings.ts";
import { checkMonitoring } from "./monitoring-findings.ts";
import { findDeniedNotifications, checkNotifications } from "./notification-findings.ts";
import { checkPagingCoverage } from "./pager-findings.ts";
import { type FleetObjects, type ReadKind, readFleetObjects } from "./read-fleet.ts";
import type { RemedyBuilder } from "./remedies.ts";
import { type RunningStatus, checkRunning, hasCrds, readLeases } from "./running.ts";
import { checkSecretAccess } from "./secret-access.ts";
import { findSecretProblems } from "./secret-findings.ts";
import { checkStuckReports } from "./stuck-findings.ts";
import { type FleetSurvey, surveyFleet } from "./survey.ts";
import { type DoctorAppProblem, listOfflineClusters, listAppProblems } from "./app-problems.ts";
import { checkUnreportedGitRepos } from "./unreported.ts";
import { addUpgradeCommands, readUpgradePlan } from "./upgrade-plan.ts";
import { type ClusterVersions, readClusterVersions } from "./versions.ts";
import { type WorkspaceSummary, checkProductionByDefault, summarizeWorkspaces } from "./workspaces.ts";
import { capitalize } from "../../core/text/letter-case.ts";

/** Everything that `doctor` shows. It contains no secrets, and no text of Fleet's errors. The field names are public JSON. */
export interface DoctorReport extends Pick<ClusterVersions, "kubernetes" | "fleet"> {
  readonly signalman: Pick<RunningStatus, "state" | "namespace"> & { readonly isFromGit: boolean };
  /** Errors come first, and among them a cause before its effects. */
  readonly findings: readonly DoctorFinding[];
  readonly workspaces: readonly WorkspaceSummary[];
  /** The apps that have a problem; null if the user may not read the objects that show them. */
  readonly troubles: readonly DoctorAppProblem[] | null;
  /** The clusters that have missed their check-ins. */
  readonly silentClusters: ReturnType<typeof listOfflineClusters>;
  readonly gitHosts: readonly DetectedGitHost[];
  /** null once Signalman is installed. Missing values are then findings. */
  readonly helmValues: readonly NeededValues[] | null;
}

interface ExamineOptions {
  readonly reader: UserReader;
  readonly remedies: RemedyBuilder;
  /** undefined for the system's resolver. */
  readonly resolve: DnsResolver | undefined;
  /** The only namespace to show; "" for all. */
  readonly namespace: string;
  /** The namespace of the install that the user has chosen; "" for none. */
  readonly installNamespace: string;
  readonly now: () => number;
  readonly onProgress: (count: number) => void;
}

/** Throws KubernetesError if the cluster fails, but not if it denies the user access. */
export async function examineCluster(options: ExamineOptions): Promise<DoctorReport> {
  const { reader, remedies, namespace, installNamespace, now, onProgress } = options;
  const [versions, signalman] = await Promise.all([readClusterVersions(reader), readSignalman(reader, installNamespace)]);
  const { chosen, install, hasOwnKinds, ownIntervalMs } = signalman;
  // Taken before the fleet is read, which may take longer than a Lease lasts.
  const leasesMs = now();
  const ownNamespace = namespace || reader.client.namespace || "default";
  const read = await readFleetObjects(reader, { namespace: ownNamespace, hasOwnKinds, onProgress });
  const { fleetNamespace } = versions;
  const fleetMs = versions.fleet.checkinIntervalMs;
  const ownMs = await findEffectiveInterval({ ownMs: ownIntervalMs, fleetMs }, { install, fleetNamespace });
  const checkins = compareCheckins(read, { ownMs, fleetMs }, leasesMs);
  const fleet = setCheckinInterval(read, checkins.expectedMs);
  const survey = surveyFleet(fleet, { install, namespace, now: now() });
  const gitRepos = survey.gitRepos.map((it) => it.view.gitRepo);
  const helmValues = await readNeededValues(reader, gitRepos, checkins.overdue.length === 0 ? checkins.fleetMs : null);
  const hasNotifications = fleet.notifications.length > 0;
  const running = await checkRunning({ ...options, ...signalman, hasNotifications, helmValues, now: leasesMs });
  const isInstalled = running.state !== "notInstalled";
  const findings = [
    ...versions.findings,
    ...running.findings,
    ...(isInstalled && hasOwnKinds ? await checkInstall({ ...options, survey, fleet, install, running }) : []),
    ...checkCheckinInterval(checkins, { install, remedies, fleetNamespace }),
    ...checkProductionByDefault(survey, remedies),
    ...chosen.findings,
    ...reportUnreadKinds(fleet, namespace === "" ? ownNamespace : ""),
  ];
  return {
    kubernetes: versions.kubernetes,
    fleet: versions.fleet,
    signalman: { state: running.state, namespace: running.namespace, isFromGit: install?.isFromGit ?? false },
    findings: findings.sort((one, other) => findingSeverities.indexOf(one.severity) - findingSeverities.indexOf(other.severity)),
    workspaces: summarizeWorkspaces(survey),
    troubles: hasRead(fleet, verdictKinds) ? listAppProblems(survey) : null,
    silentClusters: listOfflineClusters(survey),
    gitHosts: detectGitHosts(gitRepos),
    helmValues: isInstalled ? null : helmValues,
  };
}

async function readSignalman(reader: UserReader, namespace: string) {
  const [choice, hasOwnKinds] = await Promise.all([chooseInstall(reader, namespace), hasCrds(reader)]);
  // Signalman cannot work without its CRDs, so it counts as not installed even if the user may not list Deployments.
  const chosen = choice.install === forbidden && !hasOwnKinds ? { install: null, findings: [], isAmbiguous: false } : choice;
  const install = chosen.install === forbidden ? null : chosen.install;
  const leases = hasOwnKinds || install !== null ? await readLeases(reader, install?.namespace ?? namespace) : [];
  const leaseIntervalMs = leases === forbidden ? undefined : leases.find((it) => it.isHeld)?.checkinIntervalMs;
  const ownIntervalMs = install?.settings.agentCheckinIntervalMs ?? leaseIntervalMs ?? null;
  return { chosen, install, leases, hasOwnKinds, ownIntervalMs } as const;
}

/** The kinds without which a verdict, or a rule, would be a guess. */
const verdictKinds: readonly ReadKind[] = ["GitRepo", "Job", "Bundle", "BundleDeployment", "Cluster", "ClusterGroup"];
const ruleKinds: readonly ReadKind[] = ["GitRepo", "Notification", "ClusterNotification"];

function hasRead({ forbiddenKinds }: FleetObjects, kinds: readonly ReadKind[]): boolean {
  return kinds.every((it) => !forbiddenKinds.has(it));
}

interface InstallContext extends Pick<ExamineOptions, "reader" | "remedies" | "resolve"> {
  readonly survey: FleetSurvey;
  readonly fleet: FleetObjects;
  readonly install: Install | null;
  readonly running: RunningStatus;
}

async function checkInstall(context: InstallContext): Promise<readonly DoctorFinding[]> {
  const { survey, fleet, running, install } = context;
  const { shown = [], hidden = [] } = Object.groupBy(listAllRuleUses(survey.state), (it) =>
    isShownUse(it, survey) ? "shown" : "hidden",
  );
  const active = shown.filter((it) => !isMutedUse(it));
  const hasRules = hasRead(fleet, ruleKinds);
  const isComplete = hasRules && hasRead(fleet, verdictKinds) && !fleet.isNamespaceOnly;
  const ofCredentials = [...checkGitHosts(active, context), ...(await findSecretProblems(shown, context))];
  const ofSettings = install === null ? [] : await checkSettings(shown, { ...context, install, hiddenUses: hidden });
  const unreported = hasRules ? checkUnreportedGitRepos(context) : [];
  const stuck = checkStuckReports(active, { ...context, denied: findDeniedNotifications(fleet.notifications) });
  const found = [...ofCredentials, ...ofSettings, ...unreported, ...stuck];
  const mayRun = running.state !== "stopped";
  // The commands of `ofSettings` upgrade Signalman, so the edits that an upgrade needs come before them.
  return [
    ...ofCredentials,
    ...checkNotifications({ ...context, objects: fleet.notifications, mayRun, isComplete, found }),
    ...ofSettings,
    ...unreported,
    ...stuck,
    ...(hasRules && hasRead(fleet, verdictKinds) ? checkPagingCoverage(survey, context) : []),
  ];
}

function isShownUse({ gitRepo, shownBy }: PreflightRuleUse, { isShown }: FleetSurvey): boolean {
  if (gitRepo !== null) return isShown(gitRepo.namespace);
  return shownBy.some((it) => it.namespace === "" || isShown(it.namespace));
}

/** The findings that a change of the Helm values or of the manifests fixes. */
async function checkSettings(
  uses: readonly PreflightRuleUse[],
  given: InstallContext & { readonly install: Install; readonly hiddenUses: readonly PreflightRuleUse[] },
): Promise<readonly DoctorFinding[]> {
  const { reader, install, fleet } = given;
  const context = { ...given, plan: await readUpgradePlan(reader, install) };
  const beforeUpgrade = [
    ...(await checkEgress(uses, context)),
    ...(await checkSecretAccess(uses, context)),
    ...(hasRead(fleet, ruleKinds) ? checkDefaultNotification(fleet.notifications, context) : []),
  ];
  return [
    ...addUpgradeCommands(beforeUpgrade, context),
    ...(await checkMonitoring(context)),
    ...checkIneffectiveSettings(context),
  ];
}

/** What cannot be checked if a kind is unreadable. */
const checksByKind: Readonly<Record<ReadKind, string>> = {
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

/** `ownNamespace` is "" if the user has selected a namespace. */
function reportUnreadKinds({ forbiddenKinds, isNamespaceOnly }: FleetObjects, ownNamespace: string): readonly DoctorFinding[] {
  const kinds = (Object.keys(checksByKind) as ReadKind[]).filter((it) => forbiddenKinds.has(it));
  const what = [...new Set(kinds.map((it) => checksByKind[it]))].join(", ");
  const findings: DoctorFinding[] = [];
  if (kinds.length > 0) {
    const permission = `list the kinds ${kinds.join(", ")}. If you have access to one namespace, specify it with -n`;
    findings.push(createNotCheckedFinding(capitalize(what), permission));
  }
  if (isNamespaceOnly && ownNamespace !== "") {
    const permission = `list their objects. To check a namespace other than ${ownNamespace}, specify it with -n`;
    findings.push(createNotCheckedFinding("Other namespaces", permission));
  }
  return findings;
}
