import { type Sabotage, sabotage } from "./sabotage.ts";
import type { Seams } from "./seams.ts";

/** Sabotages of how the product reads receivers' responses. */
export const receiverSabotages: Readonly<Record<string, Sabotage>> = {
  "receivers-error-believed": sabotage("a receiver's error response counts as delivered", { io: answered(() => 200) }),
  "receivers-error-parked": sabotage("a receiver's temporary error is treated as permanent", {
    io: answered((status) => (status === 503 ? 410 : status)),
  }),
};

/** Changes the status code of the receivers' responses. */
function answered(statusOf: (status: number) => number): Seams["io"] {
  return (io) => ({
    ...io,
    http: async (...request) => {
      const response = await io.http(...request);
      return { ...response, status: statusOf(response.status) };
    },
  });
}
