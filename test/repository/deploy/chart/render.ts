import { parseAllDocuments } from "yaml";
import { findHelm, renderChart, type RenderOptions } from "../../../../scripts/generate/helm.ts";
import type { Manifest } from "../../../e2e/servers/control-plane/apply.ts";

export const helm = findHelm() ?? missing();

/** The chart's objects by "Kind name", or by "Kind namespace/name" outside of the release's namespace. */
export function render(options: RenderOptions = {}): ReadonlyMap<string, Manifest> {
  const documents = parseAllDocuments(renderChart(helm, options));
  const objects = documents.map((it) => it.toJS() as Manifest | null).filter((it) => it !== null);
  return new Map(objects.map((it) => [keyOf(it, options.namespace ?? "signalman"), it]));
}

function keyOf({ kind, metadata }: Manifest, home: string): string {
  const isElsewhere = metadata.namespace !== undefined && metadata.namespace !== home;
  return `${kind} ${isElsewhere ? `${metadata.namespace}/` : ""}${metadata.name}`;
}

/** Returns Helm's error message. Throws if Helm accepts the options. */
export function refusal(options: RenderOptions): string {
  let rendered: string;
  try {
    rendered = renderChart(helm, options);
  } catch (error) {
    return (error as { stderr?: string }).stderr ?? String(error);
  }
  throw new Error(`this was to be refused: ${JSON.stringify(options)}\n${rendered.slice(0, 1_000)}`);
}

interface Container {
  readonly image: string;
  readonly args: readonly string[];
  readonly env: readonly { readonly name: string; readonly value?: string }[];
  readonly envFrom?: unknown;
  readonly volumeMounts?: unknown;
}

export interface PodSpec {
  readonly containers: readonly [Container];
  readonly [field: string]: unknown;
}

/** The Pods of a Deployment of the chart. */
export function podsOf(objects: ReadonlyMap<string, Manifest>, name = "signalman"): PodSpec {
  const found = objects.get(`Deployment ${name}`);
  if (found === undefined) throw new Error(`there is no Deployment ${name} among ${[...objects.keys()].join(", ")}`);
  return (found["spec"] as { template: { spec: PodSpec } }).template.spec;
}

/** The variables that the chart writes for `run`. */
export function variablesOf(pods: PodSpec): Readonly<Record<string, string | undefined>> {
  return Object.fromEntries(pods.containers[0].env.map(({ name, value }) => [name, value]));
}

function missing(): never {
  throw new Error("helm is not here. Install it, or run test/node/cluster/install.sh; HELM names one outside of the path.");
}
