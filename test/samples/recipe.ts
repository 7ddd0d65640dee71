import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import type { WrittenDestination } from "../../src/core/notification/schema/written-destination.ts";
import type { WrittenWebhook } from "../../src/core/notification/schema/webhook-schema.ts";

/** The destination of docs/recipes/NAME.yaml. */
export function recipe(name: string): WrittenDestination & { readonly webhook: WrittenWebhook } {
  const text = readFileSync(join(import.meta.dirname, `../../docs/recipes/${name}.yaml`), "utf8");
  return (parse(text) as { spec: { destinations: [ReturnType<typeof recipe>] } }).spec.destinations[0];
}
