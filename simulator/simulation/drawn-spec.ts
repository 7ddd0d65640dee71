import { z } from "zod";
import { parseNotification } from "../../src/core/notification/schema/parse-notification.ts";
import { apiVersion, notificationSpecSchema } from "../../src/core/notification/schema/schema.ts";
import type { Dice } from "./dice.ts";

interface Schema {
  readonly type?: string;
  readonly enum?: readonly unknown[];
  readonly pattern?: string;
  readonly minimum?: number;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly additionalProperties?: Schema | boolean;
}

/** The names of the fields that lead to a value. Lists and maps add none. */
type Path = readonly string[];

export interface WrittenEntry {
  readonly name: string;
  readonly [field: string]: unknown;
}

export interface DrawnSpec {
  readonly destinations: readonly WrittenEntry[];
  readonly targets?: readonly (WrittenEntry & { readonly destinations?: readonly WrittenEntry[] })[];
}

const specSchema = z.toJSONSchema(notificationSpecSchema, { reused: "inline", io: "input" }) as Schema;

/** Every field of a Notification's `spec`. A target's destinations have the fields of `spec.destinations`, so they count once. */
export const specFields: readonly Path[] = fieldsOf(specSchema).filter(
  (it) => !it.join(".").startsWith("targets.destinations") && it.join(".") !== "destinations.name",
);

/** The platform's URL, which a tenant can write too. */
export const sharedUrl = "https://chat.example.com/api/post";

/** A text field gets one of these values that both its pattern and the product's validation accept. */
const texts = [
  ["2s", "30s", "2m", "1h", "10%"],
  [sharedUrl, "https://tenant.example.com", "https://github.com/api/v3", "/delete"],
  ["true", "size(pullRequests) > 0", "answer.id", "answer.ok"],
  ["All is deployed.", '{"text": "{{commit}}"}', "acme/shop", "github.com", "prod", "*"],
].flat();

const triesMax = 3_000;

/**
 * A valid `spec` that sets the field, with as few others as it needs. A field of a destination is set in each of `names`, for all
 * clusters or in a target. Throws if no such `spec` is found.
 */
export function specWith(field: Path, { names, dice }: { names: readonly string[]; dice: Dice }): DrawnSpec {
  const least = dice.pick([0, 0, 0.15]);
  const accepted = new Map<string, string>();
  for (let tries = 0; tries < triesMax; tries += 1) {
    const chance = least + Math.min(0.3, Math.floor(tries / 30) / 10);
    const drawn = draw(specSchema, { field, name: "spec", dice, chance, accepted });
    const spec = spread(drawn as Partial<DrawnSpec>, { names, isInTarget: field[0] === "destinations" && dice.chance(0.25) });
    const object = { apiVersion, kind: "Notification", metadata: { namespace: "any", name: "any" }, spec };
    const parsed = parseNotification(object);
    if (parsed.kind === "valid") return spec;
    for (const { path } of parsed.problems) for (const name of path.slice(-2)) accepted.delete(String(name));
  }
  throw new Error(`no valid Notification sets spec.${field.join(".")}: add a value for it to "texts" in drawn-spec.ts`);
}

/** Copies the drawn destination for each name. A destination without any field would be invalid. */
function spread(spec: Partial<DrawnSpec>, { names, isInTarget }: { names: readonly string[]; isInTarget: boolean }): DrawnSpec {
  const plain = { suspend: false };
  const destinations = names.map((name) => ({ ...plain, ...spec.destinations?.[0], name }));
  if (!isInTarget) return { ...spec, destinations };
  const target = { name: "all", match: { clusterName: "t1" }, destinations };
  return { ...spec, destinations: names.map((name) => ({ ...plain, name })), targets: [target] };
}

interface Drawing {
  /** The remaining path to the field that must be set; null outside that path. */
  readonly field: Path | null;
  /** The name of the field that is drawn. */
  readonly name: string;
  readonly dice: Dice;
  /** The probability that an optional field is set. */
  readonly chance: number;
  /** The texts of earlier attempts that the product did not reject, by field name. */
  readonly accepted: Map<string, string>;
}

function draw(schema: Schema, drawing: Drawing): unknown {
  const { name, dice, accepted } = drawing;
  if (schema.enum !== undefined) return dice.pick(schema.enum);
  if (schema.items !== undefined) return [draw(schema.items, drawing)];
  if (isMap(schema)) return { cart: draw(schema.additionalProperties, drawing) };
  if (schema.type === "object") return drawObject(schema, drawing);
  if (schema.type === "boolean") return dice.chance(0.75);
  if (schema.type === "integer" || schema.type === "number") return (schema.minimum ?? 0) + dice.between(0, 2);
  const pattern = new RegExp(schema.pattern ?? "");
  const text = accepted.get(name) ?? dice.pick([...texts.filter((it) => pattern.test(it)), ""]);
  accepted.set(name, text);
  return text;
}

function drawObject({ properties = {}, required = [] }: Schema, drawing: Drawing): object {
  const { field, name, dice, chance } = drawing;
  // Further fields of the spec or of a destination would mostly mute it, and hide what the one field does.
  const isOuter = name === "spec" || name === "destinations";
  const entries = Object.entries(properties).flatMap(([key, schema]) => {
    const isOnWay = field?.[0] === key;
    const isNeeded = required.includes(key) || (name === "spec" && key === "destinations");
    if (!isOnWay && !isNeeded && (isOuter || !dice.chance(chance))) return [];
    // A Secret is named after its field, so that the world can derive what kind of value it must hold.
    if (key === "name" && name.endsWith("ecretRef")) return [[key, name.toLowerCase()] as const];
    return [[key, draw(schema, { ...drawing, field: isOnWay ? field.slice(1) : null, name: key })] as const];
  });
  return Object.fromEntries(entries);
}

function fieldsOf(schema: Schema): readonly Path[] {
  if (schema.items !== undefined) return fieldsOf(schema.items);
  if (isMap(schema)) return fieldsOf(schema.additionalProperties);
  const properties = Object.entries(schema.properties ?? {});
  return properties.length === 0 ? [[]] : properties.flatMap(([key, it]) => fieldsOf(it).map((rest) => [key, ...rest]));
}

function isMap(schema: Schema): schema is Schema & { readonly additionalProperties: Schema } {
  return typeof schema.additionalProperties === "object";
}
