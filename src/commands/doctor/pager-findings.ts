import { getBundleApp } from "../../core/app/app-resolver.ts";
import { isWebhook } from "../../core/destination/kinds.ts";
import { evaluateRuleFilter } from "../../core/message/rule-filter.ts";
import { toMessageGitRepo } from "../../core/message/compose.ts";
import { createSampleMessage } from "../../core/message/sample-message.ts";
import { formatNameList } from "../../core/message/sentences/names.ts";
import { getPresetJoinMode } from "../../core/notification/presets/joins.ts";
import { type Rule, isMutedFor } from "../../core/notification/rule.ts";
import { type CoreState, getStageResolver } from "../../core/state/core-state.ts";
import type { ShellCommand } from "../../core/text/shell-command.ts";
import type { Stage } from "../../core/verdict/stage.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import { type DoctorFinding, formatNounCount } from "./finding.ts";
import type { RemedyBuilder } from "./remedies.ts";
import { type SurveyedGitRepo, type StagedDeployment, type FleetSurvey, getGitRepoFullName } from "./survey.ts";
import { getNotificationKey } from "../../core/state/notification-set.ts";

/** One warning for each workspace with apps in production whose failure would page nobody. */
export function checkPagingCoverage(
  { state, gitRepos }: FleetSurvey,
  { install, remedies }: { install: Install | null; remedies: RemedyBuilder },
): readonly DoctorFinding[] {
  // The gauge covers every app. `doctor` cannot see whether Alertmanager has a route for it.
  if (install?.settings.appMetrics === true) return [];
  const byNamespace = Map.groupBy(gitRepos, (it) => it.view.gitRepo.namespace);
  return [...byNamespace].flatMap(([namespace, workspaceGitRepos]): DoctorFinding | [] => {
    const uncovered = workspaceGitRepos.flatMap((it) =>
      listUncoveredApps(state, it).map((app) => ({ app, gitRepo: it.view.gitRepo })),
    );
    if (uncovered[0] === undefined) return [];
    const apps = [...new Set(uncovered.map((it) => it.app))].sort();
    const problem = `Paging is not configured for ${formatNounCount(apps.length, "production app")} in ${namespace}: ${formatNameList(apps, 0)}.`;
    const createWarning = (remedy: string, command: ShellCommand): DoctorFinding => ({
      severity: "warning",
      code: "NoPager",
      message: `${problem} ${remedy}`,
      commands: [command],
    });
    const hasPager =
      workspaceGitRepos.some((it) => listPagerRules(state, it).length > 0) ||
      state.notifications.byKey.has(getNotificationKey({ kind: "Notification", namespace, name: "pagerduty" }));
    if (hasPager)
      return createWarning(
        "To see what the paging destination excludes, run:",
        remedies.signalman(["explain", getGitRepoFullName(uncovered[0].gitRepo), { "--notifications": true }]),
      );
    const webhook = { preset: "pagerduty", auth: { body: { secretRef: { name: "pagerduty", key: "routingKey" } } } };
    const destinations = [{ name: "pagerduty", when: "production", webhook }];
    const create = remedies.createNotification({ name: "pagerduty", namespace }, { destinations });
    return createWarning(
      "Use Alertmanager (docs/guide/chat-and-paging.md). For PagerDuty, run this command and then run doctor again:",
      create,
    );
  });
}

/** A custom webhook counts as a pager only if it goes to PagerDuty. Nothing else shows what its receiver does. */
function listPagerRules({ notifications }: CoreState, { view: { gitRepo } }: SurveyedGitRepo): readonly Rule[] {
  const isPager = ({ config }: Rule) =>
    isWebhook(config) && (getPresetJoinMode(config) === "alert" || /^https:\/\/[^/]*\.pagerduty\.com\//.test(config.url));
  return notifications.resolution.getRules(gitRepo).rules.filter((it) => isPager(it) && !isMutedFor(it, gitRepo));
}

function listUncoveredApps(state: CoreState, surveyed: SurveyedGitRepo): readonly string[] {
  const covers = listPagerRules(state, surveyed).map((rule) => createCoverageTest(state, { rule, surveyed }));
  const uncovered = surveyed.deployments.filter((it) => it.stage.isProduction && !covers.some((cover) => cover(it)));
  const bundles = new Set(uncovered.map((it) => it.deployment.bundleName));
  return [...bundles].map((it) => getBundleApp(surveyed.view.gitRepo, it).name);
}

/**
 * Returns a predicate for whether the rule would report a failure of one bundle on one cluster. The rule's filter is evaluated
 * once for each bundle and stage.
 */
function createCoverageTest(
  state: CoreState,
  { rule, surveyed: { view, apps } }: { rule: Rule; surveyed: SurveyedGitRepo },
): (staged: StagedDeployment) => boolean {
  const resolver = getStageResolver(state, view, rule.targets);
  const bundles = new Map([...view.bundles.values()].map((it) => [it.name, it]));
  const sampleFields = { target: rule.target, gitRepo: toMessageGitRepo(view.gitRepo) };
  const matchesFailure = (name: string, stage: Stage) =>
    (["AppFailed", "GitRepoFailed"] as const).some((event) => {
      const sample = createSampleMessage(event, sampleFields, apps.getIdentity(bundles.get(name) ?? { name }));
      return evaluateRuleFilter(rule, { ...sample, stages: [stage] }).kind === "yes";
    });
  const cache = new Map<string, boolean>();
  return ({ deployment }) => {
    if (resolver.findTarget(deployment) !== rule.target) return false;
    const stage = resolver.getStage(deployment, rule.target);
    const key = `${deployment.bundleName} ${stage.isProduction} ${stage.name}`;
    const isCovered = cache.get(key) ?? matchesFailure(deployment.bundleName, stage);
    cache.set(key, isCovered);
    return isCovered;
  };
}
