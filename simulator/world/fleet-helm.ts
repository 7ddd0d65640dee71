import { parse, stringify } from "yaml";
import { type BundleContent, sha256 } from "./fleet-content.ts";

interface Helm {
  readonly repo?: string;
  readonly chart?: string;
  readonly version?: string;
  readonly values?: object;
}

/**
 * The Bundle's spec for a folder whose fleet.yaml has `helm`. Fleet moves the values into a Secret, and keeps only their hash in
 * the spec.
 */
export function helmSpecOf(files: ReadonlyMap<string, string>): Pick<BundleContent, "spec"> {
  const [block] = /^helm:.*(?:\n +.*)*/m.exec(files.get("fleet.yaml") ?? "") ?? [];
  if (block === undefined) return {};
  const { values, ...helm } = (parse(block) as { helm: Helm }).helm;
  const own = [...files].filter(([name]) => name !== "fleet.yaml").map(([name, content]) => ({ name, content }));
  const resources = [...own, ...downloaded(helm)];
  return { spec: { helm, resources, ...(values && { valuesHash: sha256(JSON.stringify(values)) }) } };
}

/** A remote chart is a stub, whose image cannot be read. Fleet's Job stores it in a folder named after a hash of its address. */
function downloaded({ repo, chart = "", version = "" }: Helm) {
  if (repo === undefined) return [];
  const folder = `.chart/${sha256(`${chart}:${repo}:${version}`)}/${chart}`;
  const template =
    'kind: Deployment\nspec:\n  template:\n    spec:\n      containers:\n        - image: {{ include "image" . }}\n';
  return [
    { name: `${folder}/Chart.yaml`, content: stringify({ apiVersion: "v2", name: chart, version }) },
    { name: `${folder}/templates/main.yaml`, content: template },
  ];
}
