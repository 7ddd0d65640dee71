import { isExactVersion } from "../../core/fleet/helm-op.ts";
import { type RawObject, toArray, toName, toObject } from "../../core/fleet/raw-value.ts";
import { filterByAppName } from "../../core/app/version.ts";
import { type BundleFiles, joinPath } from "./bundle-files.ts";
import { listChartTemplates } from "./chart-images.ts";

/** A chart that a Bundle installs. Its version is "" if only a range is known, or nothing. */
export interface DeclaredChart {
  readonly name: string;
  readonly version: string;
}

/** An umbrella chart in git usually keeps its first version forever, so its dependencies are returned instead. May throw. */
export function readDeclaredCharts(folder: string, files: BundleFiles): readonly DeclaredChart[] {
  const chart = files.readObject(joinPath(folder, "Chart.yaml"));
  // A version that YAML reads as a number has lost digits: 1.10 is 1.1.
  const own = { name: toName(chart["name"]), version: typeof chart["version"] === "string" ? chart["version"] : "" };
  if (folder.startsWith(".chart/")) return [own];
  // The version of another local chart is no more meaningful than this chart's.
  const dependencies = [...getDependencies(chart), ...readDependencies(joinPath(folder, "requirements.yaml"), files)].filter(
    (it) => !toName(it["repository"]).startsWith("file:"),
  );
  const sameNamed = dependencies.filter((it) => it["name"] === own.name || it["alias"] === own.name);
  if (sameNamed.length === 0 && (dependencies.length === 0 || mayHaveWorkloads(folder, files))) return [own];
  const wrapped = (sameNamed.length > 0 ? sameNamed : dependencies).map((it) => ({
    name: toName(it["name"]),
    version: resolveVersion(it, folder, files),
  }));
  const named = filterByAppName(own.name, wrapped);
  return named.length > 0 ? named : wrapped;
}

function getDependencies(chart: RawObject): readonly RawObject[] {
  return toArray(chart["dependencies"]).map(toObject);
}

function readDependencies(name: string, files: BundleFiles): readonly RawObject[] {
  return files.has(name) ? getDependencies(files.readObject(name)) : [];
}

/** An `include` that is not indented prints whole objects, as with a library chart. A Job next to a dependency is not an app. */
function mayHaveWorkloads(folder: string, files: BundleFiles): boolean {
  const workload = /^kind: *["']?(?:Deployment|StatefulSet|DaemonSet|Rollout)\b|^\{\{-? *(?:include|template) (?!.*indent)/m;
  return listChartTemplates(folder, files).some((it) => /\.ya?ml$/.test(it) && workload.test(files.readText(it)));
}

/** For a range, the archive that Helm has downloaded is more reliable than the lock file, which may be stale. */
function resolveVersion({ name, version }: RawObject, folder: string, files: BundleFiles): string {
  if (isExactVersion(toName(version))) return toName(version);
  const prefix = `${joinPath(folder, "charts", name)}-`;
  files.spend(files.names.length / 10);
  const archives = files.names.filter((it) => it.startsWith(prefix) && it.endsWith(".tgz"));
  const packed = archives.map((it) => it.slice(prefix.length, -".tgz".length)).filter(isExactVersion);
  const locks = ["Chart.lock", "requirements.lock"].flatMap((it) => readDependencies(joinPath(folder, it), files));
  const locked = locks.filter((it) => it["name"] === name).map((it) => toName(it["version"]));
  const [only = "", another] = new Set(packed.length > 0 ? packed : locked.filter(isExactVersion));
  return another === undefined ? only : "";
}
