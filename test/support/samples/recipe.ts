import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import type { DestinationSpec } from "../../../src/core/notification/schema/destination-spec.ts";
import type { WebhookSpec } from "../../../src/core/notification/schema/webhook-schema.ts";

type Destination = DestinationSpec & { readonly webhook: WebhookSpec };

export interface RecipeSpec {
  readonly destinations: readonly [Destination];
}

function specIn(file: string): RecipeSpec {
  return (parse(readFileSync(join(import.meta.dirname, "../../..", file), "utf8")) as { spec: RecipeSpec }).spec;
}

/** The spec of docs/recipes/NAME.yaml. */
export function recipeSpec(name: string): RecipeSpec {
  return specIn(`docs/recipes/${name}.yaml`);
}

/** The spec of the last recipe of this name that had a template of its own. Users still run copies of it. */
export function copiedSpec(name: string): RecipeSpec {
  return specIn(`test/upgrade/recipes/${name}.yaml`);
}

/** The destination of docs/recipes/NAME.yaml. */
export function recipe(name: string): Destination {
  return recipeSpec(name).destinations[0];
}
