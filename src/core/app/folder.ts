import { computeBundleName, isTruncatedBundleName, toSlug } from "../fleet/bundle-name.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { findAppFolder, isStageParentFolder, isGenericFolder } from "../fleet/stage-names.ts";
import { splitStageName } from "./stage.ts";

// A Bundle has no field for its folder. Its name is the GitRepo's name and the folder's path, joined by hyphens. This file
// recovers the folder from that name.

/** Common names of the folders above apps, and of the folders inside an app. Neither is used as an app's name. */
const outerFolders = /^(?:(?:apps|applications|bundles|charts|clusters|envs|environments)-)+/;
const innerFolders = /^(?:app|base|charts?|configs?|crds?|deploy|deployment|helm|manifests|namespaces?|resources|secrets)$/;

/**
 * Returns a function that removes the GitRepo's name, and the common parent folder of `paths`, from a Bundle's name. A name that
 * Fleet has truncated is restored if its folder is among `paths` or `folders`. For the GitRepo `shop` with the path `apps`, the
 * Bundle `shop-apps-cart` gives `cart`.
 */
export function createNameShortener(
  { name: gitRepo, folders: paths = [] }: { readonly name: string; readonly folders?: GitRepoRecord["folders"] | undefined },
  folders: readonly string[] = [],
): (bundle: string) => string {
  const [first = [], ...others] = paths.map((it) => it.split("/"));
  const end = first.findIndex((name, index) => name.includes("*") || others.some((it) => it[index] !== name));
  const common = [gitRepo, ...(end === -1 ? first : first.slice(0, end))].map(toSlug);
  const prefixes = common.map((_, index) => `${common.slice(0, index + 1).join("-")}-`);
  const untruncated = new Map([...paths, ...folders].map((it) => [computeBundleName(gitRepo, it), toSlug(`${gitRepo}-${it}`)]));
  return (bundle) => {
    const hashSuffix = isTruncatedBundleName(bundle) ? /-[0-9a-f]{5}$/ : /-[0-9a-f]{8}$/;
    const whole = untruncated.get(bundle) ?? bundle.replace(hashSuffix, "");
    const candidates = prefixes
      .filter((it) => whole.startsWith(it))
      .map((it) => whole.slice(it.length).replace(outerFolders, ""));
    return candidates.findLast((it) => !innerFolders.test(it)) ?? whole;
  };
}

/** The app name, stage and overlay that a bundle's folder implies. */
export interface AppFolder {
  /** The short name without its overlay and its stage's folder; "" if nothing else is left. */
  readonly name: string;
  /** Set if the bundle is in a stage's folder, such as `envs/prod` or `overlays/prod`. */
  readonly stage?: string | undefined;
  /** Set if the bundle is an overlay of the app: `harbour` for `scanner/overlays/harbour`. */
  readonly overlay?: string | undefined;
}

interface BundleNames {
  /** The Bundle's name. */
  readonly name: string;
  readonly shortName: string;
}

export function parseAppFolder(bundle: BundleNames, paths: readonly string[] = []): AppFolder {
  const { app, overlay } = parseOverlay(bundle, paths) ?? {};
  if (app !== undefined && overlay !== undefined) return { name: app, overlay, stage: splitStageName(overlay)?.stage };
  const shortName = bundle.shortName.replace(/^(?:(?:deploy|k8s|kustomize|manifests)-)*overlays-/, "");
  const [word = "", ...rest] = shortName.split("-");
  const parent = bundle.name.split(`-${shortName}`, 1)[0]?.split("-").at(-1) ?? "";
  // Below `clusters`, a folder such as `prod-harbour` is more often a cluster than a stage with an app in it.
  const isInStage = parent !== "clusters" && isStageParentFolder(parent) && splitStageName(word) !== undefined;
  if (!isInStage) return { name: shortName };
  // The stage may have several words, as in `prod-eu-shop`.
  const parts = splitStageName(shortName);
  return parts?.stage.startsWith(word) ? { name: parts.baseName, stage: parts.stage } : { name: rest.join("-"), stage: word };
}

/**
 * Splits `APP/overlays/OVERLAY`. undefined if no folder above `overlays` names an app: in `k8s/overlays/shop`, shop is the app.
 */
function parseOverlay({ name, shortName }: BundleNames, paths: readonly string[]): { app: string; overlay: string } | undefined {
  const [above = "", overlay] = shortName.split("-overlays-", 2);
  const words = above.split("-");
  // If all `paths` are overlays of one app, the short name has lost that app's folder.
  const found =
    overlay === undefined && name.endsWith(`-overlays-${shortName}`)
      ? { app: findAppFolder(paths[0]?.split(/(?:^|\/)overlays(?:\/|$)/i, 1)[0] ?? ""), overlay: shortName }
      : { app: words.slice(0, words.findLastIndex((it) => !isGenericFolder(it)) + 1).join("-"), overlay };
  return found.app === "" || found.overlay === undefined ? undefined : { app: found.app, overlay: found.overlay };
}
