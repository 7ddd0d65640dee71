import { expect, test } from "vitest";
import type { SendOutcome } from "../core/delivery/stream/outcome.ts";
import { SlotMemories } from "../engine/slot-memories.ts";
import type { DestinationIo } from "./destination.ts";
import { withSettledSlot } from "./settled-slot.ts";

test("no stream writes to a slot while any earlier write may still take effect on GitHub", async () => {
  const slots = new SlotMemories();
  let now = 1_000;
  const io = {
    now: () => now,
    withSlot: (slot, work) => slots.withSlot(slot, work),
  } satisfies Partial<DestinationIo> as DestinationIo;
  const write = (slot: string, outcome: SendOutcome) => withSettledSlot(io, slot, async () => outcome);
  await write("comment 1", { kind: "unknown", reason: "reset", settledMs: 12_000 });
  expect(await write("comment 1", { kind: "delivered" })).toMatchObject({ kind: "retry", notBeforeMs: 12_000 });
  expect(await write("comment 2", { kind: "delivered" })).toEqual({ kind: "delivered" });
  now = 12_000;
  expect(await write("comment 1", { kind: "delivered" })).toEqual({ kind: "delivered" });
});
