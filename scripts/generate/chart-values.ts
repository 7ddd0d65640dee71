import { parse } from "yaml";

export interface ChartValue {
  /** In the syntax of `--set`: `image.tag`. */
  readonly path: string;
  readonly description: string;
  readonly default: unknown;
}

/**
 * The values that values.yaml describes, in its order. A description is the `##` lines directly above a key.
 * A key behind a single `#` is a value that the chart leaves unset.
 */
export function readChartValues(text: string): readonly ChartValue[] {
  const uncommented = text.replaceAll(/^# /gm, "");
  const defaults: unknown = parse(uncommented);
  const values: ChartValue[] = [];
  let names: readonly string[] = [];
  let comments: string[] = [];
  for (const line of uncommented.split("\n")) {
    const [, comment] = /^ *## (.*)/.exec(line) ?? [];
    if (comment !== undefined) {
      comments.push(comment);
      continue;
    }
    const [, indent = "", name] = /^( *)(\w+):/.exec(line) ?? [];
    if (name !== undefined) {
      names = [...names.slice(0, indent.length / 2), name];
      const found = names.reduce((parent, it) => (parent as Record<string, unknown> | undefined)?.[it], defaults);
      if (comments.length > 0) values.push({ path: names.join("."), description: comments.join(" "), default: found });
    }
    comments = [];
  }
  return values;
}

export interface ValuesSchema {
  readonly description?: string;
  readonly properties?: Readonly<Record<string, ValuesSchema>>;
}

/**
 * Adds a description to each value of the schema. Throws if a value has none, or if a described value is missing from the schema.
 */
export function describeSchema(schema: ValuesSchema, descriptions: ReadonlyMap<string, string>): ValuesSchema {
  const unused = new Set(descriptions.keys());
  const describeChildren = (parent: ValuesSchema, prefix: string): ValuesSchema => {
    if (parent.properties === undefined) return parent;
    const children = Object.entries(parent.properties).map(([name, { description: _old, ...child }]) => {
      const path = `${prefix}${name}`;
      const description = descriptions.get(path);
      if (description === undefined)
        throw new Error(`${path} has no description. Add a "## ..." comment above it in values.yaml.`);
      unused.delete(path);
      return [name, { description, ...describeChildren(child, `${path}.`) }] as const;
    });
    return { ...parent, properties: Object.fromEntries(children) };
  };
  const described = describeChildren(schema, "");
  if (unused.size > 0) throw new Error(`values.schema.json has no type for ${[...unused].join(", ")}. Add it there.`);
  return described;
}
