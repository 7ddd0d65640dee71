import { parse } from "yaml";
import { sha256, type BundleContent, type BundleOutcome, type FleetTree } from "./fleet-content.ts";
import { helmSpecOf } from "./fleet-helm.ts";
import { isMissingImage } from "./manifest-workloads.ts";

const ok: BundleOutcome = { kind: "ok" };
const labelsBlock = /^labels:.*(?:\n +.*)*/m;

/**
 * Reads a repository's files as Fleet does: every folder with a `fleet.yaml` is a bundle, and its files are the content. This
 * small reader is for stories that use a real git repository. It understands these mistakes:
 *
 * - a `fleet.yaml` with an opened and never closed bracket: the Job fails;
 * - `kind: Nothing`, which no cluster knows: every cluster's apply fails;
 * - `selector: changed`, an immutable field: every apply fails with an error that no retry fixes;
 * - `image: nowhere/…` or a tag such as `2.4.l`, which cannot be pulled: it is applied, and never becomes ready;
 * - `image: slow/…`, which is no mistake: its Pods take about a minute to start.
 *
 * With `showsManifests`, a Bundle has its files as one text, so that their images can be read. Otherwise it has their hash.
 * A bundle with `helm` in its fleet.yaml then has each file by its name, because a chart is read by those names.
 */
export function treeOfFiles(files: ReadonlyMap<string, string>, { showsManifests = false } = {}): FleetTree {
  const tree = new Map<string, BundleContent>();
  for (const path of files.keys()) {
    if (!path.endsWith("/fleet.yaml")) continue;
    const folder = path.slice(0, -"/fleet.yaml".length);
    const own = [...files].filter(([name]) => name.startsWith(`${folder}/`)).sort(([one], [other]) => (one < other ? -1 : 1));
    // Labels go into the Bundle's metadata, and do not change any cluster's deployment ID.
    const content = own.map(([name, text]) => [name, name === path ? text.replace(labelsBlock, "") : text]);
    const manifest = showsManifests
      ? content.map(([name, text]) => `# ${name}\n${text}`).join("\n---\n")
      : sha256(JSON.stringify(content));
    tree.set(folder, {
      manifest,
      ...nameOf(files.get(path) ?? ""),
      ...labelsOf(files.get(path) ?? ""),
      ...(showsManifests && helmSpecOf(new Map(own.map(([name, text]) => [name.slice(folder.length + 1), text])))),
      outcome: outcomeOf(files.get(path) ?? "", own.map(([, content]) => content).join("\n---\n")),
    });
  }
  return tree;
}

function nameOf(fleetYaml: string): Pick<BundleContent, "name"> {
  const name = /^name: (\S+)$/m.exec(fleetYaml)?.[1];
  return name === undefined ? {} : { name };
}

function labelsOf(fleetYaml: string): Pick<BundleContent, "labels"> {
  const [block] = labelsBlock.exec(fleetYaml) ?? [];
  return block === undefined ? {} : (parse(block) as Pick<BundleContent, "labels">);
}

function outcomeOf(fleetYaml: string, manifests: string): BundleOutcome {
  if (/\[[^\]]*$/.test(fleetYaml)) {
    const reason = "yaml: line 1: did not find expected ',' or ']'";
    return {
      kind: "jobFails",
      message: `failed to process bundle: reading fleet.yaml: error converting YAML to JSON: ${reason}`,
    };
  }
  if (/^kind: Nothing$/m.test(manifests)) {
    const kind = 'no matches for kind "Nothing" in version "nosuch.example.test/v1"';
    return { kind: "applyFails", message: `resource mapping not found for name: "x" namespace: "" from "": ${kind}` };
  }
  if (/^\s*selector: changed$/m.test(manifests))
    return { kind: "applyFails", message: 'Deployment.apps "web" is invalid: spec.selector: field is immutable' };
  if (manifests.match(/(?<=^\s*image: )\S+/gm)?.some(isMissingImage)) return { kind: "neverReady", message: "Replicas: 0/1" };
  if (/^\s*image: slow\//m.test(manifests)) return { kind: "startsSlowly", message: "Replicas: 0/1" };
  return ok;
}

/** A Deployment with one container for each image. */
export function workload(name: string, image: string, ...sidecars: readonly string[]): string {
  const others = sidecars.map((it, index) => `        - name: sidecar-${index}\n          image: ${it}\n`).join("");
  const pod = `    spec:\n      containers:\n        - name: ${name}\n          image: ${image}\n${others}`;
  return `apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: ${name}\nspec:\n  template:\n${pod}`;
}
