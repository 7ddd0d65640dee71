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

function renameFields(value: object, names: ReadonlyMap<string, string>): object {
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [names.get(name) ?? name, field]));
}
