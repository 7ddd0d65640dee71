import { expect, test } from "vitest";
import type { RecordedChange, Recording } from "../../../src/commands/replay/recording.ts";
import { heardIn } from "./heard.ts";

/** The time in the recording edge at which west is deleted. It has been offline for 11 minutes, and #4 is waiting for it. */
const deletedMs = 5_168_000;

/** From the deletion on, each of these kinds is seen a minute later than the kind before it. */
function inOrder(kinds: readonly string[]) {
  const delayMs = ({ ms, object }: RecordedChange) =>
    ms < deletedMs ? 0 : (kinds.indexOf((object as { kind: string }).kind) + 1) * 60_000;
  return (recording: Recording): Recording => ({
    ...recording,
    changes: recording.changes.map((it) => ({ ...it, ms: it.ms + delayMs(it) })).toSorted((one, other) => one.ms - other.ms),
  });
}

test.each([
  "as recorded",
  "Cluster BundleDeployment Bundle",
  "Cluster Bundle BundleDeployment",
  "BundleDeployment Cluster Bundle",
  "BundleDeployment Bundle Cluster",
  "Bundle Cluster BundleDeployment",
  "Bundle BundleDeployment Cluster",
])("edge: the change that waited for a deleted cluster goes from pending to deployed (%s)", async (order) => {
  const { all } = await heardIn("edge", undefined, { hasTargets: false, edit: inOrder(order.split(" ")) });
  const outcomes = all.filter((it) => it.second * 1_000 >= deletedMs && !/^(?:pending|⏳|🗑️ Cluster west)/.test(it.text));
  expect(outcomes.map((it) => `${it.where}: ${it.text.split(/ · | ⏎ /)[0]}`).toSorted()).toEqual([
    "comment #4: ✅ pay 1.2.0 is deployed to production",
    "head #4 (): success: pay 1.2.0 is deployed to production",
    "slack: ✅ pay 1.1.0 → 1.2.0 is deployed to production",
    "status #4 (): success: pay 1.2.0 is deployed to production",
  ]);
});
