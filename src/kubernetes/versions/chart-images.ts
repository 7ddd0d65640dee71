import { type RawObject, toArray, toObject } from "../../core/fleet/raw-value.ts";
import { type TaggedImage, parseImageReference } from "../../core/fleet/version.ts";
import { type BundleFiles, joinPath } from "./bundle-files.ts";
import type { Container } from "./containers.ts";

/**
 * Helm's templates are not rendered. Only the simple forms of an `image:` line are read, such as `{{ .Values.image.repository
 * }}:{{ .Values.image.tag | default .Chart.AppVersion }}`, and only under conditions that are certainly true.
 */

/** Returns the value of a term in a template; undefined if it is not certain. */
type TermReader = (term: string) => unknown;

const actionOrImage = /\{\{-?\s*(if|range|with|define|block|else|end)\b([^{}]*)\}\}|^[ -]*image: +(\S.{0,299})$/gm;

/** The images of a chart's own templates. With `isOverridden`, the chart's values may be overridden, so no value is read. */
export function readChartImages(
  folder: string,
  { files, isOverridden }: { files: BundleFiles; isOverridden: boolean },
): readonly Container[] {
  const read = createTermReader(folder, { files, isOverridden });
  return listChartTemplates(folder, files)
    .filter((it) => /\.ya?ml$/.test(it))
    .flatMap((it) => findImages(files.readText(it), read, files))
    .map((image) => ({ workload: "", name: "", image: parseImageReference(image) }));
}

/**
 * The image whose tag can be set in the values, if the chart has exactly one. Every `image:` line counts here, regardless of its
 * condition.
 */
export function findTaggedImage(folder: string, files: BundleFiles): TaggedImage | undefined {
  if (hasSubcharts(folder, files)) return undefined;
  const readWithoutValues = createTermReader(folder, { files, isOverridden: true });
  const readWithDefaults = createTermReader(folder, { files, isOverridden: false });
  const lines = listChartTemplates(folder, files).flatMap((it) => files.readText(it).match(/(?<=image"?:).{0,300}/gi) ?? []);
  files.spend(lines.length * 30);
  const unresolved = lines.filter((it) => !renderLine(it, readWithoutValues));
  // The part before the tag: "{{ .Values.repository }}" in "{{ .Values.repository }}:{{ .Values.tag }}".
  const [nameTemplate, ...others] = new Set(
    unresolved.map((it) => /^["']?(.+):\{\{[^{}]*tag\b[^{}]*\}\}["']?$/i.exec(it.trim())?.[1]),
  );
  if (nameTemplate === undefined || others.length > 0) return undefined;
  const name = renderLine(nameTemplate, readWithDefaults);
  return name ? { name, ...(renderLine(nameTemplate, readWithoutValues) === null && { isDefault: true }) } : undefined;
}

export function hasSubcharts(folder: string, files: BundleFiles): boolean {
  const { names } = files;
  const prefix = `${joinPath(folder, "charts")}/`;
  files.spend(names.length / 10);
  return (
    names.some((it) => it.startsWith(prefix)) ||
    toArray(files.readObject(joinPath(folder, "Chart.yaml"))["dependencies"]).length > 0
  );
}

export function listChartTemplates(folder: string, files: BundleFiles): readonly string[] {
  const templates = `${joinPath(folder, "templates")}/`;
  return files.names.filter((it) => it.startsWith(templates) && !it.startsWith(`${templates}tests/`));
}

function createTermReader(folder: string, { files, isOverridden }: { files: BundleFiles; isOverridden: boolean }): TermReader {
  const chart = files.readObject(joinPath(folder, "Chart.yaml"));
  const valuesFile = joinPath(folder, "values.yaml");
  let values: RawObject | undefined;
  return (term) => {
    const [, root, path = ""] = /^\$?\.(Values|Chart)\.([\w.]+)$/.exec(term) ?? [];
    if (root === undefined) return /^"([^"\\]*)"$/.exec(term)?.[1];
    if (root === "Chart") return chart[path.charAt(0).toLowerCase() + path.slice(1)];
    if (isOverridden || !files.has(valuesFile)) return undefined;
    values ??= files.readObject(valuesFile);
    return path.split(".").reduce<unknown>((parent, key) => getOwnField(toObject(parent), key), values);
  };
}

function getOwnField(object: RawObject, key: string): unknown {
  return Object.hasOwn(object, key) ? (object[key] ?? "") : "";
}

function findImages(template: string, read: TermReader, files: BundleFiles): readonly string[] {
  // "ontainers:" matches both `containers:` and `initContainers:`.
  if (!template.includes("ontainers:")) return [];
  // Remove the template's comments: {{/* … */}}.
  const [first = "", ...commented] = template.split(/\{\{-? ?\/\*/);
  const text = first + commented.map((it) => it.slice(it.indexOf("*/") + 2)).join("");
  /** For each open block, whether it and all enclosing blocks are certain to be rendered. */
  const blocks: boolean[] = [];
  const images: string[] = [];
  for (const document of files.splitDocuments(text)) {
    const isWorkload =
      document.includes("ontainers:") && !/^kind: *(?:ConfigMap|Secret)|helm\.sh\/hook"?: *"?test/m.test(document);
    for (const [, keyword, condition = "", image] of document.matchAll(actionOrImage)) {
      files.spend(1 + (image ?? condition).length / 10);
      if (keyword === "end" || keyword === "else") blocks.pop();
      const isRendered = blocks.at(-1) ?? true;
      if (image !== undefined && isRendered && isWorkload) images.push(renderLine(image, read) ?? "");
      if (keyword !== undefined && keyword !== "end")
        blocks.push(isRendered && keyword === "if" && isConditionTrue(condition, read));
    }
  }
  return images;
}

function isConditionTrue(condition: string, read: TermReader): boolean {
  return read(condition.replace(/-$/, "").trim()) === true;
}

function renderLine(line: string, read: TermReader): string | null {
  // The parts alternate between plain text and the content of an action.
  const parts = line.split(/\{\{-?|-?\}\}/).map((it, index) => (index % 2 === 0 ? it : evaluatePipeline(it, read)));
  if (parts.includes(null)) return null;
  const [scalar = ""] = parts.join("").split(" #", 1);
  return scalar.trim().replace(/^(["'])(.*)\1$/, "$2");
}

/** A term, `default A B`, or either in a pipeline of `default`, `quote` and `toString`. */
function evaluatePipeline(pipeline: string, read: TermReader): string | null {
  let value: unknown;
  for (const [index, command] of pipeline.split("|").entries()) {
    const [name = "", ...terms] = command.trim().split(/\s+/);
    const args = [...terms.map(read), ...(index === 0 ? [] : [value])];
    if (name === "default" && args.length === 2) value = args[1] === "" ? args[0] : args[1];
    else if ((name === "quote" || name === "toString") && args.length === 1) value = args[0];
    else if (index === 0 && terms.length === 0) value = read(name);
    else return null;
  }
  // Helm prints numbers of a million or more with an exponent.
  if (typeof value === "number") return value > 0 && value < 1e6 ? String(value) : null;
  return typeof value === "string" ? value : null;
}
