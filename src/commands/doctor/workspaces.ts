import { appOfBundle } from "../../core/app/apps-on.ts";
import type { StageClue } from "../../core/app/cluster-stage.ts";
import { isProductionWithoutName } from "../../core/app/stage.ts";
import type { ClusterRecord } from "../../core/fleet/record.ts";
import { byStageOrder } from "../../core/fleet/stage-words.ts";
import { listNames } from "../../core/message/sentences/names.ts";
import type { CoreState } from "../../core/state/core-state.ts";
import { type Finding, counted } from "./finding.ts";
import type { Remedies } from "./remedies.ts";
import type { JudgedGitRepo, Placed, Survey } from "./survey.ts";
import { stageOfCluster } from "../../core/reports/events/cluster-apps.ts";

export interface StageAndWhy {
  /** "" if nothing names it. */
  readonly stage: string;
  readonly isProduction: boolean;
  readonly why: string;
}

export interface Workspace {
  readonly namespace: string;
  /** `name` is the object's, and `displayName` is what Rancher and Signalman's messages call it. */
  readonly clusters: readonly (StageAndWhy & Pick<ClusterRecord, "name" | "displayName">)[];
  /** The apps that have another stage than their cluster. */
  readonly appsApart: readonly (StageAndWhy & { readonly app: string })[];
  readonly gitRepos: readonly string[];
  readonly apps: readonly string[];
}

/** Each shown namespace that has a cluster or a GitRepo. */
export function workspacesOf({ state, gitRepos, isShown }: Survey): readonly Workspace[] {
  const clustersIn = Map.groupBy(state.inventory.clusters(), (it) => it.namespace);
  const gitReposIn = Map.groupBy(gitRepos, (it) => it.view.gitRepo.namespace);
  const namespaces = [...new Set([...clustersIn.keys(), ...gitReposIn.keys()])].filter(isShown).sort();
  return namespaces.map((namespace) => {
    const own = gitReposIn.get(namespace) ?? [];
    const clusters = (clustersIn.get(namespace) ?? []).map((it) => ({
      name: it.name,
      displayName: it.displayName,
      ...stageAndWhy(state, it),
    }));
    const apart = new Map(own.flatMap((it) => appsApartIn(state, it)).map((it) => [JSON.stringify(it), it]));
    return {
      namespace,
      clusters: clusters.sort(
        (one, other) => byStageOrder(one.stage, other.stage) || (one.displayName < other.displayName ? -1 : 1),
      ),
      appsApart: [...apart.values()].sort((one, other) => byStageOrder(one.stage, other.stage)),
      gitRepos: own.map((it) => it.view.gitRepo.name),
      apps: [...new Set(own.flatMap(appNamesOf))].sort(),
    };
  });
}

function appNamesOf({ view: { gitRepo, bundles }, apps }: JudgedGitRepo): readonly string[] {
  return bundles.size === 0 ? [apps.whole.name] : [...bundles.values()].map((it) => appOfBundle(gitRepo, it.name).name);
}

function stagesIn({ stagings, notifications }: CoreState, namespace: string) {
  return stagings.clustersBy(notifications.resolution.stageSourcesOf(namespace));
}

function stageAndWhy(state: CoreState, cluster: ClusterRecord): StageAndWhy {
  const stages = stagesIn(state, cluster.namespace);
  const own = stages.of(cluster);
  const { name: stage, isProduction } = stageOfCluster(state, cluster);
  const clue = stages.clueOf(cluster);
  if (clue === null) return { stage, isProduction, why: "no stage is set" };
  return { stage, isProduction, why: own.isProduction === undefined ? `${clueText(clue)} is not a known stage` : clueText(clue) };
}

function clueText(clue: StageClue): string {
  if (clue.kind === "label") return `label ${clue.key}=${clue.text}`;
  return clue.kind === "target" ? `target ${clue.text}` : "cluster name";
}

function appsApartIn(state: CoreState, { view, placed }: JudgedGitRepo): Workspace["appsApart"] {
  return placed.flatMap(({ deployment, target, stage }) => {
    const cluster = view.clusterOf(deployment);
    if (cluster === null) return [];
    const usual = stageOfCluster(state, cluster);
    if (usual.name === stage.name && usual.isProduction === stage.isProduction) return [];
    const app = appOfBundle(view.gitRepo, deployment.bundleName);
    const ofOthers = stage.name === target ? `target ${target}` : "the targets of its GitRepo or fleet.yaml";
    const why = stage.name === app.stage ? "the app's name, folder or label" : ofOthers;
    return { app: app.name, stage: stage.name, isProduction: stage.isProduction, why };
  });
}

/** A longer command would fill the screen. */
const labelledAtOnceMax = 10;

/** One warning for each workspace with clusters whose apps page only because nothing says that they are not production. */
export function productionByDefault({ state, gitRepos, isShown }: Survey, remedies: Remedies): readonly Finding[] {
  const isByDefault = ({ stage }: Placed) => isProductionWithoutName(stage);
  const clusters = new Set(
    gitRepos.flatMap(({ view, placed }) => placed.filter(isByDefault).flatMap((it) => view.clusterOf(it.deployment) ?? [])),
  );
  const unsure = [...clusters].filter(
    (it) => isShown(it.namespace) && stagesIn(state, it.namespace).of(it).isProduction === undefined,
  );
  const sorted = unsure.sort((one, other) => (one.displayName < other.displayName ? -1 : 1));
  return [...Map.groupBy(sorted, (it) => it.namespace)].map(([namespace, own]): Finding => {
    const first = own.slice(0, labelledAtOnceMax);
    const label = ["label", "clusters.fleet.cattle.io", ...first.map((it) => it.name), { "--namespace": namespace }];
    const which = own.length > first.length ? `the first ${first.length}` : own.length === 1 ? "it" : "them";
    const names = own.map((it) => it.displayName);
    const message =
      `No known stage is set for ${counted(own.length, "cluster")} in ${namespace}: ${listNames(names, 0)}. ` +
      `Such clusters are considered production, so their failures can page. Label ${which}, replacing prod with dev or staging where appropriate:`;
    return {
      severity: "warning",
      code: "ProductionByDefault",
      message,
      commands: [remedies.kubectl(...label, "signalman.dev/stage=prod", { "--overwrite": true })],
    };
  });
}
