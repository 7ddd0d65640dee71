import { expect, test } from "vitest";
import { readStageTargets } from "../fleet/stage-targets.ts";
import { resolveClusterStage, applyFleetTargets } from "./cluster-stage.ts";
import { resolveStage } from "./stage.ts";

const platform = (name: string) => ({ name, isOfTenant: false });
const tenant = (name: string) => ({ name, isOfTenant: true });

test.each([
  [{ env: "dev" }, [], "dev", false],
  [{ Environment: "Production" }, [], "Production", true],
  [{ "example.com/env": "stg" }, [], "stg", false],
  [{ stage: "prod-eu" }, [], "prod-eu", true],
  [{ env: "blue" }, [], "", true],
  [{ region: "prod" }, [], "", true],
  [{}, [], "", true],
  [{ env: "dev", stage: "prod" }, [], "prod", true],
  [{ "signalman.dev/stage": "blue", env: "dev" }, [], "blue", false],
  [{ "signalman.dev/stage": "blue" }, [], "blue", true],
  [{ env: "test" }, [platform("staging")], "staging", false],
  [{ env: "dev" }, [platform("eu")], "dev", false],
  [{}, [platform("eu")], "eu", true],
  [{ env: "prod" }, [platform("dev")], "prod", true],
  [{ env: "prod" }, [tenant("dev")], "prod", true],
  [{}, [tenant("dev")], "dev", true],
  [{ env: "dev" }, [tenant("prod")], "prod", true],
])(
  "a cluster with the labels %j in the targets %j has the stage %j, and production is %s",
  (labels, targets, name, isProduction) => {
    expect(resolveStage({ target: "", cluster: resolveClusterStage({ labels, displayName: "oslo" }, targets) })).toMatchObject({
      name,
      isProduction,
    });
  },
);

test.each([
  ["", "dev", "dev", false],
  ["", "prod", "prod", true],
  ["staging", "", "staging", true],
  ["eu", "", "eu", true],
  ["eu", "dev", "dev", false],
])(
  "on a production cluster, the target %j and the folder %j give %j, and production is %s",
  (target, named, name, isProduction) => {
    expect(resolveStage({ target, named, cluster: { name: "prod", isProduction: true } })).toEqual({ name, isProduction });
  },
);

test.each([
  ["dev", {}, "dev", false],
  ["dev-01", {}, "dev", false],
  ["shop-dev", {}, "dev", false],
  ["rke2-test-cluster", {}, "test", false],
  ["Staging-Oslo", {}, "staging", false],
  ["eu-integration", {}, "integration", false],
  ["shop-non-production", {}, "nonproduction", false],
  ["prod-eu-2", {}, "prod", true],
  ["prod-and-dev", {}, "prod", true],
  ["dev-tools", {}, "", true],
  ["live-and-test", {}, "", true],
  ["sap-integration", {}, "", true],
  ["oslo", { role: "staging" }, "staging", false],
  ["oslo", { "example.com/site": "qa-2" }, "qa", false],
  ["oslo", { tier: "int" }, "", true],
  ["oslo", { team: "qa" }, "", true],
  ["shop-dev", { tier: "production" }, "production", true],
  ["prod", { tier: "dev" }, "prod", true],
  ["dev", { env: "prod" }, "prod", true],
  ["prod", { env: "dev" }, "dev", false],
  ["dev", { env: "blue" }, "", true],
  ["dev", { "signalman.dev/stage": "blue" }, "blue", true],
])("the cluster %s with the labels %j has the stage %j, and production is %s", (...[displayName, labels, name, isProduction]) => {
  expect(resolveStage({ target: "", cluster: resolveClusterStage({ labels, displayName }, []) })).toMatchObject({
    name,
    isProduction,
  });
});

test.each([
  ["oslo", [], [{ name: "staging", clusterName: "oslo" }], "staging"],
  ["oslo", [], [{ clusterGroup: "qa" }], "qa"],
  ["oslo", [{ name: "dev", clusterSelector: { matchLabels: { size: "small" } } }], [{ clusterSelector: {} }], "dev"],
  ["oslo", [], [{ name: "dev", clusterSelector: {} }], ""],
  ["oslo", [], [{ name: "dev", clusterName: "oslo", clusterGroupSelector: { matchLabels: { size: "small" } } }], ""],
  ["oslo", [], [{ name: "dev-tools", clusterName: "oslo" }], ""],
  ["oslo", [], [{ name: "dev", clusterGroup: "prod" }], "prod"],
  ["shop-dev", [], [{ name: "prod", clusterName: "shop-dev" }], "prod"],
  ["shop-dev", [{ name: "prod", clusterName: "shop-dev" }], [{ clusterSelector: {} }], "dev"],
])(
  "the cluster %s in the customizations %j and the GitRepo's targets %j has the stage %j",
  (...[displayName, first, last, name]) => {
    const { stageTargets = [] } = readStageTargets({ targets: [...first, ...last], targetRestrictions: last });
    expect(applyFleetTargets(resolveClusterStage({ labels: {}, displayName }, []), stageTargets).name).toBe(name);
  },
);
