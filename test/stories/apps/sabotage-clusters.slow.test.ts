import { test } from "vitest";
import { altering, expectFound } from "../random/sabotage.ts";
import { playClusters } from "./play-clusters.ts";
import type { TroubledFleet } from "./troubled-fleet.ts";

/** Fleet then reports that no Pod is available, which gets the short grace period of an error. */
function hidingPods(it: TroubledFleet): void {
  const setPods = it.setPods.bind(it);
  it.setPods = (app, clusters, available) => setPods(app, clusters, available === "all" ? available : "0/2", { isError: true });
}

test.each([
  ["the pager gets no trigger", altering(/"trigger"/, '"resolve"'), /^a missing call/],
  ["a drain looks like an outage", hidingPods, /^a needless call/],
])("sabotage: it is detected if %s", (_, sabotage, finding) => expectFound(finding, (seed) => playClusters(seed, { sabotage })));
