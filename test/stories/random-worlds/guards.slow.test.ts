import { expect, test } from "vitest";
import { secretsGuarded } from "../../../simulator/checkers/secrets-guarded.ts";
import { drawGuardedWorld, openUnguarded, playGuarded } from "../../../simulator/simulation/guarded-story.ts";

const worlds = 80;
const firstSeed = Number(process.env["PROPERTY_SEED"] ?? 1) * worlds;

test.each(Array.from({ length: worlds }, (_, index) => firstSeed + index))(
  "a tenant's request has the platform's secrets only within overridable, seed %i",
  async (seed) => {
    const world = drawGuardedWorld(seed);
    expect(secretsGuarded({ ...world, uses: await playGuarded(world) }), JSON.stringify(world)).toEqual([]);
  },
);

test.each([118, 87])("the checker detects it if the product opens fields that no list has, seed %i", async (seed) => {
  const world = drawGuardedWorld(seed);
  const uses = await playGuarded({ ...world, platform: openUnguarded(world.platform) });
  expect(secretsGuarded({ ...world, uses })).not.toEqual([]);
  expect(secretsGuarded({ ...world, uses: await playGuarded(world) })).toEqual([]);
});
