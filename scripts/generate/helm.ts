import { execFileSync } from "node:child_process";
import { accessSync, constants } from "node:fs";
import { delimiter, join } from "node:path";

const chart = join(import.meta.dirname, "../../deploy/chart");

/** Finds helm: in `HELM`, on the PATH, or where test/node/cluster/install.sh installs it. Returns null if it is not found. */
export function findHelm(env: Readonly<Record<string, string | undefined>> = process.env): string | null {
  const cache = env["XDG_CACHE_HOME"] ?? join(env["HOME"] ?? "/root", ".cache");
  const installed = join(env["SIGNALMAN_NODE_FOLDER"] ?? join(cache, "signalman/node"), "kubernetes/bin");
  const folders = [...(env["PATH"] ?? "").split(delimiter).filter((it) => it !== ""), installed];
  return [env["HELM"], ...folders.map((it) => join(it, "helm"))].find((it) => it !== undefined && isProgram(it)) ?? null;
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

export interface RenderOptions {
  /** In the syntax of `--set`: `name=value`. */
  readonly set?: readonly string[];
  /** A whole file of values. */
  readonly valuesFile?: string;
  /** The files of templates/ to render; all by default. */
  readonly only?: readonly string[];
  readonly release?: string;
  readonly namespace?: string;
  /** Further flags of `helm template`. */
  readonly flags?: readonly string[];
}

/** Renders the chart with `helm template`. Throws with Helm's message if that fails. */
export function renderChart(helm: string, options: RenderOptions = {}): string {
  const { set = [], valuesFile, only = [], release = "signalman", namespace = "signalman", flags = [] } = options;
  const args = [
    "template",
    release,
    chart,
    `--namespace=${namespace}`,
    ...set.flatMap((it) => ["--set", it]),
    ...(valuesFile === undefined ? [] : ["--values", valuesFile]),
    ...only.flatMap((it) => ["--show-only", `templates/${it}`]),
    ...flags,
  ];
  return execFileSync(helm, args, { encoding: "utf8", stdio: ["ignore", "pipe", "pipe"] });
}
