type Names = Readonly<Record<string, string>>;
type Inverse<Table extends Names> = { readonly [Key in keyof Table & string as Table[Key]]: Key };

/** `Value` with its fields renamed according to `Table`. */
export type Renamed<Value, Table extends Names> = {
  [Key in keyof Value as Key extends keyof Table ? Table[Key] : Key]: Value[Key];
};

/**
 * Converts between the field names in memory and the names in the stored format, which never change. For the table
 * `{ status: "word" }`, `store({ status: "open", ms: 1 })` returns `{ word: "open", ms: 1 }`, and `restore` is the inverse.
 */
export function mapFieldNames<const Table extends Names>(table: Table) {
  const storedNames = new Map(Object.entries(table));
  const memoryNames = new Map(Object.entries(table).map(([name, storedName]) => [storedName, name]));
  return {
    table,
    store: <Value extends object>(value: Value) => renameFields(value, storedNames) as Renamed<Value, Table>,
    restore: <Value extends object>(value: Value) => renameFields(value, memoryNames) as Renamed<Value, Inverse<Table>>,
  };
}

/** Returns `value` itself if it has none of the fields. That is the usual case, and every save serializes every stream. */
function renameFields(value: object, names: ReadonlyMap<string, string>): object {
  if (![...names.keys()].some((it) => it in value)) return value;
  const renamed: Record<string, unknown> = {};
  for (const name in value) renamed[names.get(name) ?? name] = (value as Record<string, unknown>)[name];
  return renamed;
}
