import { execFileSync } from "node:child_process";
import { delimiter, dirname, join } from "node:path";
import { parseAllDocuments } from "yaml";
import { findHelm, renderChart, type RenderOptions } from "../../../../scripts/generate/helm.ts";
import type { Manifest } from "../../../e2e/servers/control-plane/apply.ts";
import { root } from "../../docs/markdown.ts";

export const helm = findHelm() ?? missing();
export const chartFolder = join(root, "deploy/chart");
/** 0.6.0, the last release whose defaults report nothing and can read every Secret. */
export const beforeSafeDefaults = "53494d81";

/** The chart's objects by "Kind name", or by "Kind namespace/name" outside of the release's namespace. */
export function render(options: RenderOptions = {}): ReadonlyMap<string, Manifest> {
  return parseObjects(renderChart(helm, options), options.namespace);
}

/** Like `render`, for the chart in `folder`, with values in the form of a values file. */
export function renderValues(values: object, folder = chartFolder): ReadonlyMap<string, Manifest> {
  const args = ["template", "signalman", folder, "--namespace=signalman", "--values=-"];
  return parseObjects(execFileSync(helm, args, { input: JSON.stringify(values), encoding: "utf8", stdio: "pipe" }));
}

export function runKustomize(folder: string): string {
  // kubectl is installed in the same folder as helm.
  const PATH = `${process.env["PATH"] ?? ""}${delimiter}${dirname(helm)}`;
  return execFileSync("kubectl", ["kustomize", folder], { encoding: "utf8", env: { ...process.env, PATH } });
}

export function parseObjects(text: string, namespace = "signalman"): ReadonlyMap<string, Manifest> {
  const objects = parseAllDocuments(text)
    .map((it) => it.toJS() as Manifest | null)
    .filter((it) => it !== null);
  return new Map(objects.map((it) => [keyOf(it, namespace), it]));
}

/** Writes the chart of a commit into the empty `folder`. */
export function extractChart(commit: string, folder: string): void {
  const input = execFileSync("git", ["archive", `${commit}:deploy/chart`], { cwd: root, maxBuffer: 10_000_000 });
  execFileSync("tar", ["--extract", `--directory=${folder}`], { input });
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
