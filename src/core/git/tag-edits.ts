import { type Version, parseImageReference, toImageVersion, versionsMax } from "../fleet/version.ts";

/** What a patch does to the images in a file of Helm values, such as fleet.yaml. */
export interface TagEdits {
  readonly removed: readonly Version[];
  readonly added: readonly Version[];
  /** What else the patch changes. none: nothing. harmless: other values. unclear: something that may change a cluster's image. */
  readonly others: "none" | "harmless" | "unclear";
}

/** A YAML map key or list item, as far as it is visible in a hunk. */
interface Field {
  readonly key: string;
  readonly indent: number;
  readonly value: string;
  readonly isChanged: boolean;
  readonly parent: Field | null;
  readonly children: Map<string, Field>;
}

/** A longer patch is not read. A change of Helm values usually has only a few lines. */
const patchLengthMax = 20_000;

/** The keys that select which values a cluster gets, or that contain a part of an image reference. */
const imageAffectingKey =
  /^(?:cluster(?:Name|Group|Selector|GroupSelector)|valuesFiles|chart|repo|repository|registry|digest|tag|image|<<)$/;

/** Reads which images a patch removes and adds. undefined for the usual patch, which changes no image and only harmless lines. */
export function parseTagEdits(patch: string | null): TagEdits | undefined {
  if (patch === null || patch.length > patchLengthMax) return { removed: [], added: [], others: "unclear" };
  const hunks = patch.split(/^@@.*$/m);
  const [before = [], after = []] = ["-", "+"].map((sign) =>
    hunks.flatMap((it) => parseHunkFields(it, sign)).filter((it) => it.isChanged),
  );
  const otherValues = [...before, ...after].filter((it) => readImageVersion(it) === null && it.children.size === 0);
  // A field inherits the effect of its parents, except directly below `image`, where keys such as `pullPolicy` are harmless.
  const mayAffectImage = (it: Field | null): boolean =>
    it !== null && (imageAffectingKey.test(it.key) || (it.parent?.key !== "image" && mayAffectImage(it.parent)));
  let others: TagEdits["others"] = "none";
  if (otherValues.length > 0) others = otherValues.some(mayAffectImage) ? "unclear" : "harmless";
  const [removed = [], added = []] = [before, after].map((side) => side.flatMap((it) => readImageVersion(it) ?? []));
  if (removed.length + added.length > 2 * versionsMax) return { removed: [], added: [], others: "unclear" };
  return removed.length + added.length === 0 && others === "harmless" ? undefined : { removed, added, others };
}

/** The image whose tag this field sets; null if the field is not a tag, or the hunk shows too little to know. */
function readImageVersion({ key, value, parent }: Field): Version | null {
  // Below these keys, "image" and "tag" are arbitrary user data.
  if (parent === null || /^(?:data|stringData|env|labels|annotations)$/.test(parent.key)) return null;
  // A value without a colon has no tag.
  if (key === "image") return /^[^:]+$/.test(value) ? null : toImageVersion(parseImageReference(value));
  const getSibling = (name: string) => parent.children.get(name)?.value ?? "";
  const repository = getSibling("repository") || getSibling("image") || (parent.key === "image" ? getSibling("name") : "");
  const belongsToImage = repository !== "" || /image$|^values$/i.test(parent.key);
  const isImageTag = key === "tag" ? belongsToImage : /^image[._-]?tag$/i.test(key);
  // If a digest is set, it selects the image, whatever the tag is.
  if (!isImageTag || getSibling("digest") !== "") return null;
  const name = repository === "" ? "" : [getSibling("registry"), repository].filter((it) => it !== "").join("/");
  return toImageVersion({ ...parseImageReference(`:${value}`), name });
}

/** Reads the old ("-") or the new ("+") side of a hunk. A hunk is not a whole document, so a YAML parser cannot read it. */
function parseHunkFields(hunk: string, sign: string): readonly Field[] {
  const fields: Field[] = [];
  let current: Field = { key: "", indent: -1, value: "", isChanged: false, parent: null, children: new Map() };
  for (const line of hunk.split("\n")) {
    const [withoutComment = ""] = line.slice(1).split(/(?:^| )#/, 1);
    const text = withoutComment.trimEnd();
    if (text === "" || (line[0] !== " " && line[0] !== sign)) continue;
    for (const { key, indent, value } of parseLineEntries(text)) {
      while (current.parent !== null && current.indent >= indent) current = current.parent;
      const field: Field = { key, indent, value, isChanged: line[0] === sign, parent: current, children: new Map() };
      current.children.set(key, field);
      fields.push(field);
      current = field;
    }
  }
  return fields;
}

/**
 * The entries of one line. Those within braces count as indented below their key, and a list's item has the key "-". For
 * example, `- image: {tag: v2}` gives "-" at indent 1, "image" at 2, and "tag" at 3 with the value "v2".
 */
function parseLineEntries(text: string): readonly Pick<Field, "key" | "indent" | "value">[] {
  const start = text.search(/[^ -]|-\S|$/);
  const unquote = (it: string) => it.trim().replace(/^(["'])(.*)\1$/, "$2");
  const entries = text.slice(0, start).includes("-") ? [{ key: "-", indent: start - 1, value: "" }] : [];
  let indent = start;
  for (const part of text.includes(": {") ? text.slice(start).split(/([{},])/) : [text.slice(start)]) {
    const colon = part.search(/:(?: |$)/);
    if (part === "{" || part === "}") indent += part === "{" ? 1 : -1;
    else if (colon !== -1) entries.push({ key: unquote(part.slice(0, colon)), indent, value: unquote(part.slice(colon + 1)) });
    else if (part.trim() !== "" && part !== ",") entries.push({ key: "", indent, value: part });
  }
  return entries;
}
