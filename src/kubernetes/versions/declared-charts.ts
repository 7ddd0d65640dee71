import { isExact } from "../../core/fleet/helm-op.ts";
import { type RawObject, listOf, nameOf, objectOf } from "../../core/fleet/raw-value.ts";
import { namedLikeApp } from "../../core/app/version.ts";
import { type BundleFiles, pathOf } from "./bundle-files.ts";
import { templatesOf } from "./chart-images.ts";

/** A chart that a Bundle installs. Its version is "" if only a range is known, or nothing. */
export interface DeclaredChart {
  readonly name: string;
  readonly version: string;
}

/** A chart in git that only wraps others keeps its first number for ever, so they stand in its place. It may throw. */
export function chartsIn(folder: string, files: BundleFiles): readonly DeclaredChart[] {
  const chart = files.object(pathOf(folder, "Chart.yaml"));
  // A version that YAML reads as a number has lost digits: 1.10 is 1.1.
  const own = { name: nameOf(chart["name"]), version: typeof chart["version"] === "string" ? chart["version"] : "" };
  if (folder.startsWith(".chart/")) return [own];
  // A chart beside it in git has no better number than this one.
  const dependencies = [...dependenciesIn(chart), ...listedIn(pathOf(folder, "requirements.yaml"), files)].filter(
    (it) => !nameOf(it["repository"]).startsWith("file:"),
  );
  const namesakes = dependencies.filter((it) => it["name"] === own.name || it["alias"] === own.name);
  if (namesakes.length === 0 && (dependencies.length === 0 || mayHaveWorkloads(folder, files))) return [own];
  const wrapped = (namesakes.length > 0 ? namesakes : dependencies).map((it) => ({
    name: nameOf(it["name"]),
    version: versionOf(it, folder, files),
  }));
  const named = namedLikeApp(own.name, wrapped);
  return named.length > 0 ? named : wrapped;
}

function dependenciesIn(chart: RawObject): readonly RawObject[] {
  return listOf(chart["dependencies"]).map(objectOf);
}

function listedIn(name: string, files: BundleFiles): readonly RawObject[] {
  return files.has(name) ? dependenciesIn(files.object(name)) : [];
}

/** An `include` that is not indented prints whole objects, as with a library chart. A Job beside a dependency is no app. */
function mayHaveWorkloads(folder: string, files: BundleFiles): boolean {
  const workload = /^kind: *["']?(?:Deployment|StatefulSet|DaemonSet|Rollout)\b|^\{\{-? *(?:include|template) (?!.*indent)/m;
  return templatesOf(folder, files).some((it) => /\.ya?ml$/.test(it) && workload.test(files.text(it)));
}

/** For a range, the archive that Helm has downloaded says more than the lock file, which may be stale. */
function versionOf({ name, version }: RawObject, folder: string, files: BundleFiles): string {
  if (isExact(nameOf(version))) return nameOf(version);
  const prefix = `${pathOf(folder, "charts", name)}-`;
  files.spend(files.names.length / 10);
  const archives = files.names.filter((it) => it.startsWith(prefix) && it.endsWith(".tgz"));
  const packed = archives.map((it) => it.slice(prefix.length, -".tgz".length)).filter(isExact);
  const locks = ["Chart.lock", "requirements.lock"].flatMap((it) => listedIn(pathOf(folder, it), files));
  const locked = locks.filter((it) => it["name"] === name).map((it) => nameOf(it["version"]));
  const [only = "", another] = new Set(packed.length > 0 ? packed : locked.filter(isExact));
  return another === undefined ? only : "";
}
