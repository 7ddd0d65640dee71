import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";

type Written = Record<string, object>;

export interface InstalledDestination {
  readonly name: string;
  readonly unchanged?: unknown;
  readonly github?: Written;
  readonly history?: object;
}

interface DefaultValues {
  readonly clusterNotification: {
    readonly name: string;
    readonly spec: { readonly destinations: readonly InstalledDestination[] };
  };
}

/**
 * The ClusterNotification of the README's `helm` command. It is made from the chart's values, because most tests have no Helm.
 * test/repository/deploy/chart/defaults.test.ts compares it with what Helm renders.
 */
export function readmeInstall() {
  const values = parse(readFileSync(join(import.meta.dirname, "../../../deploy/chart/values.yaml"), "utf8")) as DefaultValues;
  const { name, spec } = values.clusterNotification;
  const destinations: InstalledDestination[] = spec.destinations.map((it) => ({ ...it, unchanged: "skip" }));
  destinations.push({ name: "history", history: {} });
  return { name, spec: { helmOps: {}, destinations } };
}
