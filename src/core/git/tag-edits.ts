import { type Version, imageParts, imageVersion, versionsMax } from "../fleet/version.ts";

/** What a patch does to the images in a file of Helm values, such as fleet.yaml. */
export interface TagEdits {
  readonly removed: readonly Version[];
  readonly added: readonly Version[];
  /** What else the patch changes. none: nothing. harmless: other values. unclear: something that may change a cluster's image. */
  readonly others: "none" | "harmless" | "unclear";
}

/** A key of a map, or an item of a list, as far as a hunk shows it. */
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

/** The keys that choose which values a cluster gets, or that hold a part of an image's reference. */
const steering =
  /^(?:cluster(?:Name|Group|Selector|GroupSelector)|valuesFiles|chart|repo|repository|registry|digest|tag|image|<<)$/;

/** Reads which images a patch removes and adds. undefined for the usual patch, which changes no image and only harmless lines. */
export function tagEditsOf(patch: string | null): TagEdits | undefined {
  if (patch === null || patch.length > patchLengthMax) return { removed: [], added: [], others: "unclear" };
  const hunks = patch.split(/^@@.*$/m);
  const [before = [], after = []] = ["-", "+"].map((sign) =>
    hunks.flatMap((it) => fieldsOf(it, sign)).filter((it) => it.isChanged),
  );
  const rest = [...before, ...after].filter((it) => imageAt(it) === null && it.children.size === 0);
  const isSteering = (it: Field | null): boolean =>
    it !== null && (steering.test(it.key) || (it.parent?.key !== "image" && isSteering(it.parent)));
  const others = rest.length === 0 ? "none" : rest.some(isSteering) ? "unclear" : "harmless";
  const [removed = [], added = []] = [before, after].map((side) => side.flatMap((it) => imageAt(it) ?? []));
  if (removed.length + added.length > 2 * versionsMax) return { removed: [], added: [], others: "unclear" };
  return removed.length + added.length === 0 && others === "harmless" ? undefined : { removed, added, others };
}

/** The image whose tag this field sets; null if the field is not a tag, or the hunk shows too little to know. */
function imageAt({ key, value, parent }: Field): Version | null {
  if (parent === null || /^(?:data|stringData|env|labels|annotations)$/.test(parent.key)) return null;
  if (key === "image") return /^[^:]+$/.test(value) ? null : imageVersion(imageParts(value));
  const beside = (name: string) => parent.children.get(name)?.value ?? "";
  const repository = beside("repository") || beside("image") || (parent.key === "image" ? beside("name") : "");
  const isOfImage = repository !== "" || /image$|^values$/i.test(parent.key);
  if (!(key === "tag" ? isOfImage : /^image[._-]?tag$/i.test(key)) || beside("digest") !== "") return null;
  const name = repository === "" ? "" : [beside("registry"), repository].filter((it) => it !== "").join("/");
  return imageVersion({ ...imageParts(`:${value}`), name });
}

/** Reads the old ("-") or the new ("+") side of a hunk. A hunk is not a whole document, so a YAML parser cannot read it. */
function fieldsOf(hunk: string, sign: string): readonly Field[] {
  const fields: Field[] = [];
  let open: Field = { key: "", indent: -1, value: "", isChanged: false, parent: null, children: new Map() };
  for (const line of hunk.split("\n")) {
    const text =
      line
        .slice(1)
        .split(/(?:^| )#/, 1)[0]
        ?.trimEnd() ?? "";
    if (text === "" || (line[0] !== " " && line[0] !== sign)) continue;
    for (const { key, indent, value } of entriesOf(text)) {
      while (open.parent !== null && open.indent >= indent) open = open.parent;
      const field: Field = { key, indent, value, isChanged: line[0] === sign, parent: open, children: new Map() };
      open.children.set(key, field);
      fields.push((open = field));
    }
  }
  return fields;
}

/** The entries of one line. Those within braces count as indented below their key, and a list's item has the key "-". */
function entriesOf(text: string): readonly Pick<Field, "key" | "indent" | "value">[] {
  const start = text.search(/[^ -]|-\S|$/);
  const unquoted = (it: string) => it.trim().replace(/^(["'])(.*)\1$/, "$2");
  const entries = text.slice(0, start).includes("-") ? [{ key: "-", indent: start - 1, value: "" }] : [];
  let indent = start;
  for (const part of text.includes(": {") ? text.slice(start).split(/([{},])/) : [text.slice(start)]) {
    const colon = part.search(/:(?: |$)/);
    if (part === "{" || part === "}") indent += part === "{" ? 1 : -1;
    else if (colon !== -1) entries.push({ key: unquoted(part.slice(0, colon)), indent, value: unquoted(part.slice(colon + 1)) });
    else if (part.trim() !== "" && part !== ",") entries.push({ key: "", indent, value: part });
  }
  return entries;
}
