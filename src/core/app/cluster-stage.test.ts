import { expect, test } from "vitest";
import { clusterStageOf } from "./cluster-stage.ts";
import { stageOf } from "./stage.ts";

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
    expect(stageOf({ target: "", cluster: clusterStageOf(labels, targets) })).toMatchObject({ name, isProduction });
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
    expect(stageOf({ target, named, cluster: { name: "prod", isProduction: true } })).toEqual({ name, isProduction });
  },
);
