import { appOfBundle } from "../../core/app/apps-on.ts";
import { isWebhook } from "../../core/destination/kinds.ts";
import { asksFor } from "../../core/message/asks-for.ts";
import { reportedGitRepo } from "../../core/message/compose.ts";
import { sampleMessage } from "../../core/message/sample-message.ts";
import { listNames } from "../../core/message/sentences/names.ts";
import { joinsOf } from "../../core/notification/presets/joins.ts";
import { type Rule, isMutedFor } from "../../core/notification/rule.ts";
import { type CoreState, stagingOf } from "../../core/state/core-state.ts";
import type { ShellCommand } from "../../core/text/shell-command.ts";
import type { Stage } from "../../core/verdict/stage.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import { type Finding, counted } from "./finding.ts";
import type { Remedies } from "./remedies.ts";
import { type JudgedGitRepo, type Placed, type Survey, fullNameOf } from "./survey.ts";
import { keyOf } from "../../core/state/notification-set.ts";

/** One warning for each workspace with apps in production whose failure would page nobody. */
export function pagerFindings(
  { state, gitRepos }: Survey,
  { install, remedies }: { install: Install | null; remedies: Remedies },
): readonly Finding[] {
  // The gauge has every app. Whether Alertmanager has a route for it cannot be seen from here.
  if (install?.settings.appMetrics === true) return [];
  const byNamespace = Map.groupBy(gitRepos, (it) => it.view.gitRepo.namespace);
  return [...byNamespace].flatMap(([namespace, own]): Finding | [] => {
    const uncovered = own.flatMap((it) => uncoveredApps(state, it).map((app) => ({ app, gitRepo: it.view.gitRepo })));
    if (uncovered[0] === undefined) return [];
    const apps = [...new Set(uncovered.map((it) => it.app))].sort();
    const found = `Paging is not configured for ${counted(apps.length, "production app")} in ${namespace}: ${listNames(apps, 0)}.`;
    const warning = (remedy: string, command: ShellCommand): Finding => ({
      severity: "warning",
      code: "NoPager",
      message: `${found} ${remedy}`,
      commands: [command],
    });
    const hasPager =
      own.some((it) => pagersOf(state, it).length > 0) ||
      state.notifications.known.has(keyOf({ kind: "Notification", namespace, name: "pagerduty" }));
    if (hasPager)
      return warning(
        "To see what the paging destination excludes, run:",
        remedies.signalman(["explain", fullNameOf(uncovered[0].gitRepo), { "--notifications": true }]),
      );
    const webhook = { preset: "pagerduty", auth: { body: { secretRef: { name: "pagerduty", key: "routingKey" } } } };
    const destinations = [{ name: "pagerduty", when: "production", webhook }];
    const create = remedies.createNotification({ name: "pagerduty", namespace }, { destinations });
    return warning(
      "Use Alertmanager (docs/guide/chat-and-paging.md). For PagerDuty, run this command and then run doctor again:",
      create,
    );
  });
}

/** A webhook of the user's own is a pager only if it goes to PagerDuty. Nothing else shows what its receiver does. */
function pagersOf({ notifications }: CoreState, { view: { gitRepo } }: JudgedGitRepo): readonly Rule[] {
  const isPager = ({ config }: Rule) =>
    isWebhook(config) && (joinsOf(config) === "alert" || /^https:\/\/[^/]*\.pagerduty\.com\//.test(config.url));
  return notifications.resolution.rulesOf(gitRepo).rules.filter((it) => isPager(it) && !isMutedFor(it, gitRepo));
}

function uncoveredApps(state: CoreState, judged: JudgedGitRepo): readonly string[] {
  const covers = pagersOf(state, judged).map((rule) => covering(state, { rule, judged }));
  const uncovered = judged.placed.filter((it) => it.stage.isProduction && !covers.some((cover) => cover(it)));
  const bundles = new Set(uncovered.map((it) => it.deployment.bundleName));
  return [...bundles].map((it) => appOfBundle(judged.view.gitRepo, it).name);
}

/** Returns a test for whether the rule hears of a failure in one place. Its filter is asked once for each bundle and stage. */
function covering(
  state: CoreState,
  { rule, judged: { view, apps } }: { rule: Rule; judged: JudgedGitRepo },
): (placed: Placed) => boolean {
  const staging = stagingOf(state, view, rule.targets);
  const bundles = new Map([...view.bundles.values()].map((it) => [it.name, it]));
  const place = { target: rule.target, gitRepo: reportedGitRepo(view.gitRepo) };
  const hears = (name: string, stage: Stage) =>
    (["AppFailed", "GitRepoFailed"] as const).some((event) => {
      const sample = sampleMessage(event, place, apps.identityOf(bundles.get(name) ?? { name }));
      return asksFor(rule, { ...sample, stages: [stage] }).kind === "yes";
    });
  const answers = new Map<string, boolean>();
  return ({ deployment }) => {
    if (staging.targetOn(deployment) !== rule.target) return false;
    const stage = staging.stageOn(deployment, rule.target);
    const key = `${deployment.bundleName} ${stage.isProduction} ${stage.name}`;
    const answer = answers.get(key) ?? hears(deployment.bundleName, stage);
    answers.set(key, answer);
    return answer;
  };
}
