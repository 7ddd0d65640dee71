import { setTimeout as delay } from "node:timers/promises";
import type { Recording } from "../../src/commands/replay/recording.ts";
import { ApiClient } from "./contract/api-client.ts";
import type { ApiServerAddress } from "./contract/api-client.ts";
import { ObjectPlayer } from "./object-player.ts";

/**
 * Replays a recording into a real or simulated Kubernetes API, so that a watch sees what was recorded. Every recorded change is
 * one write, or a few if the server requires it. The fields that the server controls are handled as follows:
 * - **uids** come from the server. Every occurrence of a recorded uid is replaced by the uid that the server gave to the same
 *   object, so a Job's owner reference points to the existing GitRepo.
 * - **generations** come from the server too, and are not translated: `observedGeneration`, a Job's annotation `generation` and
 *   its labels are replayed as recorded, and the server is made to reach the same numbers. A spec is sent only with a recorded
 *   change of generation, together with the field `spec.recordedGeneration`, so that the generation increases even if the
 *   recording omits what changed (a bundle's resources). For a skipped generation, only that field is written. A deletion that
 *   finalizers block increases the generation by itself, as it did in the recording.
 * - **statuses** go to `/status`, everything else to the object.
 * - **finalizers** are replayed, and any that remain are removed when the object is deleted. The effect of the garbage
 *   collector's finalizers is requested through the deletion's propagation policy.
 * - **Jobs** are immutable and recordings omit their Pods, so they get a template that never runs, and no later spec.
 * - **times** (whole values such as 2026-11-23T13:11:38Z) are shifted by the same offset, so that the recording begins now. They
 *   are not scaled with the speed, because two polls within a second would then show the same time.
 */
export async function playRecording(address: ApiServerAddress, recording: Recording, options: PlayOptions = {}): Promise<Played> {
  const client = new ApiClient(address);
  // Whole seconds, like the times that are shifted.
  const shiftMs = recording.startedMs === 0 ? 0 : Math.round((Date.now() - recording.startedMs) / 1_000) * 1_000;
  const player = new ObjectPlayer(client, shiftMs);
  const { speed = Number.POSITIVE_INFINITY, acts = [], signal } = options;
  const changes = recording.changes.map((change): Act => ({ ms: change.ms, run: () => player.play(change) }));
  const beganMs = performance.now();
  try {
    for (const { ms, run } of [...acts, ...changes].toSorted((a, b) => a.ms - b.ms)) {
      const waitMs = ms / speed - (performance.now() - beganMs);
      if (waitMs > 0) await delay(waitMs, undefined, signal === undefined ? {} : { signal });
      signal?.throwIfAborted();
      await run();
    }
    return { uids: player.uids, shiftMs: player.shiftMs };
  } finally {
    await client.close();
  }
}

export interface PlayOptions {
  /** The playback speed: 10 replays a minute in six seconds. If absent, as fast as the server allows. */
  readonly speed?: number;
  /** Actions outside the cluster, such as a push. Each keeps its position in the order of the changes. */
  readonly acts?: readonly Act[];
  readonly signal?: AbortSignal;
}

export interface Act {
  /** The time since the recording began. */
  readonly ms: number;
  readonly run: () => Promise<unknown>;
}

export interface Played {
  /** Recorded uid → the server's. */
  readonly uids: ReadonlyMap<string, string>;
  /** The offset that was added to every recorded time. */
  readonly shiftMs: number;
}
