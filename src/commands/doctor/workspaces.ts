import { getBundleApp } from "../../core/app/app-resolver.ts";
import type { StageHint } from "../../core/app/cluster-stage.ts";
import { isProductionWithoutName } from "../../core/app/stage.ts";
import type { ClusterRecord } from "../../core/fleet/record.ts";
import { compareStageNames } from "../../core/fleet/stage-names.ts";
import { formatNameList } from "../../core/message/sentences/names.ts";
import type { CoreState } from "../../core/state/core-state.ts";
import { type DoctorFinding, formatNounCount } from "./finding.ts";
import type { RemedyBuilder } from "./remedies.ts";
import type { SurveyedGitRepo, StagedDeployment, FleetSurvey } from "./survey.ts";
import { getClusterStage } from "../../core/reports/events/cluster-apps.ts";

export interface ExplainedStage {
  /** "" if nothing names it. */
  readonly stage: string;
  readonly isProduction: boolean;
  readonly why: string;
}

export interface WorkspaceSummary {
  readonly namespace: string;
  /** `name` is the object's, and `displayName` is what Rancher and Signalman's messages call it. */
  readonly clusters: readonly (ExplainedStage & Pick<ClusterRecord, "name" | "displayName">)[];
  /** The apps whose stage differs from their cluster's. */
  readonly appsApart: readonly (ExplainedStage & { readonly app: string })[];
  readonly gitRepos: readonly string[];
  readonly apps: readonly string[];
}

/** Each shown namespace that has a cluster or a GitRepo. */
export function summarizeWorkspaces({ state, gitRepos, isShown }: FleetSurvey): readonly WorkspaceSummary[] {
  const clustersByNamespace = Map.groupBy(state.inventory.clusters(), (it) => it.namespace);
  const gitReposByNamespace = Map.groupBy(gitRepos, (it) => it.view.gitRepo.namespace);
  const namespaces = [...new Set([...clustersByNamespace.keys(), ...gitReposByNamespace.keys()])].filter(isShown).sort();
  return namespaces.map((namespace) => {
    const workspaceGitRepos = gitReposByNamespace.get(namespace) ?? [];
    const clusters = (clustersByNamespace.get(namespace) ?? []).map((it) => ({
      name: it.name,
      displayName: it.displayName,
      ...explainClusterStage(state, it),
    }));
    const exceptions = new Map(
      workspaceGitRepos.flatMap((it) => listAppsWithOwnStage(state, it)).map((it) => [JSON.stringify(it), it]),
    );
    return {
      namespace,
      clusters: clusters.sort(
        (one, other) => compareStageNames(one.stage, other.stage) || (one.displayName < other.displayName ? -1 : 1),
      ),
      appsApart: [...exceptions.values()].sort((one, other) => compareStageNames(one.stage, other.stage)),
      gitRepos: workspaceGitRepos.map((it) => it.view.gitRepo.name),
      apps: [...new Set(workspaceGitRepos.flatMap(listAppNames))].sort(),
    };
  });
}

function listAppNames({ view: { gitRepo, bundles }, apps }: SurveyedGitRepo): readonly string[] {
  return bundles.size === 0 ? [apps.whole.name] : [...bundles.values()].map((it) => getBundleApp(gitRepo, it.name).name);
}

function getClusterStages({ stageResolvers, notifications }: CoreState, namespace: string) {
  return stageResolvers.getClusterStages(notifications.resolution.getStageSources(namespace));
}

function explainClusterStage(state: CoreState, cluster: ClusterRecord): ExplainedStage {
  const stages = getClusterStages(state, cluster.namespace);
  const explicit = stages.getForCluster(cluster);
  const { name: stage, isProduction } = getClusterStage(state, cluster);
  const hint = stages.getDecidingHint(cluster);
  if (hint === null) return { stage, isProduction, why: "no stage is set" };
  return {
    stage,
    isProduction,
    why: explicit.isProduction === undefined ? `${describeStageHint(hint)} is not a known stage` : describeStageHint(hint),
  };
}

function describeStageHint(hint: StageHint): string {
  if (hint.kind === "label") return `label ${hint.key}=${hint.text}`;
  return hint.kind === "target" ? `target ${hint.text}` : "cluster name";
}

function listAppsWithOwnStage(state: CoreState, { view, deployments }: SurveyedGitRepo): WorkspaceSummary["appsApart"] {
  return deployments.flatMap(({ deployment, target, stage }) => {
    const cluster = view.getCluster(deployment);
    if (cluster === null) return [];
    const clusterStage = getClusterStage(state, cluster);
    if (clusterStage.name === stage.name && clusterStage.isProduction === stage.isProduction) return [];
    const app = getBundleApp(view.gitRepo, deployment.bundleName);
    const targetReason = stage.name === target ? `target ${target}` : "the targets of its GitRepo or fleet.yaml";
    const why = stage.name === app.stage ? "the app's name, folder or label" : targetReason;
    return { app: app.name, stage: stage.name, isProduction: stage.isProduction, why };
  });
}

/** A longer command would fill the screen. */
const labelledAtOnceMax = 10;

/** One warning for each workspace with clusters whose apps page only because no stage marks them as non-production. */
export function checkProductionByDefault(
  { state, gitRepos, isShown }: FleetSurvey,
  remedies: RemedyBuilder,
): readonly DoctorFinding[] {
  const isByDefault = ({ stage }: StagedDeployment) => isProductionWithoutName(stage);
  const clusters = new Set(
    gitRepos.flatMap(({ view, deployments }) =>
      deployments.filter(isByDefault).flatMap((it) => view.getCluster(it.deployment) ?? []),
    ),
  );
  const unlabelled = [...clusters].filter(
    (it) => isShown(it.namespace) && getClusterStages(state, it.namespace).getForCluster(it).isProduction === undefined,
  );
  const sorted = unlabelled.sort((one, other) => (one.displayName < other.displayName ? -1 : 1));
  return [...Map.groupBy(sorted, (it) => it.namespace)].map(([namespace, group]): DoctorFinding => {
    const first = group.slice(0, labelledAtOnceMax);
    const label = ["label", "clusters.fleet.cattle.io", ...first.map((it) => it.name), { "--namespace": namespace }];
    const pronoun = group.length === 1 ? "it" : "them";
    const which = group.length > first.length ? `the first ${first.length}` : pronoun;
    const names = group.map((it) => it.displayName);
    const message =
      `No known stage is set for ${formatNounCount(group.length, "cluster")} in ${namespace}: ${formatNameList(names, 0)}. ` +
      `Such clusters are considered production, so their failures can page. Label ${which}, replacing prod with dev or staging where appropriate:`;
    return {
      severity: "warning",
      code: "ProductionByDefault",
      message,
      commands: [remedies.kubectl(...label, "signalman.dev/stage=prod", { "--overwrite": true })],
    };
  });
}
