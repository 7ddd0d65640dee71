/** A record whose keys users choose, such as labels. A missing key is empty, not an error. Recognised by its null prototype. */
export function createOpenRecord(entries: Readonly<Record<string, string>>): Record<string, string> {
  return Object.assign(Object.create(null) as Record<string, string>, entries);
}

export function isOpenRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && Object.getPrototypeOf(value) === null;
}
