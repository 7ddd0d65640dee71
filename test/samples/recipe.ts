import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import type { WrittenDestination } from "../../src/core/notification/schema/written-destination.ts";
import type { WrittenWebhook } from "../../src/core/notification/schema/webhook-schema.ts";

type Destination = WrittenDestination & { readonly webhook: WrittenWebhook };

/** The spec of docs/recipes/NAME.yaml. */
export function recipeSpec(name: string): { readonly destinations: readonly [Destination] } {
  const text = readFileSync(join(import.meta.dirname, `../../docs/recipes/${name}.yaml`), "utf8");
  return (parse(text) as { spec: ReturnType<typeof recipeSpec> }).spec;
}

/** The destination of docs/recipes/NAME.yaml. */
export function recipe(name: string): Destination {
  return recipeSpec(name).destinations[0];
}
