import { deliveryBytesMax } from "../../src/core/delivery/stream/delivery.ts";
import type { Checker, Violation } from "./violation.ts";

/** Checks that each Delivery stays within its size limit. */
export const bounds: Checker = (world) =>
  world.ledger.of("save").flatMap(({ ms, name, bytes }): Violation[] => {
    if (bytes <= deliveryBytesMax) return [];
    return [{ promise: "bounds", ms, text: `${name} has ${bytes} bytes; ${deliveryBytesMax} are allowed` }];
  });
