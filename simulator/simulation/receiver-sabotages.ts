import { type Sabotage, sabotage } from "./sabotage.ts";
import type { Seams } from "./seams.ts";

/** Sabotages of how the product reads receivers' answers. */
export const receiverSabotages: Readonly<Record<string, Sabotage>> = {
  "receivers-error-believed": sabotage("an error of a receiver is taken for delivered", { io: answered(() => 200) }),
  "receivers-error-parked": sabotage("a receiver that has an error for now is taken for one that refuses for good", {
    io: answered((status) => (status === 503 ? 400 : status)),
  }),
};

/** Receivers are taken to answer with another status. */
function answered(statusOf: (status: number) => number): Seams["io"] {
  return (io) => ({
    ...io,
    http: async (...request) => {
      const response = await io.http(...request);
      return { ...response, status: statusOf(response.status) };
    },
  });
}
