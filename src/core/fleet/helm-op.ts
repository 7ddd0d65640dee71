import { type RawObject, toName, toSafeUrl } from "./raw-value.ts";
import type { FleetKind, FleetObjectKind } from "./record.ts";

/**
 * A HelmOp deploys a chart without git. The core treats it as a GitRepo, with the chart as the repository and the chart's version
 * as the commit (fleet-facts §3). Only the name differs: `helmop/shop`, as in kubectl. A GitRepo's name never has a "/".
 */
const prefix = "helmop/";
/** No real version is longer. */
const versionMax = 64;
const listedVersionsMax = 4;

/** The nouns that messages use for a source and its commits. */
export interface SourceTerms {
  readonly source: "GitRepo" | "HelmOp";
  readonly commit: "commit" | "version";
}

export const gitTerms: SourceTerms = { source: "GitRepo", commit: "commit" };

export function getSourceTerms(recordName: string): SourceTerms {
  return getHelmOpName(recordName) === null ? gitTerms : { source: "HelmOp", commit: "version" };
}

/** Parses `fleet-default/shop`, or `fleet-default/helmop/shop` in any spelling that kubectl accepts; otherwise null. */
export function parseSourceName(text: string): { readonly namespace: string; readonly name: string } | null {
  const [, namespace, helmOp, name] = /^([^/\s]+)\/([hH]elm[oO]ps?\/)?([^/\s]+)$/.exec(text) ?? [];
  if (namespace === undefined || name === undefined) return null;
  return { namespace, name: helmOp === undefined ? name : toHelmOpRecordName(name) };
}

/** Like `parseSourceName`, but also accepts kubectl's forms: NAME, gitrepo/NAME and helmop/NAME. Their namespace is "". */
export function parseSourceNameOrBare(text: string): ReturnType<typeof parseSourceName> {
  const [, kind = "", name] = /^(?:(gitrepo|helmop)s?(?:\.fleet\.cattle\.io)?\/)?([^/\s]+)$/i.exec(text) ?? [];
  if (name === undefined) return parseSourceName(text);
  return { namespace: "", name: kind.toLowerCase() === "helmop" ? toHelmOpRecordName(name) : name };
}

/** Like `parseSourceNameOrBare`, but the word before a slash is always a namespace, also if it is `gitrepos`. */
export function parseFullOrBareName(text: string): ReturnType<typeof parseSourceName> {
  return parseSourceName(text) ?? parseSourceNameOrBare(text);
}

export function toRecordKind(kind: FleetObjectKind): FleetKind {
  return kind === "HelmOp" ? "GitRepo" : kind;
}

export function toHelmOpRecordName(name: string): string {
  return `${prefix}${name}`;
}

/** `metadata.name` of the HelmOp that a record's name stands for; null for the name of a GitRepo. */
export function getHelmOpName(recordName: string): string | null {
  return recordName.startsWith(prefix) ? recordName.slice(prefix.length) : null;
}

/** The name that a GitRepo or HelmOp has in Kubernetes: `postgres` for the record `helmop/postgres`. */
export function getObjectName(recordName: string): string {
  return getHelmOpName(recordName) ?? recordName;
}

/** "HelmOp" or "GitRepo", for texts that name the kind. */
export function getSourceKind(recordName: string): SourceTerms["source"] {
  return getSourceTerms(recordName).source;
}

/** The record name of the GitRepo or HelmOp that owns a Bundle or BundleDeployment; "" if neither does. */
export function readSourceName(labels: RawObject): string {
  const gitRepo = toName(labels["fleet.cattle.io/repo-name"]);
  const helmOp = toName(labels["fleet.cattle.io/fleet-helm-name"]);
  return gitRepo === "" && helmOp !== "" ? toHelmOpRecordName(helmOp) : gitRepo;
}

/** The label selector for the Bundles and BundleDeployments for which `readSourceName` returns this name. */
export function buildSourceSelector(recordName: string): string {
  const helmOp = getHelmOpName(recordName);
  return helmOp === null ? `fleet.cattle.io/repo-name=${recordName}` : `fleet.cattle.io/fleet-helm-name=${helmOp}`;
}

export interface HelmChart {
  /** `oci://registry.example.com/charts/shop`, or address and chart: `https://charts.example.com shop`. Never a git address. */
  readonly name: string;
  /** As in the spec: "1.2.3", "1.x", or "" for the newest version. */
  readonly version: string;
  /** False if Fleet has to resolve the version. */
  readonly isExact: boolean;
  readonly isTarball: boolean;
}

/** Reads `spec.helm`. A tarball's version is only in its file name, so its address changes and is omitted from `name`. */
export function readHelmChart(helm: RawObject): HelmChart {
  const repo = toSafeUrl(helm["repo"]).replace(/\/+$/, "");
  const chart = toSafeUrl(helm["chart"]);
  const [, name, version] = /([^/]+?)(?:-(v?\d+\.\d[^/]*))?\.tgz$/i.exec(chart) ?? [];
  if (name !== undefined) return { name, version: version ?? name, isExact: true, isTarball: true };
  const specVersion = toName(helm["version"]);
  return {
    name: [repo, chart].filter((it) => it !== "").join(" "),
    version: specVersion,
    isExact: isExactVersion(specVersion),
    isTarball: false,
  };
}

/** True for "1.2.3" and "v1.2.3-rc.1", and not for "1.x" or ">= 1". */
export function isExactVersion(text: string): boolean {
  return text.length <= versionMax && /^v?\d+\.\d+\.\d+(?:[-+][-+.0-9a-z]+)?$/i.test(text);
}

/** `1.0.0, 1.1.0`: the versions of a set of clusters, shown instead of a commit. */
export function formatVersionSet(versions: ReadonlySet<string>): string {
  const listed = [...versions].toSorted().slice(0, listedVersionsMax).join(", ");
  return versions.size > listedVersionsMax ? `${listed} and ${versions.size - listedVersionsMax} more` : listed;
}

/** True for a version, a range or a list of them. Unlike a SHA, such a text must not be shortened. */
export function isVersionText(text: string): boolean {
  return text.length <= listedVersionsMax * versionMax && /^[v*^~<>=!, ]*\d+[., ][-+.,*^~<>=!| 0-9a-z]+$/i.test(text);
}
