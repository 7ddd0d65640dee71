/** A field's path as code, its type and its meaning. */
export type FieldRow = readonly string[];

/** Fewer fields than this are quicker to read in place than to look up. */
const sharedFieldsMin = 3;

/** A meaning with fewer characters than this is also quicker to read in place. */
const sharedMeaningMin = 60;

/**
 * Omits the fields of an object if an earlier object has them all, with the same types and meanings. The object's row then refers
 * to the earlier one, and so does a row that repeats a long meaning. The rows of an earlier table count too.
 */
export function withoutRepeats(rows: readonly FieldRow[], earlierRows: readonly FieldRow[] = []): FieldRow[] {
  const all = [...earlierRows, ...rows];
  const listed = earlierRows.map((it) => fieldsOf(all, pathOf(it)));
  const shortened: string[] = [];
  return rows.flatMap((row) => {
    const path = pathOf(row);
    if (shortened.some((it) => isBelow(path, it))) return [];
    const own = fieldsOf(all, path);
    const note = listed.map((it) => sameFieldsNote(own, it)).find((it) => it !== null);
    const [name = "", type = "", meaning = ""] = row;
    const first = all.find((it) => it[2] === meaning) ?? row;
    const isRepeated = first !== row && meaning.length >= sharedMeaningMin;
    if (note === undefined) {
      listed.push(own);
      return [isRepeated ? [name, type, `See \`${pathOf(first)}\`.`] : row];
    }
    shortened.push(path);
    return [[name, type, isRepeated ? note : `${meaning.replace(/\.$/, "")}. ${note}`]];
  });
}

/** The rows below a path, by name. Their texts do not contain the path. */
interface Fields {
  readonly path: string;
  readonly texts: ReadonlyMap<string, string>;
}

function sameFieldsNote({ texts: own }: Fields, { path: earlierPath, texts: earlier }: Fields): string | null {
  if (own.size < sharedFieldsMin || [...own].some(([name, text]) => earlier.get(name) !== text)) return null;
  const lacking = [...earlier.keys()].filter((it) => !own.has(it)).map((it) => `\`${it}\``);
  return `Same fields as \`${earlierPath}\`${lacking.length === 0 ? "" : `, except ${lacking.join(", ")}`}.`;
}

function fieldsOf(rows: readonly FieldRow[], path: string): Fields {
  const below = rows.filter((it) => isBelow(pathOf(it), path));
  const nameOf = (row: FieldRow) => pathOf(row).slice(pathOf(row).indexOf(".", path.length) + 1);
  return { path, texts: new Map(below.map((it) => [nameOf(it), it.join("|").replace(path, "")])) };
}

function pathOf([name = ""]: FieldRow): string {
  return name.replaceAll(/[*`]/g, "");
}

function isBelow(path: string, parent: string): boolean {
  return path.startsWith(`${parent}.`) || path.startsWith(`${parent}[].`);
}
