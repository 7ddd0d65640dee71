import { getHelmOpName } from "../../fleet/helm-op.ts";
import type { ModifiedResource } from "../../fleet/patched-fields.ts";
import type { EvaluatedDeployment } from "../clusters/evaluate-deployment.ts";
import type { Remedy } from "./failure.ts";

export const remedySentences = [
  "Fleet can ignore these fields.",
  "Use this for fields that are managed by a controller, such as an autoscaler or a webhook.",
  "If someone edited them manually, revert the edit or commit it instead.",
  "A path to a list ignores the entire list.",
];
export const remedyAdvice = remedySentences.join(" ");

/** The YAML is limited because messages and rows store it. Fleet shows the remaining fields once the listed ones are ignored. */
const yamlMax = 1_500;

/** The sentence before a remedy's lines, as plain text. */
export function formatRemedyIntro({ bundle }: Remedy, gitRepo: string): string {
  return getHelmOpName(gitRepo) === null ? `Add to the fleet.yaml of ${bundle}:` : `Add to the spec of the HelmOp ${bundle}:`;
}

/** One remedy for each bundle that is Modified. A remedy covers all clusters of its bundle. */
export function buildRemedies(evaluated: readonly EvaluatedDeployment[]): readonly Remedy[] {
  const modified = evaluated.filter((it) => it.assignment.health.code === "Modified" && it.deployment.modified !== undefined);
  return groupAndSort(modified, (it) => it.deployment.bundleName).map(([bundle, same]) => ({
    bundle,
    yaml: formatDiffYaml(same.flatMap((it) => it.deployment.modified ?? [])),
  }));
}

function formatDiffYaml(resources: readonly ModifiedResource[]): string {
  let yaml = "diff:\n  comparePatches:";
  for (const [header, same] of groupAndSort(resources, formatEntryHeader))
    for (const [index, pointer] of [...new Set(same.flatMap((it) => it.pointers))].sort().entries()) {
      if (yaml.length > yamlMax) return `${yaml}\n# More fields differ.`;
      yaml += `${index === 0 ? header : ""}\n        - ${formatYamlScalar(pointer)}`;
    }
  return yaml;
}

/**
 * The start of a resource's entry in `comparePatches`. It uses `jsonPointers`, because Fleet applies each of them alone. With
 * `operations`, one missing path would make Fleet drop all of the resource's operations.
 */
function formatEntryHeader({ apiVersion, kind, namespace, name }: ModifiedResource): string {
  const fields = Object.entries({ apiVersion, kind, namespace, name }).filter(([, value]) => value !== "");
  return `\n    - ${[...fields.map(([key, value]) => `${key}: ${formatYamlScalar(value)}`), "jsonPointers:"].join("\n      ")}`;
}

/** Quotes a text that YAML could read as something else. Only printable ASCII is left, because a terminal may show it. */
function formatYamlScalar(text: string): string {
  const isPlain = /^[a-z/][\w./~-]*$/i.test(text) && !/^(?:y|n|yes|no|on|off|true|false|null)$/i.test(text);
  const escapeCharacter = (it: string) => `\\U${(it.codePointAt(0) ?? 0).toString(16).padStart(8, "0")}`;
  return isPlain ? text : JSON.stringify(text).replaceAll(/[^ -~]/gu, escapeCharacter);
}

function groupAndSort<Item>(items: readonly Item[], getKey: (item: Item) => string): [string, Item[]][] {
  return [...Map.groupBy(items, getKey)].sort(([one], [other]) => (one < other ? -1 : 1));
}
